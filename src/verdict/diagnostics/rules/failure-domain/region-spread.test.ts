import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './region-spread.ts';

const twoRegions = () =>
  topology()
    .domain('region', 'north')
    .domain('region', 'south')
    .domain('zone', 'north-a', 'north')
    .domain('zone', 'south-a', 'south');

ruleTester(rule, {
  valid: [
    { name: 'one region', topology: twoRegions().stacked(3, { in: ['north-a'] }) },
    {
      name: 'a round-trip time between zones of the regions',
      topology: twoRegions()
        .stacked(3)
        .with((design) =>
          design.network.roundTripTimes.push({ from: 'south-a', to: 'north-a', milliseconds: 9 }),
        ),
    },
  ],
  invalid: [
    {
      name: 'masters in two regions without a round-trip time',
      topology: twoRegions().stacked(3),
      diagnostics: [
        { messageId: 'unknown', severity: 'warning', targets: ['network', 'north', 'south'] },
      ],
      fix: 'none',
    },
  ],
});
