import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { releasesReadOn } from '../../design/model/releases/kubernetes.ts';
import type { Topology } from '../../design/model/topology.ts';
import { ruleContext } from './context.ts';
import { rules } from './registry.ts';
import { runRule } from './run.ts';

/** Five hundred hosts, all with the same addresses and names, and many VIPs and firewalls. */
function hugeBrokenDesign(): Topology {
  const builder = topology().zones(5).stacked(125).loadBalancers(15).workers(360);
  for (let n = 0; n < 20; n += 1) builder.vip('10.0.0.100');
  return builder
    .with(({ hosts, components, failureDomains, network }) => {
      for (const host of hosts) {
        host.addresses = ['10.0.0.1', '172.17.0.4', 'none'];
        host.name = 'Bad Name';
      }
      for (const component of components) component.name = 'same';
      network.firewalls = failureDomains.flatMap(({ id }) =>
        Array.from({ length: 6 }, () => ({ failureDomain: id, allow: ['tcp/6443', 'nonsense'] })),
      );
      network.roundTripTimes.push({ from: 'zone-a', to: 'zone-b', milliseconds: 700 });
    })
    .build();
}

it('every rule ends on a design where everything is wrong, and names existing elements', () => {
  const context = ruleContext(indexTopology(hugeBrokenDesign()), { today: releasesReadOn });
  const { elements } = context.index;
  const wrong = rules.filter((rule) =>
    runRule(rule, context).some(({ targets }) =>
      targets.some(({ kind, id }) => kind !== 'cluster' && kind !== 'network' && !elements.has(id)),
    ),
  );
  expect(wrong.map(({ id }) => id)).toEqual([]);
});
