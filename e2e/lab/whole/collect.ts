/** `collect.sh` and `quorate diff` on a running cluster: silent, and right after changes by hand. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { standaloneCollectScript } from '../../../src/bundle/operator-tools/collect-script.ts';
import { externalEtcdctl, kubectl, stackedEtcdctl } from '../../../src/bundle/shell/remote.ts';
import { renderMessage } from '../../../src/design/model/message.ts';
import type { SiteHost } from '../../../src/design/site/site.ts';
import { command } from '../../../src/format/shell.ts';
import { importConfigs, type GivenConfig } from '../../../src/import/configs/read-configs.ts';
import { compareRunning } from '../../../src/import/open/compare-running.ts';
import { OperatorShell } from './chapters.ts';
import { operatorComputer, operatorFolder } from './company.ts';
import type { WholeStage } from './stage.ts';

interface ChangeByHand {
  readonly title: string;
  readonly at: SiteHost;
  readonly change: string;
  readonly undo: string;
  /** The only line that the comparison may have. */
  readonly said: RegExp;
}

export function collectPlays(stage: WholeStage): { title: string; run: () => Promise<void> }[] {
  return [
    { title: 'collect.sh: nothing has changed', run: () => checkUnchanged(stage) },
    ...changesByHand(stage).map(({ title, at, change, undo, said }) => ({
      title: `collect.sh: ${title}`,
      run: async () => {
        await stage.hosts.sh(at.name, change);
        try {
          await expectLines(stage, await collectFiles(stage), [said]);
        } finally {
          await stage.hosts.sh(at.name, undo);
        }
      },
    })),
    {
      title: 'collect.sh: all is undone',
      run: async () => expectLines(stage, await collectFiles(stage), []),
    },
  ];
}

async function checkUnchanged(stage: WholeStage): Promise<void> {
  const { hosts, controlPlanes } = stage.design.site;
  const files = await collectFiles(stage);
  await expectLines(stage, files, []);
  const secret = files.find(({ text }) => /PRIVATE KEY|client-key-data/.test(text));
  if (secret !== undefined) stage.fault(`${secret.file} has a key.`);
  const { result } = await importConfigs(files);
  const { topology, notes = [] } = result.design ?? {};
  stage.record(notes.map((note) => `${renderMessage(note, 'en')}\n`).join(''));
  const masters = topology?.components.filter(({ kind }) => kind === 'control-plane').length;
  if (topology?.hosts.length !== hosts.length || masters !== controlPlanes.length) {
    stage.fault(`The import has ${topology?.hosts.length} hosts and ${masters} masters.`);
  }
}

/** Runs `collect.sh` for all hosts, with the port and the jump host on its command line. */
export async function collectFiles(stage: WholeStage): Promise<GivenConfig[]> {
  const { hosts, access } = stage.design.site;
  await stage.hosts.sh(operatorComputer.name, 'cat >/root/collect.sh', standaloneCollectScript());
  const jump = access.jumpHost === undefined ? [] : ['-J', access.jumpHost];
  const logins = hosts.map(({ address }) => `${access.user}@${address}`);
  const words = ['/root/collect.sh', '-p', access.port, ...jump, 'running', ...logins];
  const shell = new OperatorShell(stage);
  try {
    await shell.typeAll([command('sh', ...words)]);
  } finally {
    shell.close();
  }
  const { outside } = operatorFolder(stage.hosts, stage.design.name);
  return readdirSync(path.join(outside, 'running'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name))
    .toSorted()
    .map((file) => ({ file: path.relative(outside, file), text: readFileSync(file, 'utf8') }));
}

async function expectLines(
  stage: WholeStage,
  files: readonly GivenConfig[],
  wanted: readonly RegExp[],
): Promise<void> {
  const result = await compareRunning(stage.design.topology, files);
  const lines = (result.ok ? [...result.differences, ...result.notCompared] : [result]).map(
    ({ message }) => renderMessage(message, 'en'),
  );
  stage.say(`  diff: ${lines.join(' | ') || 'No differences'}`);
  if (lines.length === wanted.length && wanted.every((each, at) => each.test(lines[at] ?? ''))) {
    return;
  }
  stage.record(files.map(({ file, text }) => `=== ${file}\n${text}`).join(''));
  stage.fault(`diff says “${lines.join(' | ')}” instead of ${wanted.join() || 'nothing'}.`);
}

