import { describe, expect, it } from 'vitest';
import { hostsAsLines } from '../../../testing/edits/pasted-rows.ts';
import type { Correction } from '../corrections.ts';
import { readFlowchart } from '../read-flowchart.ts';
import { shapeNameFromLabel } from './roles.ts';
import { parseFlowchart } from '../parse/flowchart-parser.ts';

async function importDiagram(lines: string, corrections: Correction[] = []) {
  const parsed = await parseFlowchart(`flowchart TB\n${lines}`);
  if (!parsed.ok) throw new Error('not read');
  const { topology } = readFlowchart(parsed.flowchart, 'test', corrections).design;
  return {
    hosts: hostsAsLines(topology),
    masters: topology.components.filter(({ kind }) => kind === 'control-plane').length,
    endpoints: topology.endpoints.map(({ kind }) => kind),
    unknown: (topology.checks.unknown ?? []).map(({ fact }) => fact),
  };
}

describe('a box of programs', () => {
  const programsIn = (title: string): string => `subgraph box[${title}]
    api[API server] --> store[etcd cluster]
    api --> plan[Scheduler]
  end`;
  const masters = `v[VIP 10.3.0.9] --> p[HAProxy 1] & q[HAProxy 2]
    p & q --> a[Master 1] & b[Master 2] & c[Master 3]
    a & b & c --> api`;

  it('describes the masters that have shapes of their own', async () => {
    const { hosts, unknown } = await importDiagram(`${programsIn('Control plane')}\n${masters}`);
    expect(hosts).toEqual([
      'haproxy-1 load-balancer',
      'haproxy-2 load-balancer',
      'master-1 control-plane',
      'master-2 control-plane',
      'master-3 control-plane',
    ]);
    expect(unknown).toContain('etcd-placement');
  });

  it.each<[string, string, Correction[]]>([
    ['its title names one', 'master-4', []],
    ['the user says so', 'Control plane', [{ node: 'box', as: 'host' }]],
  ])('is a host if %s', async (_, title, corrections) => {
    const read = await importDiagram(`${programsIn(title)}\n${masters}`, corrections);
    expect(read).toMatchObject({ masters: 4 });
  });

  it('is a host if the VIP leads to it as to the other masters', async () => {
    const read = await importDiagram(`${programsIn('Control plane')}
      v[kube-vip 10.3.0.9] --> api & b[master-2 + etcd] & c[master-3 + etcd]`);
    expect(read).toMatchObject({ masters: 3 });
  });
});

it('reads the roles after the name of a host', async () => {
  const { hosts } = await importDiagram(
    'v[kube-vip 10.3.0.9] --> a[kc01 master+etcd] & b[cp-b master etcd] & c[kc03 master, etcd]',
  );
  expect(hosts).toEqual(['cp-b', 'kc01', 'kc03'].map((name) => `${name} control-plane etcd`));
});

it.each(['dc1 master', 'zone-a etcd'])(
  'keeps “%s” whole, because it may begin with a site',
  (label) => {
    expect(shapeNameFromLabel(label)).toBe(label);
  },
);

it('reads a VIP with lines to the masters as kube-vip, also next to a VRRP pair', async () => {
  const { endpoints } =
    await importDiagram(`p[lb1 HAProxy keepalived] <-->|VRRP| q[lb2 HAProxy keepalived]
    v[VIP 10.3.0.9] --> a[master-1] & b[master-2] & c[master-3]`);
  expect(endpoints).toContain('kube-vip');
});

it.each([
  ['10.3.0.6', '10.3.0.7', 2],
  ['10.3.0.6', '10.3.0.6', 1],
  ['10.3.0.6', '127.0.0.1', 1],
])('a box with parts at %s and %s has %i hosts', async (first, second, count) => {
  const { hosts } = await importDiagram(
    `subgraph b[Server room B]\nm[master1 ${first}]\nw[worker1 ${second}]\nend`,
  );
  expect(hosts).toHaveLength(count);
});

it.each(['3 control plane nodes', '3 RKE2 servers', 'three Kubernetes masters'])(
  'counts “%s”',
  async (label) => {
    expect(await importDiagram(`v[kube-vip 10.3.0.9] --> m["${label}"]`)).toMatchObject({
      masters: 3,
    });
  },
);

it('takes the number of a rack for no count', async () => {
  expect(await importDiagram('v[kube-vip] --> m["Rack 3 control plane nodes"]')).toMatchObject({
    masters: 1,
  });
});

it.each([
  ['srv1<br/>HAProxy, keepalived<br/>API server, etcd', 1],
  ['srv1<br/>HAProxy, master, etcd', 1],
  ['HAProxy + API server + etcd', 1],
  ['HAProxy (API server)', 0],
  ['srv1<br/>HAProxy → API server', 0],
  ['srv1<br/>HAProxy<br/>API server port 6443', 0],
  ['srv1<br/>HAProxy (MASTER)', 0],
])('reads “%s” as a load balancer with %i masters', async (label, masters) => {
  const read = await importDiagram(`v[VIP 10.3.0.9] --> s["${label}"]`);
  expect(read).toMatchObject({ masters, hosts: [expect.stringContaining('load-balancer')] });
  expect(read.hosts[0]?.includes('etcd')).toBe(masters > 0);
});
