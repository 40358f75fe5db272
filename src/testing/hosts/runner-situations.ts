import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stepScriptFiles, type StepScript } from '../../bundle/runner/step-script.ts';
import { byHand, stepCommands, type Step } from '../../bundle/shell/step.ts';
import { verbatim } from '../../design/model/message.ts';
import { kubernetesRelease } from '../../design/site/kubernetes-release.ts';
import { expectExitStatus, shopDesign, type SimulatedHosts } from './simulated-cluster.ts';

/** A state of the hosts and of the bundle, in which `stops.slow.test.ts` starts a script. */
export interface RunnerSituation {
  /**
   * The initial cluster, before `arrange`: uninstalled hosts, or external etcd. The default is two
   * stacked masters and a worker.
   */
  readonly start?: 'bare' | 'external';
  readonly arrange?: (hosts: SimulatedHosts) => unknown;
  /** Words from the title of the step that `--from`, `--check` and `--undo` get. */
  readonly step?: string;
  readonly options?: string;
  readonly input?: string;
  /** Whether the script may change hosts before it stops. */
  readonly stopsHalfway?: true;
}

const withHostFile = (file: string, content?: string): RunnerSituation => ({
  arrange: (hosts) => hosts.happen(file, content),
});
const withoutHostFiles = (...files: string[]): RunnerSituation => ({
  arrange: (hosts) => files.map(hosts.forget),
});

const withApiServerImage = (image: string, ...masters: string[]): RunnerSituation => ({
  arrange: (hosts) =>
    masters.map((name) =>
      hosts.happen(`${name}/etc/kubernetes/manifests/kube-apiserver.yaml`, `  image: ${image}\n`),
    ),
});

function editScript({ folder }: SimulatedHosts, name: string, edit: (text: string) => string) {
  const file = path.join(folder, name);
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
}

const injectBeforeMain = (lines: string): RunnerSituation => ({
  arrange: (hosts) =>
    editScript(hosts, 'setup.sh', (text) => text.replace(/^main /m, () => `${lines}\nmain `)),
});

/** Runs a command whenever the script calls `on`, so that something happens during a run. */
const injectInRemoteCalls = (command: string): RunnerSituation => ({
  arrange: (hosts) => editScript(hosts, 'on', (text) => text.replace('\n', () => `\n${command}\n`)),
  stopsHalfway: true,
});

const interrupted = injectInRemoteCalls('kill -TERM "$(cat private/running)"');

