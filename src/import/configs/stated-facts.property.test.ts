import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { etcdAccessOf, indexTopology } from '../../design/graph/topology-index.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';
import { renderMessage } from '../../design/model/message.ts';
import { matchingReaderIds } from './read-configs.ts';
import { bestRepair } from '../../advice/advise.ts';
import { fixFor } from '../../verdict/diagnostics/fix.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { judge } from '../../verdict/judge/judge.ts';

const three = [1, 2, 3];
const inventory = `[kube_control_plane]\n${three.map((n) => `m${n} ansible_host=10.0.0.1${n}\n`).join('')}`;

const podManifest = (program: string, flags: readonly string[]): string =>
  `apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: ${program}\n    command:\n    - ${program}\n${flags.map((flag) => `    - --${flag}\n`).join('')}`;

const etcdPod = (n: number, peers: readonly number[], more: readonly string[]) => [
  `m${n}/etcd.yaml`,
  podManifest('etcd', [
    `name=m${n}`,
    `initial-advertise-peer-urls=https://10.0.0.1${n}:2380`,
    `initial-cluster=${peers.map((each) => `m${each}=https://10.0.0.1${each}:2380`).join()}`,
    ...more,
  ]),
];

it('connects each API server to the etcd members that it names', () =>
  fc.assert(
    fc.property(
      fc.array(fc.subarray(three, { minLength: 1 }), { minLength: 3, maxLength: 3 }),
      fc.boolean(),
      async (named, usesLoopback) => {
        const files = three.flatMap((n) => {
          const urls = named[n - 1]!.map(
            (each) =>
              `https://${usesLoopback && each === n ? '127.0.0.1' : `10.0.0.1${each}`}:2379`,
          );
          const flags = [`advertise-address=10.0.0.1${n}`, `etcd-servers=${urls.join()}`];
          return [
            etcdPod(n, three, []),
            [`m${n}/kube-apiserver.yaml`, podManifest('kube-apiserver', flags)],
          ];
        });
        const index = indexTopology((await importFiles(Object.fromEntries(files))).topology);
        const used = index.controlPlanes.map((master) =>
          etcdAccessOf(index, master)?.members.map(({ name }) => Number(name.slice(1))),
        );
        expect(used).toEqual(named);
      },
    ),
    { numRuns: 40 },
  ));

it('blames the only etcd member in use, and not the kube-vip that fails with it', async () => {
  const files = three.flatMap((n) => [
    etcdPod(n, three, []),
    [
      `m${n}/kube-apiserver.yaml`,
      podManifest('kube-apiserver', [
        `advertise-address=10.0.0.1${n}`,
        'etcd-servers=https://10.0.0.11:2379',
      ]),
    ],
  ]);
  const list = `name,ip,role\n${three.map((n) => `m${n},10.0.0.1${n},master\n`).join('')}api,10.0.0.9,kube-vip\n`;
  const { topology } = await importFiles({ ...Object.fromEntries(files), 'hosts.csv': list });
  expect(renderMessage(judge(indexTopology(topology)).sentence, 'en')).toContain(
    'the masters have no other etcd member to use',
  );
});

it('accepts a shorter list of members only if the others joined later', () =>
  fc.assert(
    fc.property(fc.integer({ min: 3, max: 5 }), fc.boolean(), async (count, haveJoined) => {
      const all = Array.from({ length: count }, (_, at) => at + 1);
      const files = all.map((n) =>
        etcdPod(n, all.slice(0, n), haveJoined && n > 1 ? ['initial-cluster-state=existing'] : []),
      );
      const { leftOut } = await importFiles(Object.fromEntries(files));
      expect(leftOut.length === 0).toBe(haveJoined);
    }),
    { numRuns: 12 },
  ));

it('takes no line with a hexadecimal word and a URL for an etcd member', () =>
  fc.assert(
    fc.property(fc.stringMatching(/^[0-9a-f]{1,16}$/), (word) => {
      const text = `source: ${word} [trusted] https://mirror.example.com/ stable\n`;
      expect(matchingReaderIds({ file: 'sources.yaml', text })).toEqual([]);
    }),
  ));

it.each([
  ['use_backend k8s-masters if { req.ssl_sni api }', ['unknown-line use_backend']],
  ['use_backend k8s-masters unless web', ['unknown-line use_backend']],
  ['use_backend k8s-masters', []],
  ['use_backend k8s-masters if api\n  default_backend k8s-masters', ['unknown-line use_backend']],
])('does not take the condition of %j for true', async (rule, listed) => {
  const text = haproxyFile().replace('default_backend k8s-masters', rule);
  expect((await importFiles({ 'haproxy.cfg': text })).leftOut).toEqual(listed);
});

it.each([
  ['"/usr/bin/dig @127.0.0.1 example.com"', false],
  ['"pidof mysqld"', false],
  ['"pidof haproxy"', true],
  ['"nc -z localhost 8443"', true],
  ['"/etc/keepalived/check.sh 3"', true],
])('takes a VIP with the check %s for that of the API: %s', async (script, isOfApi) => {
  const { balancers, leftOut } = await importFiles({
    'hosts.ini': inventory,
    'keepalived.conf': keepalivedFile({ script }),
  });
  expect(balancers.length > 0).toBe(isOfApi);
  expect(leftOut.includes('address 10.0.0.100')).toBe(!isOfApi);
});

/** The pods of etcd on the hosts `m4` and so on, with the label that kubeadm gives all of them. */
const labelledPods = (hosts: readonly number[]): Record<string, string> =>
  Object.fromEntries(
    hosts
      .map((n) => etcdPod(n, hosts, []))
      .map(([file, text]) => [file, `${text}metadata:\n  labels:\n    tier: control-plane\n`]),
  );

