import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { fatalLossRule } from '../../design/model/requirements/waivers.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { changeDesign } from './change-design.ts';
import type { RequestedChanges } from './changes.ts';
import { messageRenderer } from './voice.ts';
import { isPlaceholder } from '../../design/model/provenance/placeholders.ts';

/** The address that follows those of the masters, which a new host would get first. */
const vip = '10.0.0.24';

function changeThreeMasters(changes: RequestedChanges) {
  const masters = withAddressesByName(topology().stacked(3).build());
  return changeDesign(masters, changes, messageRenderer('en'));
}

it.each<RequestedChanges>([
  { vip, apply: ['front:pair'] },
  { do: [`endpoint kind=vip address=${vip}`] },
  { do: ['endpoint kind=vip'], vip },
  { do: ['endpoint kind=vip'], set: { 'api-vip.address': vip, 'cluster.endpoint': vip } },
])('gives no new load balancer the address of the VIP: %j', (changes) => {
  const { hosts, endpoints, cluster } = changeThreeMasters(changes);
  const proposed = ['10.0.0.10', '10.0.0.25'];
  expect(endpoints).toMatchObject([{ kind: 'vip', address: vip }]);
  expect(
    hosts
      .slice(3)
      .flatMap(({ addresses }) => addresses)
      .toSorted(),
  ).toEqual(proposed);
  expect(
    hosts.flatMap((host) => host.addresses.filter((each) => isPlaceholder(host, each))).toSorted(),
  ).toEqual(proposed);
  expect(proposed).not.toContain(cluster.endpoint);
});

it('keeps an address that the user gave, even if the VIP has it', () => {
  const { hosts } = changeThreeMasters({
    do: ['endpoint kind=vip'],
    vip: '10.0.0.9',
    set: { 'lb-1.addresses': ['10.0.0.9'] },
  });
  expect(hosts[3]?.addresses).toEqual(['10.0.0.9']);
});

it('does not reuse an acceptance whose risk was repaired by editing the file', () => {
  const repaired = topology().zones(3).stacked(3).kubeVip(vip).oneSegment().build();
  repaired.checks.waivers.push({
    rule: fatalLossRule,
    element: 'zone-a',
    severity: 'off',
    reason: 'until the third site is ready',
  });
  const move = { hosts: [{ name: 'master-2', zone: 'zone-a' }] };
  const changed = changeDesign(repaired, move, messageRenderer('en'));
  expect(judge(indexTopology(changed)).colour).toBe('red');
  expect(changed.checks.waivers).toEqual([]);
});
