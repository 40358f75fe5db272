import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { topology } from '../testing/topology-builder.ts';
import { bestRepair } from './advise.ts';
import { describeRepairOutcome } from './describe-repair.ts';

/** Designs that need more hosts, and whose load balancers have settings that a repair may change. */
const designs = fc
  .record({
    balancers: fc.constantFrom(1, 2),
    masters: fc.constantFrom(1, 2, 3),
    software: fc.constantFrom('nginx' as const, 'haproxy' as const),
    environment: fc.constantFrom('on-premises' as const, 'aws' as const),
  })
  .map(({ balancers, masters, software, environment }) =>
    topology()
      .cluster({ environment })
      .loadBalancers(balancers, { software, healthCheck: 'tcp', maxConnections: 7777 })
      .stacked(masters)
      .vip('10.0.0.100', { virtualRouterId: 77 })
      .build(),
  );

it('names each setting of the user that a repair changes or drops', async () => {
  const reached = countCases();
  const marks = { '"nginx"': 'NGINX', '"tcp"': 'TCP', ':7777': '7777', ':77,': '77' };
  await fc.assert(
    fc.property(designs, (design) => {
      const repair = bestRepair(indexTopology(design));
      fc.pre(repair !== undefined);
      const [was, is] = [design, runCommands(design, ...repair.commands)].map((each) =>
        JSON.stringify(each),
      );
      const words = renderMessage(describeRepairOutcome(repair), 'en').split(/[\s,()]+/);
      for (const [stored, word] of Object.entries(marks)) {
        if (!was!.includes(stored) || is!.includes(stored)) continue;
        expect(words).toContain(word);
        reached(design);
      }
    }),
  );
});
