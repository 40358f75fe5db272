import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { keepalivedFile, importFiles, haproxyFile } from '../../testing/imports/imported.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkDesign } from '../diagnostics/run.ts';
import { recommendedChanges } from '../../advice/next-changes.ts';
import { renderMessage } from '../../design/model/message.ts';
import { judge } from '../judge/judge.ts';

// Returns a kubeadm config. The clusters in these tests come from public reports.

const kubeadmConfig = (endpoint: string): string => `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.36.1
controlPlaneEndpoint: "${endpoint}"
networking: { podSubnet: 10.244.0.0/16, serviceSubnet: 10.96.0.0/12 }
etcd: { local: { dataDir: /var/lib/etcd } }
`;
const mastersCsv = (count: number): string =>
  ['name,role,address', ...[1, 2, 3].slice(0, count).map((n) => `m${n},master,10.0.0.1${n}`)].join(
    '\n',
  );
const kubeVip = `apiVersion: v1
kind: Pod
metadata: { name: kube-vip }
spec:
  hostNetwork: true
  containers:
    - name: kube-vip
      args: [manager]
      securityContext: {capabilities: {add: [NET_ADMIN]}}
      image: ghcr.io/kube-vip/kube-vip:v1.0.0
      env:
        - { name: address, value: 10.0.0.100 }
        - { name: vip_arp, value: "true" }
        - { name: cp_enable, value: "true" }
`;
const withoutCheck = keepalivedFile().replace(/track_script \{[^}]*\}/, '');

async function verdictOfFiles(files: Readonly<Record<string, string>>) {
  const { topology: design, alarms } = await importFiles(files);
  const index = indexTopology(design);
  const { conditional } = checkDesign(index);
  return {
    text: printedVerdict(index),
    alarms,
    conditional: conditional.map(({ rule }) => rule),
    state: judge(index).state,
  };
}

it('says first that two masters most likely survive nothing, and keeps their problem', async () => {
  const { text, alarms, conditional } = await verdictOfFiles({
    'hosts.csv': mastersCsv(2),
    'kube-vip.yaml': kubeVip,
  });
  expect(text).toBe(
    'Fails if m1 or m2 is lost, unless etcd runs on other hosts. If so: Survives the loss of any one host.',
  );
  expect(alarms).toEqual([]);
  expect(conditional).toContain('control-plane/two-masters-stacked');
});

it('takes the unseen partner of a broken load balancer to be broken, too', async () => {
  const { state } = await verdictOfFiles({
    'haproxy.cfg': haproxyFile({ options: 'check' }),
    'keepalived.conf': keepalivedFile(),
  });
  expect(state).toBe('down');
});

it('names the program whose end keepalived does not notice', async () => {
  const files = Object.fromEntries(
    ['lb1', 'lb2'].flatMap((host, at) => [
      [`${host}/haproxy.cfg`, haproxyFile()],
      [
        `${host}/keepalived.conf`,
        withoutCheck.replace('priority 100', `priority ${110 - 10 * at}`),
      ],
    ]),
  );
  expect((await verdictOfFiles(files)).text).toMatch(/^Fails if HAProxy on lb1 stops\./);
});

it('stores a port on which nothing listens', async () => {
  const { text, alarms } = await verdictOfFiles({
    'hosts.csv': mastersCsv(3),
    'kube-vip.yaml': kubeVip,
    'kubeadm.yaml': kubeadmConfig('10.0.0.100:8443'),
  });
  expect(text).toBe('The API is unavailable: nothing is listening on port 8443 on api-vip.');
  expect(alarms).toEqual(['control-plane/endpoint-port']);
});

it('does not take a load balancer that nobody has seen to be redundant', async () => {
  const { text } = await verdictOfFiles({
    'hosts.csv': mastersCsv(3),
    'kubeadm.yaml': kubeadmConfig('10.0.0.100:6443'),
  });
  expect(text).toBe(
    'Survives the loss of any one host, if 10.0.0.100 is served by a redundant load balancer.',
  );
});

it('does not call a host fatal that it invented', async () => {
  const { text } = await verdictOfFiles({
    'hosts.csv': mastersCsv(3),
    'keepalived.conf': withoutCheck,
    'kubeadm.yaml': kubeadmConfig('10.0.0.100:8443'),
  });
  expect(text).toBe('Failure tolerance depends on components that Quorate could not find.');
});

it('says the same of a design whose addresses are missing', () => {
  const sound = () =>
    topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(2)
      .with(({ network }) => network.hostSubnets.push({ cidr: '10.0.0.0/16', stretched: true }));
  const sketch = sound()
    .vip('')
    .with(({ hosts }) => hosts.forEach((host) => void (host.addresses = [])));
  // Only the addresses show that zone-c is in the subnet of the VIP, too.
  expect(printedVerdict(sketch.build())).toBe(
    printedVerdict(sound().vip('10.0.0.100').build()).replace(
      'across zone-a, zone-b and zone-c',
      'across zone-a and zone-b',
    ),
  );
});

it('recommends no VIP for masters in three subnets, because no address could work', () => {
  const recommended = (address: (n: number) => string): readonly string[] => {
    const design = topology()
      .zones(3)
      .stacked(3)
      .cluster({ endpoint: '' })
      .with(({ hosts }) => hosts.forEach((host, at) => void (host.addresses = [address(at + 1)])))
      .build();
    return runToEnd(recommendedChanges(indexTopology(design))).flatMap(({ commands }) =>
      runCommands(design, ...commands).endpoints.map(({ kind }) => kind),
    );
  };
  expect(recommended((n) => `10.1.0.1${n}`)).toContain('vip');
  expect(recommended((n) => `10.${n}.0.11`)).toEqual(['dns', 'dns']);
});

it('counts no etcd member that only the better answer would add', () => {
  const design = topology()
    .zones(2)
    .stacked(2)
    .kubeVip('10.0.0.100')
    .with(({ checks }) => void (checks.unknown = [{ fact: 'etcd-placement' }]));
  expect(renderMessage(judge(indexTopology(design.build())).sentence, 'en')).toBe(
    'Fails if master-1 or master-2 is lost, unless etcd runs on other hosts',
  );
});

it('says that a proxy on each node serves only the nodes, until kubectl has an endpoint', () => {
  const design = topology().stacked(3).workers(1).nodeProxy().build();
  expect(printedVerdict(design)).toContain(
    'Survives the loss of any one host (nodes fail over, but kubectl and other external clients depend on one master)',
  );
  expect(printedVerdict(runCommands(design, { type: 'add-endpoint', kind: 'dns' }))).not.toContain(
    'nodes fail over',
  );
});
