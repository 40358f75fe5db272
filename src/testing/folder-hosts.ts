/** Folders that stand for running hosts, with the programs that `collect.sh` calls. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';
import { buildBundle } from '../bundle/bundle.ts';
import { completeDesign } from '../bundle/complete-design.ts';
import { collectScript } from '../bundle/installers/collect-script.ts';
import { nodeTag } from '../bundle/kubernetes/versions.ts';
import type { Topology } from '../design/model/topology.ts';
import { buildSite, urlHost, type Site, type SiteHost } from '../design/site/site.ts';
import type { GivenConfig } from '../import/configs/facts.ts';

/** Each reads only the folder of its host. A user other than root has to use sudo. */
const programs = {
  ssh: `echo "$*" >>"$HOSTS/../logins"
while [ $# -gt 2 ]; do shift; done
export USER="\${1%@*}" QUORATE_ROOT="$HOSTS/\${1#*@}"
[ -d "$QUORATE_ROOT" ] || exit 255
exec sh -c "$2"`,
  id: '[ "$USER" = root ] && echo 0 || echo 1000',
  sudo: '[ "$1" = -n ] && [ "$USER" != guest ] && shift && USER=root exec "$@"',
  kubectl: 'for last; do :; done; cat "$QUORATE_ROOT/answers/$last"',
  crictl: 'case $1 in ps) echo 1 ;; *) shift 2; exec "$@" ;; esac',
  etcdctl: 'echo "$*" >"$QUORATE_ROOT/asked"; cat "$QUORATE_ROOT/answers/members"',
  ip: 'echo "2: eth0 inet ${QUORATE_ROOT##*/}/24 scope global eth0"',
};

export interface Collected {
  readonly status: number | null;
  readonly output: string;
  readonly files: readonly GivenConfig[];
}

/** Hosts by their addresses. Call `remove` at the end. */
export class FolderHosts {
  readonly folder = fs.mkdtempSync(path.join(tmpdir(), 'quorate-hosts-'));
  #processes = 0;

  constructor() {
    for (const [name, text] of Object.entries(programs)) {
      this.put(`bin/${name}`, `#!/bin/sh\n${text}\n`);
    }
    this.put('collect.sh', collectScript());
  }

  put(file: string, text: string): void {
    const to = path.join(this.folder, file);
    fs.mkdirSync(path.dirname(to), { recursive: true });
    fs.writeFileSync(to, text, { mode: 0o755 });
  }

  read(file: string): string {
    return fs.readFileSync(path.join(this.folder, file), 'utf8');
  }

  /** Adds files to a host, and processes by their command lines. */
  add(address: string, files: Readonly<Record<string, string>>, ...processes: string[]): void {
    for (const [file, text] of Object.entries(files)) this.put(`hosts/${address}${file}`, text);
    for (const line of processes) {
      const at = `hosts/${address}/proc/${(this.#processes += 1)}`;
      this.put(`${at}/comm`, `${line.split(' ')[0]?.slice(0, 15)}\n`);
      this.put(`${at}/cmdline`, `${line.replaceAll(' ', '\0')}\0`);
    }
  }

  edit(address: string, file: string, change: (text: string) => string): void {
    const before = this.read(`hosts/${address}${file}`);
    if (change(before) === before) throw new Error(`This does not change ${file}.`);
    this.add(address, { [file]: change(before) });
  }

  /** Removes a file or folder of a host, and ends a process. */
  drop(address: string, file: string | undefined, process?: string): void {
    const root = path.join(this.folder, 'hosts', address);
    for (const id of fs.readdirSync(`${root}/proc`).filter((each) => /^\d/.test(each))) {
      const name = fs.readFileSync(`${root}/proc/${id}/comm`, 'utf8').trim();
      if (name === process?.slice(0, 15)) fs.rmSync(`${root}/proc/${id}`, { recursive: true });
    }
    if (file !== undefined) fs.rmSync(root + file, { recursive: true });
  }

  /** Runs a script that writes to the folder `running`. */
  collect(...words: string[]): Collected {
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

  /** Unpacks the bundle of a design, and leaves the hosts as its installation would. */
  install(design: Topology): Site {
    const complete = completeDesign(design);
    const site = buildSite(complete.index);
    const { files } = buildBundle(design, { language: 'en', complete });
    for (const file of files)
      if (!file.path.startsWith('hosts/')) this.put(file.path, file.content);
    for (const at of site.hosts) {
      const own = files.flatMap(({ path: file, content }) =>
        file.startsWith(`${at.folder}/etc/`) ? [[file.slice(at.folder.length), content]] : [],
      );
      this.#start(at, Object.fromEntries(own), complete.index.topology, site);
    }
    return site;
  }

  remove(): void {
    fs.rmSync(this.folder, { recursive: true });
  }

  #start(at: SiteHost, files: Record<string, string>, design: Topology, site: Site): void {
    const { name, address = name } = at;
    this.add(address, { ...files, '/proc/sys/kernel/hostname': `${name}\n` }, 'sshd');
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
      if (file in files) this.add(address, {}, line);
    for (const pod of ['kube-vip', 'node-proxy']) {
      const text = files[`/etc/kubernetes/kubeadm/${pod}.yaml`];
      if (text !== undefined)
        this.add(address, { [`/etc/kubernetes/manifests/${pod}.yaml`]: text });
    }
    this.add(address, { '/answers/members': memberList(at, design, site) });
    const init = files['/etc/kubernetes/kubeadm/init.yaml'];
    if (init === undefined) return;
    const config = parseAllDocuments(init)[1]?.toJS() as ClusterConfiguration;
    for (const [program, flags] of kubeadmFlags(at, config, design)) {
      const tag = program === 'etcd' ? '3.6.5-0' : config.kubernetesVersion;
      const command = [program, ...flags.map((flag) => `--${flag}`)];
      const containers = [{ command, image: `registry.k8s.io/${program}:${tag}`, name: program }];
      const metadata = { labels: { component: program, tier: 'control-plane' }, name: program };
      const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } };
      this.add(address, { [`/etc/kubernetes/manifests/${program}.yaml`]: yaml(pod) }, program);
    }
    const data = { ClusterConfiguration: yaml({ ...config, dns: {}, proxy: {} }) };
    const metadata = { name: 'kubeadm-config' };
    this.add(address, {
      '/etc/kubernetes/admin.conf': 'users:\n- user:\n    client-key-data: a2V5\n',
      '/answers/kubeadm-config': yaml({ apiVersion: 'v1', data, kind: 'ConfigMap', metadata }),
      '/answers/nodes': nodeList(design, site),
    });
  }
}

