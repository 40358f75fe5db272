import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { FolderHosts } from '../../testing/hosts/folder-hosts.ts';
import { compareRunning } from '../open/compare-running.ts';

interface Change {
  readonly file: string;
  readonly edit?: readonly [RegExp, string];
  /** Without an edit, the file is deleted and this process ends. */
  readonly process?: string;
  readonly said: RegExp;
}

const manifestPath = (name: string): string => `/etc/kubernetes/manifests/${name}.yaml`;
const keepalived = '/etc/keepalived/keepalived.conf';
const haproxy = '/etc/haproxy/haproxy.cfg';

const changes: readonly Change[] = [
  {
    file: keepalived,
    edit: [/priority \d+/, 'priority 7'],
    said: /^keepalived on HOST: .* is 7\./,
  },
  { file: keepalived, edit: [/router_id \d+/, 'router_id 251'], said: /HOST: .* is 251\./ },
  { file: keepalived, process: 'keepalived', said: /^keepalived on HOST: Not found on the host/ },
  { file: haproxy, edit: [/^ *server .*\n(?= *server)/m, ''], said: /HOST: Backend .* is missing/ },
  { file: haproxy, edit: [/(server \S+ \S+):6443/, '$1:7443'], said: /HOST: Backend .* port 7443/ },
  { file: '/etc/nginx/nginx.conf', edit: [/listen \d+/, 'listen 9443'], said: /HOST: .* is 9443/ },
  {
    file: '/etc/etcd/etcd.env',
    edit: [/INTERVAL=100/, 'INTERVAL=250'],
    said: /^etcd on HOST: .* is 250 ms/,
  },
  {
    file: manifestPath('etcd'),
    edit: [/timeout=1000/, 'timeout=3000'],
    said: /^etcd on HOST: .* is 3000/,
  },
  { file: manifestPath('etcd'), process: 'etcd', said: /^etcd on HOST: Not found on the host/ },
  {
    file: manifestPath('kube-vip'),
    process: 'kube-vip',
    said: /^kube-vip on HOST: Not found on the host/,
  },
  {
    file: manifestPath('kube-apiserver'),
    process: 'kube-apiserver',
    said: /^kube-apiserver on HOST: Not found on the host/,
  },
  {
    file: manifestPath('kube-apiserver'),
    edit: [/.*allow-privileged=true/, '$&\n    - --anonymous-auth=false'],
    said: /^kube-apiserver on HOST: --anonymous-auth is false/,
  },
  {
    file: manifestPath('kube-scheduler'),
    edit: [/leader-elect=true/, 'leader-elect=false'],
    said: /^kube-scheduler on HOST: --leader-elect is false/,
  },
  {
    file: '/answers/nodes',
    edit: [/letVersion: .*/, 'letVersion: v1.20.1'],
    said: /^Nodes: .* 1.20.1/,
  },
  { file: '/answers/members', edit: [/false\n/, 'true\n'], said: /^etcd members: .* is learner/ },
  {
    file: '/answers/kubeadm-config',
    edit: [/cluster\.local/, 'other.local'],
    said: /^ConfigMap kubeadm-config: .* is other\.local/,
  },
];

async function collectDriftLines(
  hosts: FolderHosts,
  design: Topology,
  ...only: string[]
): Promise<string[]> {
  const { status, output, files } = hosts.collect(...only);
  expect([
    status,
    output
      .replace(/^These scripts.*\n(?: {2}running.*\n)+/m, '')
      .replaceAll(/.*: collected, .*\n/g, ''),
  ]).toEqual([0, '']);
  const result = await compareRunning(design, files);
  const said = result.ok ? [...result.differences, ...result.notCompared] : [result];
  return said.map(({ message }) => renderMessage(message, 'en'));
}

function canApplyChange(
  hosts: FolderHosts,
  { address, etcd }: SiteHost,
  { file, edit }: Change,
): boolean {
  try {
    const text = hosts.read(`hosts/${address}${file}`);
    return (edit?.[0].test(text) ?? true) && (etcd !== undefined || !file.endsWith('members'));
  } catch {
    return false;
  }
}

it('is silent after an installation, and names each change by hand', async () => {
  const picks = fc.array(fc.noBias(fc.nat(999)), { minLength: 3, maxLength: 3 });
  await fc.assert(
    fc.property(arbitrarySoundDesign, picks, async (design, picked) => {
      const hosts = new FolderHosts();
      try {
        const site = hosts.install(design);
        expect(await collectDriftLines(hosts, design)).toEqual([]);
        const possible = changes.flatMap((change) =>
          site.hosts
            .filter((at) => canApplyChange(hosts, at, change))
            .map((at) => ({ at, ...change })),
        );
        for (const pick of picked) {
          const { at, file, edit, process, said } = possible[pick % possible.length]!;
          const { name, address = '' } = at;
          const before = hosts.read(`hosts/${address}${file}`);
          if (edit === undefined) hosts.removeFromHost(address, file, process);
          else hosts.edit(address, file, (text) => text.replace(...edit));
          const wanted = new RegExp(said.source.replace('HOST', name));
          expect(await collectDriftLines(hosts, design, name)).toEqual([
            expect.stringMatching(wanted),
          ]);
          hosts.addToHost(address, { [file]: before }, ...(process === undefined ? [] : [process]));
          hosts.collect(name);
        }
      } finally {
        hosts.cleanUp();
      }
    }),
    { numRuns: Number(process.env['QUORATE_FC_RUNS'] ?? 3), endOnFailure: true },
  );
});
