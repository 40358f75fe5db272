import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

it('drains it while its API server runs, stops that, removes its member, resets it', () => {
  const [step] = planWithTexts(stackedDesign(5), stackedDesign(3)).steps('remove-master');
  const order = [
    'drain',
    'delete node',
    'disable --now etcd-backup.timer',
    'mv /etc/kubernetes/manifests',
    'member remove',
    'reset',
  ];
  const found = order.map((word) => step?.run.indexOf(word) ?? -1);
  expect(found).not.toContain(-1);
  expect(found.toSorted((a, b) => a - b)).toEqual(found);
  expect(step?.run).toContain('grep -F "https://10.0.0.24:2380"');
});
