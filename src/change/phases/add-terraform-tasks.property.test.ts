import fc from 'fast-check';
import { expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { withAddressesByName } from '../../testing/planned.ts';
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
      hostSubnets: [{ cidr: '10.0.0.0/24' }, { cidr: `10.0.${workerSubnet}.0/24` }],
    },
  };
}

const namedFiles = (items: readonly PlanItem[]): string[] =>
  items.flatMap((item) =>
    'text' in item ? (renderMessage(item.text, 'en').match(/files-\d+\S*main\.tf/g) ?? []) : [],
  );

it('ships a main.tf that has the masters and admits the nodes after each step and rollback', () => {
  fc.assert(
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
        const before = applied;
        const [file] = namedFiles(step.run);
        const [, earlier] = namedFiles(step.undo);
        if (file !== undefined) applied = factsIn(file);
        const { components, hosts } = step.topology;
        expect(applied.masters).toBe(components.filter((c) => c.kind === 'control-plane').length);
        const workers = hosts.filter(({ name }) => name.startsWith('w-'));
        // A worker joins before its step applies a file, so the earlier file must admit it too.
        for (const { clients } of step.kind === 'add-workers' ? [before, applied] : [applied])
          for (const { name } of workers) expect(clients).toContain(`10.0.${name.slice(2)}.`);
        expect(earlier !== undefined).toBe(file !== undefined && step.kind !== 'remove-master');
        expect(earlier === undefined ? before : factsIn(earlier)).toMatchObject({
          masters: before.masters,
        });
      }
      expect(applied.masters).toBe(target.masters);
      expect(plan.steps.length === 0).toBe(JSON.stringify(from) === JSON.stringify(to));
    }),
    { numRuns: 10 },
  );
});
