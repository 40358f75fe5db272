import { describe, expect, it } from 'vitest';
import { completeDesign } from '../../../bundle/draft/complete-design.ts';
import { buildDesignBundle } from '../../../bundle/design-bundle.ts';
import { guessedValueObstacles } from '../../../change/obstacles/assumed-values.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { designWithInstaller } from '../../../testing/generators/arbitrary-installer.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../../testing/imports/imported.ts';
import { awsResources, shownState } from '../../../testing/imports/terraform-state.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { judge } from '../../../verdict/judge/judge.ts';

const three = [1, 2, 3];
const filePerMaster = (path: string, text: (n: number) => string): Record<string, string> =>
  Object.fromEntries(three.map((n) => [`m${n}/${path}`, text(n)]));
const masters = `name,ip,role\n${three.map((n) => `m${n},10.0.0.1${n},master\n`).join('')}`;
const kubeadmConfig = (version = '1.35.1'): string => `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v${version}
controlPlaneEndpoint: 10.0.0.100:6443
`;
const keepalivedWithoutCheck = (n: number): string =>
  keepalivedFile({ priority: `${110 - n}` }).replace(/track_script \{[^}]*\}/, '');

async function importWithVerdict(files: Readonly<Record<string, string>>) {
  const found = await importFiles(files);
  const index = indexTopology(found.topology);
  const verdict = renderMessage(judge(index).sentence, 'en');
  return { ...found, index, verdict, software: index.loadBalancers.map((each) => each.software) };
}

const apiServerUnit = (flags: string): string => `[Service]
ExecStart=/usr/local/bin/kube-apiserver --etcd-servers=https://127.0.0.1:2379 ${flags}
`;
const apiServerUnits = (flags: (n: number) => string): Record<string, string> =>
  filePerMaster('etc/systemd/system/kube-apiserver.service', (n) =>
    apiServerUnit(`--advertise-address=10.0.0.1${n} ${flags(n)}`),
  );

describe('the flags of one host', () => {
  it('are no settings of the cluster if they hold its own address', async () => {
    const { alarms, topology } = await importWithVerdict(
      apiServerUnits((n) => `--bind-address=10.0.0.1${n}`),
    );
    expect(topology.cluster.apiServerOptions).toEqual([]);
    expect(topology.cluster.installer).toBe('manual');
    expect(alarms).not.toContain('control-plane/bind-address');
  });

  it('are an error if all masters bind the address of the first', async () => {
    const { alarms } = await importWithVerdict(apiServerUnits(() => '--bind-address=10.0.0.11'));
    expect(alarms).toContain('control-plane/bind-address');
  });

  it('are named if the masters differ', async () => {
    const { topology } = await importWithVerdict(
      apiServerUnits((n) => `--profiling=false --max-requests-inflight=${n}00`),
    );
    expect(topology.cluster.apiServerOptions).toEqual([{ name: 'profiling', value: 'false' }]);
    expect(topology.checks.leftOut).toMatchObject([
      { kind: 'flag', about: '--max-requests-inflight' },
    ]);
  });

  it('leave the port of the VIP to a load balancer', async () => {
    const files = (bind: (n: number) => string) => ({
      ...apiServerUnits(bind),
      ...filePerMaster('haproxy.cfg', () => haproxyFile({ bind: '10.0.0.100:6443 transparent' })),
      ...filePerMaster('keepalived.conf', (n) => keepalivedFile({ priority: `${110 - n}` })),
    });
    const own = await importWithVerdict(files((n) => `--bind-address=10.0.0.1${n}`));
    expect(own.alarms).not.toContain('lb/port-clash');
    expect(own.verdict).toMatch(/^Survives/);
    const forKubeadm = designWithInstaller('kubeadm', own.topology);
    const errorsOf = (design: Topology): string => {
      const { errors, errorsOnceInstalled } = buildDesignBundle(design, 'en');
      return JSON.stringify([errors, errorsOnceInstalled]);
    };
    expect(errorsOf(own.topology)).not.toContain('"listener"');
    expect(errorsOf(forKubeadm)).toContain('"listener"');
    const all = await importWithVerdict(files(() => ''));
    expect(all.verdict).toContain('two processes on one host use port 6443');
  });
});

