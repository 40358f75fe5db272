/** Simulates running hosts as folders, with stubs of the programs that `collect.sh` calls. */
import {
  kubeadmStaticPodCommands,
  type ClusterConfiguration,
} from '../../design/site/kubeadm-flags.ts';
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';
import { buildBundle } from '../../bundle/bundle.ts';
import { completeDesign } from '../../bundle/draft/complete-design.ts';
import { standaloneCollectScript } from '../../bundle/operator-tools/collect-script.ts';
import { nodeVersionTag } from '../../bundle/kubernetes/versions.ts';
import type { Topology } from '../../design/model/topology.ts';
import { buildSite, urlHost, type Site, type SiteHost } from '../../design/site/site.ts';
import type { GivenConfig } from '../../import/configs/facts.ts';

/** Shell stubs that read only their host's folder. A user other than root has to use sudo. */
const programs = {
  ssh: `echo "$*" >>"$HOSTS/../logins"
while [ $# -gt 2 ]; do shift; done
export USER="\${1%@*}" QUORATE_ROOT="$HOSTS/\${1#*@}"
[ -d "$QUORATE_ROOT" ] || exit 255
exec sh -c "$2"`,
  id: '[ "$USER" = root ] && echo 0 || echo 1000',
  sudo: '[ "$1" = -n ] && [ "$USER" != guest ] && shift && USER=root exec "$@"',
  kubectl: 'for last; do :; done; cat "$QUORATE_ROOT/answers/$last"',
  haproxy: '! cat "$QUORATE_ROOT/answers/haproxy" 2>/dev/null',
  crictl: 'case $1 in ps) echo 1 ;; *) shift 2; exec "$@" ;; esac',
  etcdctl: 'echo "$*" >"$QUORATE_ROOT/asked"; cat "$QUORATE_ROOT/answers/members"',
  ip: 'echo "2: eth0 inet ${QUORATE_ROOT##*/}/24 scope global eth0"',
};

export interface Collected {
  readonly status: number | null;
  readonly output: string;
  readonly files: readonly GivenConfig[];
}

/** Fake hosts in a temporary folder, one subfolder per address. Call `cleanUp` at the end. */
export class FolderHosts {
  readonly folder = fs.mkdtempSync(path.join(tmpdir(), 'quorate-hosts-'));
  #processes = 0;
  #installed: readonly SiteHost[] = [];

  constructor() {
    for (const [name, text] of Object.entries(programs)) {
      this.write(`bin/${name}`, `#!/bin/sh\n${text}\n`);
    }
    this.write('collect.sh', standaloneCollectScript());
  }

  write(file: string, text: string): void {
    const to = path.join(this.folder, file);
    fs.mkdirSync(path.dirname(to), { recursive: true });
    fs.writeFileSync(to, text, { mode: 0o755 });
  }

  read(file: string): string {
    return fs.readFileSync(path.join(this.folder, file), 'utf8');
  }

  /** Adds files to a host, and processes by their command lines. */
  addToHost(
    address: string,
    files: Readonly<Record<string, string>>,
    ...processes: string[]
  ): void {
    for (const [file, text] of Object.entries(files)) this.write(`hosts/${address}${file}`, text);
    for (const line of processes) {
      const at = `hosts/${address}/proc/${(this.#processes += 1)}`;
      this.write(`${at}/comm`, `${line.split(' ')[0]?.slice(0, 15)}\n`);
      this.write(`${at}/cmdline`, `${line.replaceAll(' ', '\0')}\0`);
    }
  }

  edit(address: string, file: string, change: (text: string) => string): void {
    const before = this.read(`hosts/${address}${file}`);
    if (change(before) === before) throw new Error(`This does not change ${file}.`);
    this.addToHost(address, { [file]: change(before) });
  }

  /** Removes a file or folder of a host, and ends a process. */
  removeFromHost(address: string, file: string | undefined, process?: string): void {
    const root = path.join(this.folder, 'hosts', address);
    for (const id of fs.readdirSync(`${root}/proc`).filter((each) => /^\d/.test(each))) {
      const name = fs.readFileSync(`${root}/proc/${id}/comm`, 'utf8').trim();
      if (name === process?.slice(0, 15)) fs.rmSync(`${root}/proc/${id}`, { recursive: true });
    }
    if (file !== undefined) fs.rmSync(root + file, { recursive: true });
  }

  /**
   * Runs `sh` with `words`, and returns its status, its output and the files that it wrote to
   * `running/`.
   */
  runAndCollect(...words: string[]): Collected {
    const { folder } = this;
    const env = { PATH: `${folder}/bin:${process.env['PATH']}`, HOSTS: `${folder}/hosts` };
    const options = { cwd: folder, env, encoding: 'utf8', timeout: 120_000 } as const;
    const { status, stdout, stderr } = spawnSync('sh', words, options);
    const running = path.join(folder, 'running');
    const files = (fs.existsSync(running) ? fs.readdirSync(running, { recursive: true }) : [])
      .map((file) => `running/${String(file)}`)
      .filter((file) => fs.statSync(path.join(folder, file)).isFile())
      .toSorted()
      .map((file) => ({ file, text: this.read(file) }));
    return { status, output: stdout + stderr, files };
  }

  /** Runs `collect.sh` for the installed hosts with these names, by default for all. */
  collect(...names: string[]): Collected {
    const logins = this.#installed
      .filter(({ name }) => names.length === 0 || names.includes(name))
      .map(({ name, address = name }) => `root@${address}`);
    return this.runAndCollect('collect.sh', 'running', ...logins);
  }