/** Edits a file with sed. The copy is outside the folder, where the kubelet would read it. */
function edited(file: string, edit: string): Pick<ChangeByHand, 'change' | 'undo'> {
  return {
    change: `cp -p ${file} /root/before && sed -E '${edit}' /root/before >${file}`,
    undo: `cat /root/before >${file}`,
  };
}

function changesByHand({ design: { site, topology } }: WholeStage): ChangeByHand[] {
  const [first, last] = [site.controlPlanes[0], site.controlPlanes.at(-1)];
  if (first === undefined || last === undefined) return [];
  const manifests = '/etc/kubernetes/manifests';
  const role = 'node-role.kubernetes.io/control-plane';
  const domain = (from: string, to: string): string =>
    `${kubectl} -n kube-system get configmap kubeadm-config -o yaml | ` +
    `sed 's/dnsDomain: ${from}/dnsDomain: ${to}/' | ${kubectl} replace --validate=false -f -`;
  const member = site.externalClusters[0]?.members[0]?.at;
  const etcdctl = member === undefined ? stackedEtcdctl(first) : externalEtcdctl;
  const until = (test: string): string => `timeout 100 sh -c 'until ${test}; do sleep 1; done'`;
  const serves = (flag: string): string =>
    until(
      `for p in $(grep -lx kube-apiserver /proc/[0-9]*/comm); do cat \${p%comm}cmdline; done | ` +
        `grep -ac profiling | grep -qx ${flag} && ` +
        `curl -fsk https://localhost:${topology.cluster.apiServerPort}/readyz`,
    );
  const flag = edited(
    `${manifests}/kube-apiserver.yaml`,
    's/^( +- )kube-apiserver$/&\\n\\1--profiling=false/',
  );
  const changes: ChangeByHand[] = [
    {
      title: 'a node loses its role',
      at: last,
      change: `${kubectl} label node ${first.name} ${role}-`,
      undo: `${kubectl} label node ${first.name} ${role}=`,
      said: new RegExp(`^Nodes: Node ${first.name} is worker`),
    },
    {
      title: 'the ConfigMap is edited',
      at: last,
      change: domain('cluster.local', 'other.local'),
      undo: domain('other.local', 'cluster.local'),
      said: /^ConfigMap kubeadm-config: .* is other\.local/,
    },
    {
      title: 'etcd has another member',
      at: member ?? first,
      change: `${etcdctl} member add extra --learner --peer-urls https://10.0.0.99:2380`,
      undo: `id=$(${etcdctl} member list | sed -n 's/, unstarted.*//p'); ${etcdctl} member remove $id`,
      said: /^etcd members: Member 10\.0\.0\.99 is learner/,
    },
    {
      title: 'a static pod is deleted',
      at: last,
      change: `mv ${manifests}/kube-scheduler.yaml /root/ && ${until('! grep -qsx kube-scheduler /proc/[0-9]*/comm')}`,
      undo: `mv /root/kube-scheduler.yaml ${manifests}/ && ${until('grep -qsx kube-scheduler /proc/[0-9]*/comm')}`,
      said: new RegExp(`^kube-scheduler on ${last.name}: Not found on the host`),
    },
    {
      title: 'one API server has another flag',
      at: last,
      change: `${flag.change} && ${serves('1')}`,
      undo: `${flag.undo} && ${serves('0')}`,
      said: new RegExp(`^kube-apiserver on ${last.name}: --profiling is false`),
    },
  ];
  const balancer = site.loadBalancers.findLast((at) => at.loadBalancer?.software === 'haproxy');
  if (balancer === undefined) return changes;
  const backend = {
    title: 'a load balancer loses a backend',
    at: balancer,
    ...edited('/etc/haproxy/haproxy.cfg', `/^ *server ${first.name} /d`),
    said: new RegExp(`^haproxy on ${balancer.name}: Backend ${first.name} is missing`),
  };
  return [...changes, backend];
}
