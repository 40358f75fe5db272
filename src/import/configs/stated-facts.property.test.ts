import fc from 'fast-check';
import { expect, it } from 'vitest';
import { etcdAccessOf, indexTopology } from '../../design/graph/topology-index.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imported.ts';
import { renderMessage } from '../../design/model/message.ts';
import { matchingReaderIds } from './read-configs.ts';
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
    fc.asyncProperty(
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
    'the masters use no other etcd member',
  );
});

it('accepts a shorter list of members only if the others joined later', () =>
  fc.assert(
    fc.asyncProperty(fc.integer({ min: 3, max: 5 }), fc.boolean(), async (count, haveJoined) => {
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
  ['use_backend k8s-masters if { req.ssl_sni api }', ['unjudged use_backend k8s-masters if …']],
  ['use_backend k8s-masters unless web', ['unjudged use_backend k8s-masters unless …']],
  ['use_backend k8s-masters', []],
  ['use_backend k8s-masters if api\n  default_backend k8s-masters', []],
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