it('takes no host for a master on which kubeadm set up only etcd', async () => {
  const member = (n: number): string => `apiVersion: kubeadm.k8s.io/v1beta3
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 10.0.0.3${n}
---
apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
etcd:
  local:
    extraArgs:
      initial-cluster: ${three.map((each) => `m${each}=https://10.0.0.3${each}:2380`).join()}
`;
  const { masters: found, members } = await importFiles(filePerMaster('kubeadmcfg.yaml', member));
  expect([found.length, members.length]).toEqual([0, 3]);
});

it('takes the port of the API servers for an endpoint without one', async () => {
  const init =
    'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint:\n  bindPort: 8443\n';
  const { alarms, index } = await importWithVerdict({
    'hosts.csv': masters,
    'kubeadm.yaml': `${init}---\n${kubeadmConfig().replace(':6443', '')}`,
  });
  expect(index.topology.endpoints).toMatchObject([{ port: 8443 }]);
  expect(alarms).toEqual([]);
});

describe('etcd', () => {
  const members = (more: (n: number) => string) =>
    filePerMaster(
      'etcd.conf',
      (n) =>
        `ETCD_NAME=m${n}\nETCD_INITIAL_CLUSTER=${three.map((each) => `m${each}=https://10.0.0.1${each}:2380`).join()}\n${more(n)}\n`,
    );
  const rulesOf = async (files: Readonly<Record<string, string>>) =>
    runDiagnostics((await importWithVerdict(files)).index).map(({ rule }) => rule);

  it('has an unknown quota if only its clients are imported', async () => {
    const clients = apiServerUnits(() => '');
    expect((await importWithVerdict(clients)).unknown).toContain('etcd-quota');
    expect(await rulesOf(clients)).not.toContain('etcd/quota-default');
    expect(await rulesOf({ ...clients, ...members(() => '') })).toContain('etcd/quota-default');
  });

  it('does not pair a stated timer with the default of an unknown one', async () => {
    const { unknown, alarms } = await importWithVerdict(
      members(() => 'ETCD_HEARTBEAT_INTERVAL=500\nETCD_ELECTION_TIMEOUT="<unknown>"'),
    );
    expect(unknown).toContain('settings');
    expect(alarms).not.toContain('etcd/election-ratio');
  });

  it('says that its members have different timers', async () => {
    const { notes } = await importWithVerdict(members((n) => `ETCD_ELECTION_TIMEOUT=${n}000`));
    expect(notes).toContain('election-timeout is 1000 here but 2000 in m2/etcd.conf');
  });
});

describe('HAProxy', () => {
  it.each(['frontend api *:8443\n', 'frontend api :8443 # old\n'])('reads %j', async (head) => {
    const text = haproxyFile().replace(/^frontend api\n.*\n/, head);
    const { index, unknown } = await importWithVerdict({ 'haproxy.cfg': text });
    expect(index.loadBalancers[0]?.port).toBe(8443);
    expect(unknown).not.toContain('port');
  });

  it('has an unknown port without “bind”, and no conflict on a master', async () => {
    const text = haproxyFile().replace(/ +bind.*\n/, '');
    const { unknown, alarms } = await importWithVerdict({
      ...filePerMaster('haproxy.cfg', () => text),
      'kubeadm.yaml': kubeadmConfig(),
    });
    expect(unknown).toContain('port');
    expect(alarms).not.toContain('lb/port-clash');
  });

  it('is not blamed for an open file limit that no file has', async () => {
    const text = (more: string): string => `global\n  maxconn 50000\n${more}${haproxyFile()}`;
    const open = await importWithVerdict({ 'haproxy.cfg': text('') });
    expect(open.alarms).toEqual([]);
    expect(open.unknown).toContain('file-limit');
    const low = await importWithVerdict({ 'haproxy.cfg': text('  ulimit-n 4096\n') });
    expect(low.alarms).toContain('lb/fd-limit');
  });
});

describe('LVS', () => {
  const real = (n: number): string =>
    `  real_server 10.0.0.1${n} 6443 {\n    SSL_GET {\n      url {\n        path /healthz\n      }\n    }\n  }\n`;
  const lvs = (kind: string) => ({
    'hosts.csv': masters,
    'kubeadm.yaml': kubeadmConfig(),
    ...filePerMaster(
      'keepalived.conf',
      (n) =>
        `${keepalivedWithoutCheck(n)}virtual_server 10.0.0.100 6443 {\n  delay_loop 6\n  lb_kind ${kind}\n${three.map(real).join('')}}\n`,
    ),
  });

  it('binds no port, and depends on settings of the hosts', async () => {
    const { software, alarms, verdict } = await importWithVerdict(lvs('DR'));
    expect(software).toEqual(['lvs', 'lvs', 'lvs']);
    expect(alarms).toEqual([]);
    expect(verdict).toBe(
      'Survives the loss of any one host, if the unknown settings of m1, m2, m3 are correct',
    );
  });

  it('reaches only its own master by NAT', async () => {
    const { alarms, verdict } = await importWithVerdict(lvs('NAT'));
    expect(alarms).toEqual(three.map(() => 'nat-between-masters'));
    expect(verdict).toBe('Fails if kube-apiserver on m1 stops');
  });

  it('is replaced in the bundle, which says so', async () => {
    const { index, chosen } = completeDesign((await importWithVerdict(lvs('NAT'))).topology);
    expect(chosen.map((each) => renderMessage(each, 'en'))).toContain(
      'keepalived runs without a proxy on m1, m2, m3. These files add HAProxy there, on port 8443.',
    );
    expect(judge(index).state).toBe('survives');
  });
});

describe('keepalived alone on the masters', () => {
  const direct = (text: (n: number) => string) =>
    importWithVerdict({
      'hosts.csv': masters,
      'kubeadm.yaml': kubeadmConfig(),
      ...filePerMaster('keepalived.conf', text),
    });
  const checked = (script: string) => (n: number) =>
    keepalivedFile({ priority: `${110 - n}`, script: `"${script}"` });

  it('keeps the VIP on a failed API server without a check', async () => {
    const { software, endpoints, alarms, verdict } = await direct(keepalivedWithoutCheck);
    expect([software[0], endpoints]).toEqual(['none', ['vip 10.0.0.100']]);
    expect(alarms).toEqual(['lb/check-missing']);
    expect(verdict).toBe('Fails if kube-apiserver on m1 stops');
  });

  it('survives with a check of /readyz', async () => {
    const { alarms, verdict } = await direct(checked('curl -fk https://127.0.0.1:6443/readyz'));
    expect([alarms, verdict]).toEqual([[], 'Survives the loss of any one host']);
  });

  it('misses a lost etcd member with a check of the process', async () => {
    const { verdict } = await direct(checked('pidof kube-apiserver'));
    expect(verdict).toBe('Fails if etcd on m1 stops');
  });

  it('gets a working HAProxy in the bundle, and no plan', async () => {
    const { topology } = await direct(keepalivedWithoutCheck);
    const { index } = completeDesign(topology);
    expect(runDiagnostics(index).filter(({ severity }) => severity === 'error')).toEqual([]);
    const [said] = guessedValueObstacles(topology, topology, []);
    expect(renderMessage(said!, 'en')).toContain('commands only for HAProxy and NGINX');
  });

  const daemonSet = `apiVersion: apps/v1
kind: DaemonSet
spec:
  template:
    spec:
      nodeSelector:
        node-role.kubernetes.io/control-plane: ""
      containers:
      - image: osixia/keepalived:2.0.20
        env:
        - {name: KEEPALIVED_VIRTUAL_IPS, value: 10.0.0.100}
`;
  it.each([
    ['1.31.4', true],
    ['1.35.1', false],
  ])('runs on all masters as a DaemonSet, with Kubernetes %s', async (version, needsVip) => {
    const files = {
      'hosts.csv': masters,
      'kubeadm.yaml': kubeadmConfig(version),
      'ds.yaml': daemonSet,
    };
    const { topology, balancers, alarms } = await importWithVerdict(files);
    expect([topology.hosts.length, balancers.length]).toEqual([3, 3]);
    expect(alarms.includes('started-by-api')).toBe(needsVip);
  });
});

describe('a load balancer in Terraform', () => {
  it.each([
    [['a'], /^Fails if master-1 is lost/],
    [['d'], /^The API is unavailable/],
    [
      ['a', 'b', 'c', 'd'],
      /^Survives the loss of any one host or zone, if etcd runs on the masters$/,
    ],
    [[], /^Survives .* “api” runs in every zone that has a master$/],
  ])('is in the zones %j', async (balancerZones, verdict) => {
    const files = { 'cluster.json': shownState(...awsResources({ balancerZones })) };
    expect((await importWithVerdict(files)).verdict).toMatch(verdict);
  });
});
