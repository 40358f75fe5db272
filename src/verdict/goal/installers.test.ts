import { expect, it } from 'vitest';
import { answerTo } from './answer.ts';
import { usualGoal } from './goal.ts';

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'finds only designs that %s can build',
  (installer) => {
    const { choices } = answerTo({ ...usualGoal, installer, nodes: 500 });
    expect(new Set(choices.map(({ design }) => design.cluster.installer))).toEqual(
      new Set([installer]),
    );
    expect(
      choices.flatMap(({ problems }) => problems).filter(({ severity }) => severity === 'error'),
    ).toEqual([]);
  },
);