const yaml = (value: unknown): string => stringify(value, { indentSeq: false, lineWidth: 0 });

type Part = { extraArgs?: { name: string; value: string }[] } | undefined;

interface ClusterConfiguration {
  kubernetesVersion: string;
  clusterName: string;
  networking: { serviceSubnet: string; podSubnet: string };
  apiServer: Part;
  controllerManager: Part;
  scheduler: Part;
  etcd: { local: Part; external?: { endpoints: string[] } };
}

/** One flag of each kind that kubeadm 1.33 writes. */
function kubeadmFlags(at: SiteHost, config: ClusterConfiguration, { cluster }: Topology) {
  const { networking, etcd } = config;
  const url = `https://${urlHost(at.address ?? '')}`;
  const pki = '/etc/kubernetes/pki';
  const services = `service-cluster-ip-range=${networking.serviceSubnet}`;
  const manager = 'bind-address=127.0.0.1 kubeconfig=/etc/kubernetes/own.conf leader-elect=true';
  const all: [string, string, Part][] = [
    [
      'kube-apiserver',
      `advertise-address=${at.address} allow-privileged=true authorization-mode=Node,RBAC
      client-ca-file=${pki}/ca.crt enable-admission-plugins=NodeRestriction
      enable-bootstrap-token-auth=true etcd-cafile=${pki}/etcd/ca.crt
      etcd-servers=${etcd.external?.endpoints.join(',') ?? 'https://127.0.0.1:2379'}
      requestheader-allowed-names=front-proxy-client secure-port=${cluster.apiServerPort}
      service-account-key-file=${pki}/sa.pub ${services} tls-cert-file=${pki}/apiserver.crt`,
      config.apiServer,
    ],
    [
      'kube-controller-manager',
      `${manager} allocate-node-cidrs=true cluster-cidr=${networking.podSubnet} ${services}
      cluster-name=${config.clusterName} controllers=*,bootstrapsigner,tokencleaner
      root-ca-file=${pki}/ca.crt use-service-account-credentials=true`,
      config.controllerManager,
    ],
    ['kube-scheduler', manager, config.scheduler],
    [
      'etcd',
      `advertise-client-urls=${url}:2379 cert-file=${pki}/etcd/server.crt client-cert-auth=true
      data-dir=/var/lib/etcd experimental-initial-corrupt-check=true
      initial-advertise-peer-urls=${url}:2380 initial-cluster=${at.name}=${url}:2380
      key-file=${pki}/etcd/server.key listen-client-urls=https://127.0.0.1:2379,${url}:2379
      listen-peer-urls=${url}:2380 name=${at.name} peer-cert-file=${pki}/etcd/peer.crt
      peer-client-cert-auth=true snapshot-count=10000 trusted-ca-file=${pki}/etcd/ca.crt`,
      etcd.local,
    ],
  ];
  return all.slice(0, etcd.external === undefined ? 4 : 3).map(([program, own, part]) => {
    const extra = (part?.extraArgs ?? []).map(({ name, value }) => `${name}=${value}`);
    const isKept = (flag: string) =>
      !extra.some((each) => each.startsWith(`${flag.split('=')[0]}=`));
    return [program, [...own.split(/\s+/).filter(isKept), ...extra]] as const;
  });
}

function nodeList({ cluster }: Topology, { controlPlanes, workers }: Site): string {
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
      nodeInfo: { kubeletVersion: nodeTag(cluster, undefined) },
    },
  }));
  return yaml({ apiVersion: 'v1', items, kind: 'List' });
}

function memberList({ etcd }: SiteHost, { etcdClusters }: Topology, { hosts }: Site): string {
  const own = etcdClusters.find(({ members }) => members.some((a) => a.component === etcd?.id));
  const lines = (own?.members ?? []).map(({ component, learner = false }, at) => {
    const { name, address = '' } = hosts.find((each) => each.etcd?.id === component) ?? {};
    const url = `https://${urlHost(address)}`;
    return `8e9e05c5216469${at}, started, ${name}, ${url}:2380, ${url}:2379, ${learner}\n`;
  });
  return lines.join('');
}