  /**
   * Creates fake hosts with the files and processes that installing the design's bundle would give
   * them.
   */
  install(design: Topology): Site {
    const complete = completeDesign(design);
    const site = buildSite(complete.index);
    const { files } = buildBundle(design, { language: 'en', complete });
    this.#installed = site.hosts;
    for (const at of site.hosts) {
      const own = files.flatMap(({ path: file, content }) =>
        file.startsWith(`${at.folder}/etc/`) ? [[file.slice(at.folder.length), content]] : [],
      );
      this.#setUpHost(at, Object.fromEntries(own), complete.index.topology, site);
    }
    return site;
  }

  cleanUp(): void {
    fs.rmSync(this.folder, { recursive: true });
  }

  #setUpHost(at: SiteHost, files: Record<string, string>, design: Topology, site: Site): void {
    const { name, address = name } = at;
    this.addToHost(address, { ...files, '/proc/sys/kernel/hostname': `${name}\n` }, 'sshd');
    const starts = {
      '/etc/haproxy/haproxy.cfg': 'haproxy -Ws -f /etc/haproxy/haproxy.cfg',
      '/etc/nginx/nginx.conf': 'nginx',
      '/etc/keepalived/keepalived.conf': 'keepalived',
      '/etc/etcd/etcd.env': 'etcd',
      '/etc/kubernetes/node-proxy/haproxy.cfg': 'haproxy -f /etc/kubernetes/node-proxy/haproxy.cfg',
      '/etc/kubernetes/node-proxy/nginx.conf': 'nginx -c /etc/kubernetes/node-proxy/nginx.conf',
      '/etc/kubernetes/kubeadm/kube-vip.yaml': 'kube-vip manager',
    };
    for (const [file, line] of Object.entries(starts))
      if (file in files) this.addToHost(address, {}, line);
    for (const pod of ['kube-vip', 'node-proxy']) {
      const text = files[`/etc/kubernetes/kubeadm/${pod}.yaml`];
      if (text !== undefined)
        this.addToHost(address, { [`/etc/kubernetes/manifests/${pod}.yaml`]: text });
    }
    this.addToHost(address, { '/answers/members': etcdMemberListOutput(at, design, site) });
    const init = files['/etc/kubernetes/kubeadm/init.yaml'];
    if (init === undefined) return;
    const config = parseAllDocuments(init)[1]?.toJS() as ClusterConfiguration & {
      kubernetesVersion: string;
    };
    for (const command of staticPodCommands(at, config, design)) {
      const [program = ''] = command;
      const tag = program === 'etcd' ? '3.6.5-0' : config.kubernetesVersion;
      const containers = [{ command, image: `registry.k8s.io/${program}:${tag}`, name: program }];
      const metadata = { labels: { component: program, tier: 'control-plane' }, name: program };
      const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } };
      this.addToHost(
        address,
        { [`/etc/kubernetes/manifests/${program}.yaml`]: toYaml(pod) },
        program,
      );
    }
    const data = { ClusterConfiguration: toYaml({ ...config, dns: {}, proxy: {} }) };
    const metadata = { name: 'kubeadm-config' };
    this.addToHost(address, {
      '/etc/kubernetes/admin.conf': 'users:\n- user:\n    client-key-data: a2V5\n',
      '/answers/kubeadm-config': toYaml({ apiVersion: 'v1', data, kind: 'ConfigMap', metadata }),
      '/answers/nodes': kubectlNodesYaml(design, site),
    });
  }
}

const toYaml = (value: unknown): string => stringify(value, { indentSeq: false, lineWidth: 0 });

/**
 * The static pod commands of a master, plus the etcd flags that kubeadm 1.33 adds regardless of the
 * design.
 */
function staticPodCommands(
  at: SiteHost,
  config: ClusterConfiguration,
  { cluster }: Topology,
): string[][] {
  const { name, address } = at;
  const ofEtcd = [
    '--experimental-initial-corrupt-check=true',
    `--initial-cluster=${name}=https://${urlHost(address ?? '')}:2380`,
    '--snapshot-count=10000',
  ];
  return kubeadmStaticPodCommands(config, { name, address, port: cluster.apiServerPort }).map(
    ([program = '', ...flags]) => [program, ...(program === 'etcd' ? ofEtcd : []), ...flags],
  );
}

function kubectlNodesYaml({ cluster }: Topology, { controlPlanes, workers }: Site): string {
  const role = 'node-role.kubernetes.io/control-plane';
  const items = [...controlPlanes, ...workers].map(({ name, address, controlPlane, worker }) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      annotations: { note: 'hunter2' },
      labels: controlPlane ? { [role]: '' } : {},
      name,
    },
    spec: worker ? {} : { taints: [{ effect: 'NoSchedule', key: role }] },
    status: {
      addresses: [{ address, type: 'InternalIP' }],
      images: [{ names: ['pause'] }],
      nodeInfo: { kubeletVersion: nodeVersionTag(cluster, undefined) },
    },
  }));
  return toYaml({ apiVersion: 'v1', items, kind: 'List' });
}

function etcdMemberListOutput(
  { etcd }: SiteHost,
  { etcdClusters }: Topology,
  { hosts }: Site,
): string {
  const own = etcdClusters.find(({ members }) => members.some((a) => a.component === etcd?.id));
  const lines = (own?.members ?? []).map(({ component, learner = false }, at) => {
    const { name, address = '' } = hosts.find((each) => each.etcd?.id === component) ?? {};
    const url = `https://${urlHost(address)}`;
    return `8e9e05c5216469${at}, started, ${name}, ${url}:2380, ${url}:2379, ${learner}\n`;
  });
  return lines.join('');
}