export const setupSituations: Readonly<Record<string, RunnerSituation>> = {
  'healthy cluster': {},
  'bare hosts': { start: 'bare', stopsHalfway: true },
  'unknown option': { options: '--force' },
  'design with errors': injectBeforeMain('errors=some'),
  draft: injectBeforeMain('examples=some'),
  'second start': injectBeforeMain('echo $$ >private/running'),
  interrupted,
  'kubeadm never ends': injectInRemoteCalls(
    'mkdir -p "$HOSTS/lb-1/run"; : >"$HOSTS/lb-1/run/kubeadm-join.lock"',
  ),
  'silent host': withHostFile('lb-2/off'),
  'other host name': withHostFile('lb-2/hostname', 'db-1\n'),
  'node with a new name': withHostFile('worker-1/hostname', 'worker-9\n'),
  'also in the design': withHostFile(
    'worker-1/var/lib/kubelet/pki/kubelet-client-current.pem',
    'subject=O=system:nodes, CN=system:node:worker-0\n',
  ),
  'other copy runs': {
    ...withHostFile('master-1/run/quorate/setup', 'laptop:/bundle\n'),
    input: 'shop\n',
  },
  'other copy has died': {
    ...withHostFile('master-1/run/quorate/setup', 'laptop:/bundle\n'),
    input: 'yes\n',
  },
  'foreign host': withHostFile('worker-1/etc/quorate/cluster', 'other\n'),
  'unmarked host': withoutHostFiles('worker-1/etc/quorate'),
  'two authorities': withHostFile('worker-1/etc/kubernetes/pki/ca.crt', 'BEGIN other'),
  'no quorum': { arrange: (hosts) => hosts.wipe('master-2'), step: 'First master' },
  'no master is ready': { ...withoutHostFiles('cluster/api'), step: 'Add master' },
  'damaged node': withoutHostFiles('master-2/etc/kubernetes/kubelet.conf'),
  'unreadable journal': injectInRemoteCalls('case $* in *journal*) exit 255 ;; esac'),
  'plan under way': withHostFile('master-2/etc/quorate/progress', '7 2 passed\n'),
  'no record': withoutHostFiles('master-1/etc/quorate/settings', 'master-2/etc/quorate/settings'),
  'other version': withApiServerImage('kube-apiserver:v1.20.0', 'master-1', 'master-2'),
  'mixed versions': withApiServerImage('kube-apiserver:v1.20.0', 'master-2'),
  'unknown version': withApiServerImage('kube-apiserver@sha256:1234', 'master-2'),
  'other endpoint': withHostFile(
    'master-2/etc/kubernetes/kubeadm/init.yaml',
    'controlPlaneEndpoint: other:6443\n',
  ),
  'design lacks a host': {
    arrange: (hosts) => hosts.exportDesign(shopDesign(2, 0)),
    step: 'First master',
  },
  'lost node is back': {
    arrange: (hosts) => {
      for (const name of ['master-1', 'master-2']) {
        const file = `${name}/etc/quorate/settings`;
        hosts.happen(file, hosts.read(file)?.replaceAll(/^.*worker-1.*\n/gm, ''));
      }
    },
  },
  'sick master, new node': {
    arrange: (hosts) => {
      hosts.exportDesign(shopDesign(3, 1));
      hosts.forget('master-2/node');
    },
    // In the new export, the third master's step has the number that “Workers” had before.
    step: 'Workers',
  },
  'failed init': {
    start: 'bare',
    arrange: (hosts) => {
      hosts.happen('master-1/fails');
      expectExitStatus(1, hosts.setup());
    },
    step: 'First master',
  },
  'cluster appears': {
    ...injectInRemoteCalls(
      '[ ! -e "$HOSTS/lb-2/balancer" ] || mkdir -p "$HOSTS/master-2/var/lib/etcd/member"',
    ),
    start: 'bare',
    step: 'Load balancers',
  },
  'step fails': { ...injectInRemoteCalls('case $* in *kubectl*) exit 1 ;; esac'), input: 'shop\n' },
  'etcd in use': { start: 'external', step: 'External' },
  'etcd lost its data': { start: 'external', arrange: (hosts) => hosts.wipe('etcd-1') },
  'empty etcd differs': {
    start: 'external',
    arrange: (hosts) => {
      for (const name of ['master-1', 'worker-1']) hosts.forget(`${name}/etc/kubernetes`);
      for (const number of [1, 2, 3]) hosts.forget(`etcd-${number}/var/lib/etcd/member/keys`);
      const design = shopDesign(1, 1, true);
      for (const each of design.etcdClusters) each.quotaBackendBytes = 2 ** 32;
      hosts.exportDesign(design);
    },
  },
};

interface SmallPlan {
  readonly first?: Partial<Step>;
  readonly second?: Partial<Step>;
  readonly asks?: true;
  readonly noReturn?: true;
  readonly variables?: StepScript['variables'];
  readonly declarations?: StepScript['declarations'];
  readonly errors?: StepScript['errors'];
  /** If set, `change.sh` is first run once with these options, such as `--to 2`. */
  readonly ran?: string;
}

/** Writes a plan of three steps into the bundle. The second one makes the file `changed`. */
function withChangeScript(plan: SmallPlan, later: RunnerSituation = {}): RunnerSituation {
  const masters = 'master-1,master-2';
  const change = {
    run: [stepCommands(': >changed')],
    check: [stepCommands('ls changed')],
    undo: [stepCommands('rm changed')],
  };
  const parts: Partial<Step>[] = [
    { looks: true, ...plan.first },
    { ...change, ...plan.second },
    {},
  ];
  const files = stepScriptFiles({
    kind: 'change',
    header: 'test',
    language: 'en',
    errors: plan.errors ?? [],
    declarations: plan.declarations ?? [],
    variables: {
      cluster: 'shop',
      masters: '10.0.0.21 10.0.0.22',
      all_masters: masters,
      final_masters: masters,
      final_hosts: masters,
      ...plan.variables,
    },
    steps: parts.map((part, at) => ({
      number: at + 1,
      step: { title: verbatim('A step'), run: [], check: [], undo: [], ...part },
      confirm: plan.asks && verbatim('The API goes down.'),
      settings: {
        keepers: masters,
        logins: `${masters},worker-1`,
        undo_logins: 'worker-1',
        versions: kubernetesRelease(shopDesign(2, 1).cluster).tag,
        ...(plan.noReturn && { no_return: 'yes' }),
      },
    })),
    procedures: {},
  });
  const records = `cd bundle && mkdir target && cp checks/settings.txt topology.json target &&
    cp checks/settings.txt running-settings.txt`;
  return {
    ...later,
    arrange: (hosts) => {
      hosts.unpack('bundle', files);
      expectExitStatus(0, hosts.run(records));
      if (plan.ran !== undefined) expectExitStatus(0, hosts.run(`sh bundle/change.sh ${plan.ran}`));
      later.arrange?.(hosts);
    },
  };
}

