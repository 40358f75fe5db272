import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { planWithTexts, withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { PlanItem } from '../change-plan.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from '../output/plan-bundle.ts';

const size = fc.record({ masters: fc.constantFrom(3, 5), workerSubnet: fc.constantFrom(7, 8) });
const cloud = fc.record({
  provider: fc.constantFrom('aws', 'gcp', 'azure'),
  installer: fc.constantFrom('kubeadm', 'k3s'),
});
type Wish = (typeof size extends fc.Arbitrary<infer T> ? T : never) &
  (typeof cloud extends fc.Arbitrary<infer T> ? T : never);

/** The one worker has a subnet of its own, and is named after it. */
function designOf({ provider, installer, masters, workerSubnet }: Wish): Topology {
  const design = withAddressesByName(
    topology()
      .cluster({ installer, endpoint: 'k8s.corp.test' })
      .stacked(masters)
      .workers(1)
      .cloudLoadBalancer(provider, { address: '', targetType: 'instance' })
      .build(),
  );
  const worker = { name: `w-${workerSubnet}`, addresses: [`10.0.${workerSubnet}.5`] };
  return {
    ...design,
    hosts: design.hosts.map((host) => (host.name === 'worker-1' ? { ...host, ...worker } : host)),
    network: {
      ...design.network,
      hostSubnets: [0, workerSubnet].map((at) => ({ cidr: `10.0.${at}.0/24`, stretched: false })),
    },
  };
}

const namedFiles = (items: readonly PlanItem[]): string[] =>
  items.flatMap((item) =>
    'text' in item ? (renderMessage(item.text, 'en').match(/files-\d+\S*main\.tf/g) ?? []) : [],
  );

it('ships a main.tf that has the masters and admits the nodes after each step and rollback', async () => {
  await fc.assert(
    fc.property(cloud, size, size, (where, running, target) => {
      const [from, to] = [designOf({ ...where, ...running }), designOf({ ...where, ...target })];
      const plan = checkedPlan(from, to);
      const files = planBundle(plan, { from: 'a', to: 'b' }, 'en');
      const factsIn = (path = '') => {
        const text = files.find((file) => file.path === path)?.content ?? '';
        const clients = /"client_cidrs" \{[^}]*default += (.*)/.exec(text)?.[1] ?? '';
        return { masters: new Set(text.match(/master-\d/g)).size, clients };
      };
      let applied = {
        masters: running.masters as number,
        clients: `10.0.${running.workerSubnet}.`,
      };
      for (const step of plan.steps) {
        // A step begins with the tasks before its first own item, and ends with the others.
        const start = step.run.findIndex((item) => namedFiles([item]).length === 0);
        const [[early], [late]] = [
          namedFiles(step.run.slice(0, start)),
          namedFiles(step.run.slice(start)),
        ];
        const before = applied;
        const during = early === undefined ? before : factsIn(early);
        applied = late === undefined ? during : factsIn(late);
        const { components, hosts } = step.topology;
        expect(applied.masters).toBe(components.filter((c) => c.kind === 'control-plane').length);
        for (const { name } of hosts.filter((host) => host.name.startsWith('w-')))
          for (const { clients } of [during, applied])
            expect(clients).toContain(`10.0.${name.slice(2)}.`);
        const restored = namedFiles(step.undo).at(-1);
        const isUndone =
          early !== undefined || (late !== undefined && step.kind !== 'remove-master');
        expect(restored && factsIn(restored).masters).toBe(isUndone ? before.masters : undefined);
        expect(step.kind === 'prepare' && (early ?? late) !== undefined).toBe(false);
      }
      expect(applied.masters).toBe(target.masters);
      expect(plan.steps.length === 0).toBe(JSON.stringify(from) === JSON.stringify(to));
    }),
    { numRuns: 10 },
  );
});

const onAws = designOf({ provider: 'aws', installer: 'kubeadm', masters: 3, workerSubnet: 7 });

it('asks to admit a node outside all subnets before it joins', () => {
  const moved = designOf({ provider: 'aws', installer: 'kubeadm', masters: 3, workerSubnet: 8 });
  const { plan } = planWithTexts(onAws, { ...moved, network: onAws.network });
  expect(JSON.stringify(plan.steps[1]?.run[0])).toMatch(/Before the new nodes join.*10\.0\.8\.5/);
});

it('keeps the load balancer and its old record when the API gets another name', () => {
  const named = (name: string): Topology => ({
    ...onAws,
    cluster: { ...onAws.cluster, endpoint: name },
    endpoints: onAws.endpoints.map((each) => ({ ...each, address: name })),
  });
  const { plan, steps } = planWithTexts(named('old.corp.test'), named('new.corp.test'));
  expect(plan.steps.filter(({ kind }) => kind.endsWith('-endpoint'))).toEqual([]);
  expect(steps('move-clients')[0]?.run).toMatch(/^In the DNS .* point `new\.corp\.test`/);
  const files = planBundle(
    checkedPlan(named('old.corp.test'), named('new.corp.test')),
    { from: 'a', to: 'b' },
    'en',
  );
  expect(files.find(({ path }) => path.endsWith('main.tf'))?.content).toMatch(
    /"aws_route53_record"[^]*ignore_changes = \[name\]/,
  );
});

/** Three masters in three zones, each of which has its own subnet. */
function inThreeZones(provider: 'aws' | 'azure', lastZone: string, lastSubnet: number): Topology {
  const design = topology()
    .cluster({ endpoint: 'k8s.corp.test' })
    .zones(3)
    .stacked(3)
    .cloudLoadBalancer(provider, { address: '' })
    .build();
  design.failureDomains.at(-1)!.name = lastZone;
  design.network.hostSubnets = design.hosts.map((host, at) => {
    const prefix = `10.0.${[1, 2, lastSubnet][at]}`;
    host.addresses = [`${prefix}.21`];
    return { cidr: `${prefix}.0/24`, failureDomain: host.failureDomain!, stretched: false };
  });
  return design;
}

const zoneWarnings = (from: Topology, to: Topology): string[] =>
  checkedPlan(from, to).notes.flatMap(
    (note) =>
      /no longer run in (.*), and Terraform would replace/.exec(renderMessage(note, 'en'))?.[1] ??
      [],
  );

it.each([
  ['moves to another zone of AWS', 'aws', 4, ['zone-c']],
  ['is in a zone of AWS that is only renamed', 'aws', 3, []],
  ['moves to another zone of Azure', 'azure', 4, []],
] as const)(
  'names the zones that Terraform cannot leave if a master %s',
  (_, provider, subnet, zones) => {
    const from = inThreeZones(provider, 'zone-c', 3);
    expect(zoneWarnings(from, inThreeZones(provider, 'zone-d', subnet))).toEqual(zones);
  },
);

it('warns of a zone that only the load balancer of AWS leaves', () => {
  const [from, to] = [inThreeZones('aws', 'zone-c', 3), inThreeZones('aws', 'zone-c', 3)];
  Object.assign(to.endpoints[0]!, { zones: ['zone-a', 'zone-b'] });
  expect(zoneWarnings(from, to)).toEqual(['zone-c']);
});
