import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { twoRoomsWith } from '../../testing/designs/remote-dependencies.ts';
import { topology } from '../../testing/topology-builder.ts';
import { inEnglish } from '../../testing/verdict/tell-scenario.ts';
import { explainDowntime } from '../analysis/exact/describe-causes.ts';
import { describeDowntimeCase, verdictWithDowntime } from './verdict-text.ts';

const arrays = { san: [undefined, 'master-1', 'master-2', 'master-3', 'master-4'] } as const;

it('gives the headline and the figures of the downtime the same answer about an array', () => {
  const index = indexTopology(twoRoomsWith({ arrays }));
  expect(inEnglish(explainDowntime(index)!.sentence)).toMatch(/^No single failure/);
  expect(inEnglish(describeDowntimeCase(index)!)).toBe(
    'These figures apply if the storage “san” can survive the loss of a zone.',
  );
});

it('names no condition for the downtime of a design without open questions', () => {
  expect(describeDowntimeCase(indexTopology(twoRoomsWith({})))).toBeUndefined();
});

it('repeats the condition of the downtime after the verdict of the other answer', () => {
  const design = topology().stacked(3).loadBalancers(1).vip('10.0.0.100').build();
  const checks = { ...design.checks, unknown: [{ fact: 'load-balancers' as const }] };
  expect(inEnglish(verdictWithDowntime(indexTopology({ ...design, checks })))).toMatch(
    /Otherwise: .* a year.*, if there is a second load balancer\.$/,
  );
});
