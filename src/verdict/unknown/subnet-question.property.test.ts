import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import { judge } from '../judge/judge.ts';
import { questionOf } from './questions.ts';

/** A design whose VIP is 10.0.0.100, and whose second load balancer is in another /24. */
const withStrayBalancer = fc
  .record({
    zones: fc.constantFrom(1, 3),
    segment: fc.constantFrom(undefined, 'net-1'),
    prefixLength: fc.constantFrom(undefined, 24, 32),
    address: fc.constantFrom('10.0.1.12', '10.1.0.12', '10.21.0.12'),
  })
  .map(({ zones, segment, prefixLength, address }) =>
    topology()
      .zones(zones)
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100', prefixLength === undefined ? {} : { prefixLength })
      .with(({ hosts, failureDomains, network }) => {
        network.hostSubnets = [];
        if (segment) for (const zone of failureDomains) zone.segment = segment;
        hosts.find(({ name }) => name === 'lb-2')!.addresses = [address];
      })
      .build(),
  );

const colourOf = (design: Topology) => judge(indexTopology(design)).colour;

function afterAnswer(design: Topology, key: 'yes' | 'no'): Topology {
  const index = indexTopology(design);
  const { answers } = questionOf(index, judge(index).facts[0]!)!;
  return runCommands(design, ...answers.find((each) => each.key === key)!.commands);
}

it('asks about a load balancer outside the VIP’s subnet until a stated subnet has both', async () => {
  await fc.assert(
    fc.property(withStrayBalancer, (start) => {
      let design = start;
      // One question about the layer-2 network, and one about the subnet.
      for (let left = 2; left > 0 && design.network.hostSubnets.length === 0; left -= 1) {
        expect([colourOf(design), colourOf(afterAnswer(design, 'no'))]).toEqual(['amber', 'red']);
        design = afterAnswer(design, 'yes');
      }
      expect(design.network.hostSubnets).toHaveLength(1);
      expect(colourOf(design)).toBe('green');
    }),
    { numRuns: 30 },
  );
});