const halfway = { stopsHalfway: true } as const;
const fails = [stepCommands('false')];
/** A check that fails as `check-manifests.sh` does if kubeadm would drop `flag`. */
const losesFlag = (flag: string) => [
  stepCommands(
    `./on master-1 'echo kubeadm would write manifests; echo flags of kube-apiserver: ${flag}; false'`,
  ),
];
const otherRecord = withHostFile('master-1/etc/quorate/settings', 'setting other 1\n');

export const changeSituations: Readonly<Record<string, RunnerSituation>> = {
  'new plan': withChangeScript({}),
  'after step 2': withChangeScript({ ran: '--to 2' }),
  'unknown option': withChangeScript({}, { options: '--reset' }),
  'plan with errors': withChangeScript({ errors: [verbatim('No quorum')] }),
  interrupted: withChangeScript(
    { second: { check: [stepCommands('./on lb-1 true')] } },
    interrupted,
  ),
  'silent masters': withChangeScript({}, injectInRemoteCalls('exit 255')),
  'read-only masters': withChangeScript(
    {},
    injectInRemoteCalls('case $* in *noted*) exit 1 ;; esac'),
  ),
  'other start': withChangeScript({}, otherRecord),
  'lost host runs': withChangeScript({ variables: { lost_hosts: 'worker-1' } }),
  'new host is in use': withChangeScript(
    { declarations: ['learn worker-1 new'] },
    withHostFile('worker-1/etc/quorate/cluster', 'other\n'),
  ),
  'silent host': withChangeScript({ ran: '--to 2' }, withHostFile('worker-1/off')),
  'other host name': withChangeScript(
    { ran: '--to 2' },
    { arrange: (hosts) => [hosts.wipe('worker-1'), hosts.happen('worker-1/hostname', 'db-1\n')] },
  ),
  'other version': withChangeScript(
    { ran: '--to 2' },
    withApiServerImage('kube-apiserver:v1.20.0', 'master-1', 'master-2'),
  ),
  'setup.sh followed': withChangeScript({ ran: '' }, otherRecord),
  'other plan followed': withChangeScript(
    { ran: '--to 2' },
    { arrange: (hosts) => hosts.run('echo 7 2 end >>hosts/master-1/etc/quorate/progress') },
  ),
  'other plan stopped': withChangeScript(
    {},
    { arrange: (hosts) => hosts.run('echo 7 2 1 >>hosts/master-1/etc/quorate/progress') },
  ),
  'half-written folder': withChangeScript(
    {},
    {
      arrange: (hosts) => hosts.run(`echo '# ${'0'.repeat(64)}  on' >bundle/quorate-checksums.txt`),
    },
  ),
  'step asks': withChangeScript({ asks: true }),
  'task for a person': withChangeScript({ second: { run: [byHand({ en: 'Sign' })] } }, halfway),
  'first look fails': withChangeScript({ first: { check: fails } }, halfway),
  'edit is lost': withChangeScript({ first: { check: losesFlag('--v') } }, halfway),
  'encryption is lost': withChangeScript(
    { first: { check: losesFlag('--encryption-provider-config') } },
    halfway,
  ),
  'step fails': withChangeScript({ second: { run: fails } }, halfway),
  'upgrade fails': withChangeScript({ second: { run: fails }, noReturn: true }, halfway),
  'change is gone': withChangeScript(
    { ran: '--to 2' },
    { arrange: ({ run }) => run('rm bundle/changed') },
  ),
  'no rollback': withChangeScript({ ran: '--to 2', second: { undo: [] } }),
  'useless rollback': withChangeScript(
    { ran: '--to 2', second: { undo: [stepCommands('true')] } },
    { ...halfway, input: 'shop\n' },
  ),
};
