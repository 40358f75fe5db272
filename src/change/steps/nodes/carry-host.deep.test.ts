import { expect, it } from 'vitest';
import { withAddressesByName, planWithTexts } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { checkedPlan } from '../../checked-plan.ts';
import { planBundle } from '../../output/plan-bundle.ts';

const threeZoneDesign = () =>
  withAddressesByName(topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build());

it('moves a host while its member is away', () => {
  const to = threeZoneDesign();
  to.hosts.find(({ name }) => name === 'master-3')!.failureDomain = 'zone-a';
  const { titles, steps, plan } = planWithTexts(threeZoneDesign(), to);
  expect(titles.slice(1)).toEqual(['Move master-3 to zone-a']);
  expect(plan.steps[1]).toMatchObject({ during: { spareMembers: 0 }, after: { spareMembers: 1 } });
  expect(steps('carry-host')[0]?.warnings).toHaveLength(2);
});

it('moves nothing for a new rack in the same zone', () => {
  const to = threeZoneDesign();
  to.failureDomains.push({ id: 'rack', kind: 'rack', name: 'rack', parent: 'zone-a' });
  for (const host of to.hosts) if (host.failureDomain === 'zone-a') host.failureDomain = 'rack';
  expect(planWithTexts(threeZoneDesign(), to).titles).toEqual([]);
});

it('asks before it turns a host off', () => {
  const to = threeZoneDesign();
  to.hosts.at(-1)!.failureDomain = to.hosts[0]!.failureDomain;
  const files = planBundle(checkedPlan(threeZoneDesign(), to), { from: 'a', to: 'b' }, 'en');
  expect(files.find(({ path }) => path === 'change.sh')?.content).toMatch(
    /confirm ask .*\n.*This step shuts down/,
  );
});

it('says that a renamed zone keeps its labels', () => {
  const to = threeZoneDesign();
  to.failureDomains.find(({ id }) => id === 'zone-a')!.name = 'fra';
  expect(planWithTexts(threeZoneDesign(), to).plan).toMatchObject({
    steps: [],
    notes: [{ data: { names: ['fra'] } }],
  });
});

it('checks all load balancers before and after it moves one', () => {
  const to = threeZoneDesign();
  to.hosts.find(({ name }) => name === 'lb-2')!.failureDomain = 'zone-c';
  const [step] = planWithTexts(threeZoneDesign(), to).steps('carry-host');
  expect(step?.run).toMatch(/lb-1 'systemctl is-active haproxy'.*poweroff/s);
  expect(step?.check).toContain("lb-2 'systemctl is-active keepalived'");
});