it('takes etcd pods for stacked only if they are on the masters, whichever file names these', () =>
  fc.assert(
    fc.property(
      fc.constantFrom(three, [4, 5, 6], [4, 5, 6, 7, 8]),
      fc.subarray(['hosts.ini', 'haproxy.cfg', 'kube-apiserver.yaml'], { minLength: 1 }),
      async (hosts, given) => {
        const urls =
          hosts === three
            ? 'https://127.0.0.1:2379'
            : hosts.map((n) => `https://10.0.0.1${n}:2379`).join();
        const others = [
          ['hosts.ini', inventory],
          ['haproxy.cfg', haproxyFile()],
          ...three.map((n) => [
            `m${n}/kube-apiserver.yaml`,
            podManifest('kube-apiserver', [
              `advertise-address=10.0.0.1${n}`,
              `etcd-servers=${urls}`,
            ]),
          ]),
        ].filter(([file = '']) => given.some((each) => file.endsWith(each)));
        const read = await importFiles({ ...labelledPods(hosts), ...Object.fromEntries(others) });
        expect(read.masters).toHaveLength(3);
        expect(read.members).toEqual(hosts.map((n) => `m${n} 10.0.0.1${n}`));
        expect(read.topology.etcdClusters).toMatchObject([
          { placement: hosts === three ? 'stacked' : 'external' },
        ]);
        expect(read.leftOut).toEqual([]);
      },
    ),
    { numRuns: 40 },
  ));

it.each([[[1]], [three]])('takes the hosts %j of lone etcd pods for masters', async (hosts) => {
  expect((await importFiles(labelledPods(hosts))).masters).toHaveLength(hosts.length);
});

it('asks about an etcd whose only endpoint is the VIP', async () => {
  const { unknown, alarms } = await importFiles({
    'kubeadm.yaml':
      'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd:\n  external:\n    endpoints: [https://10.0.0.100:2379]\n',
    'haproxy.cfg': haproxyFile(),
    'keepalived.conf': keepalivedFile(),
  });
  expect(unknown).toContain('etcd-placement');
  expect(alarms).not.toContain('etcd/no-members');
});

const kubeVipPod = (name: string, value: string) => ({
  'kube-vip.yaml': `apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - image: kube-vip:v0.8.0\n    env:\n    - {name: cp_enable, value: "true"}\n    - {name: address, value: 10.0.3.9}\n    - {name: ${name}, value: "${value}"}\n`,
});

it.each<[Record<string, string>, string[]]>([
  [kubeVipPod('vip_subnet', '22'), ['10.0.0.0/22']],
  [kubeVipPod('vip_subnet', '/22'), ['10.0.0.0/22']],
  [kubeVipPod('vip_subnet', '22,64'), ['10.0.0.0/22']],
  [kubeVipPod('vip_cidr', '22'), ['10.0.0.0/22']],
  [kubeVipPod('vip_subnet', '32'), []],
  [
    {
      'group_vars/all.yml':
        'kube_vip_enabled: true\nkube_vip_address: 10.0.3.9\nkube_vip_cidr: 22\n',
    },
    ['10.0.0.0/22'],
  ],
  [
    { 'hosts.csv': 'name,ip,role\nm1,10.0.0.11,master\napi,10.0.3.9/22,kube-vip\n' },
    ['10.0.0.0/22'],
  ],
  [{ 'hosts.ini': `${inventory.trim()} net=10.0.0.13/28\n` }, ['10.0.0.0/28']],
  [{ 'hosts.ini': `${inventory.trim()} # was 10.0.0.13/28\n` }, []],
  [{ 'hosts.ini': `${inventory}; 10.0.0.13/28\n` }, []],
])('keeps a stated prefix, but none of a comment: case %#', async (files, subnets) => {
  const { topology } = await importFiles({ 'hosts.ini': inventory, ...files });
  expect(topology.network.hostSubnets.map(({ cidr }) => cidr)).toEqual(subnets);
});

it.each([
  [
    '/data/etcd',
    { ClusterConfiguration: { etcd: { local: { dataDir: '/data/etcd' } } } },
    'etcd.local.dataDir',
  ],
  ['/data/m#', undefined, 'not all etcd members use the data directory /data/m1'],
])(
  'keeps the data folder %s of etcd.service if all members have it',
  async (folder, kept, note) => {
    const unit = `[Service]\nExecStart=/usr/bin/etcd --name m# --data-dir ${folder} --initial-advertise-peer-urls https://10.0.0.1#:2380\n`;
    const files = three.map((n) => [`m${n}/etcd.service`, unit.replaceAll('#', String(n))]);
    const { topology, notes, leftOut } = await importFiles(Object.fromEntries(files));
    expect(topology.cluster.kubeadm).toEqual(kept);
    expect(notes).toContain(note);
    expect(leftOut).toEqual([]);
  },
);

it('offers no repair for a host while two files give it different addresses', async () => {
  const pods = Object.entries(labelledPods(three)).map(([file, text]) => [
    file,
    text.replaceAll('10.0.0.11', '10.0.0.100'),
  ]);
  const { topology, leftOut } = await importFiles({
    ...Object.fromEntries(pods),
    'm2/haproxy.cfg': haproxyFile({ bind: '*:8443' }),
    'm2/keepalived.conf': keepalivedFile(),
  });
  expect(leftOut).toContain('conflict m1');
  const index = indexTopology(topology);
  const problem = runDiagnostics(index).find(({ rule }) => rule === 'lb/vip-is-host-ip')!;
  expect(problem).toMatchObject({ severity: 'error', fixable: false });
  expect(bestRepair(index)).toBeUndefined();
  const dismissed = indexTopology({ ...topology, checks: { ...topology.checks, leftOut: [] } });
  expect(fixFor(dismissed, problem)).toBeDefined();
});
