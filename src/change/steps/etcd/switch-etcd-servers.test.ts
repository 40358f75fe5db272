import { expect, it } from 'vitest';
import { externalDesign, planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

const three = 'https://10.0.0.31:2379,https://10.0.0.32:2379,https://10.0.0.33:2379';

it('switches one master at a time from its local member, with a rollback', () => {
  const [step] = planWithTexts(stackedDesign(3), externalDesign(3)).steps('switch-etcd');
  expect(step?.run).toContain('./on master-1,master-2,master-3 ');
  expect(step?.run).toContain(`--etcd-servers=${three}#`);
  expect(step?.undo).toContain('--etcd-servers=https://127.0.0.1:2379#');
});

it('updates every master with the remaining members before others leave', () => {
  const { titles, steps } = planWithTexts(externalDesign(5), externalDesign(3));
  expect(titles.slice(1, 3)).toEqual([
    'Update the list of etcd members on every master',
    'Remove etcd member etcd-4',
  ]);
  expect(steps('switch-etcd')[0]?.run).toContain(`--etcd-servers=${three}#`);
  expect(planWithTexts(externalDesign(3), externalDesign(5)).titles.at(-1)).toBe(
    'Update the list of etcd members on every master',
  );
});
