import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { countCases } from '../../testing/generators/count-cases.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { PlanItem } from '../change-plan.ts';
import { planChange } from '../make-plan.ts';

const designs = (versions: readonly string[], etcdVersions: readonly string[]) =>
  fc
    .record({
      masters: fc.constantFrom(1, 3, 5),
      workers: fc.nat(2),
      isStacked: fc.boolean(),
      kubernetesVersion: fc.constantFrom(...versions),
      etcd: fc.constantFrom(...etcdVersions),
    })
    .map(({ masters, workers, isStacked, kubernetesVersion, etcd }) => {
      const bare = topology().cluster({ kubernetesVersion });
      const nodes = isStacked ? bare.stacked(masters) : bare.controlPlanes(masters).externalEtcd(3);
      const design = nodes.workers(workers).loadBalancers(2).vip('10.0.0.100').build();
      if (!isStacked) for (const each of design.etcdClusters) each.version = etcd;
      return withAddressesByName(design);
    });

const blocksOf = (items: readonly PlanItem[]): string[] =>
  items.flatMap((item) => ('commands' in item ? item.commands.join('\n') : []));

const irreversible = [/kubeadm upgrade apply/, /etcd-install\.sh &&/, /member remove/];

it('saves a snapshot in the block of each point of no return, and no script restores it', async () => {
  const reached = irreversible.map(() => countCases(3));
  const typed = countCases(3);
  await fc.assert(
    fc.property(
      designs(['1.33.4', '1.35.2'], ['3.5.32', '3.6.11']),
      designs(['1.35.3', '1.36.2'], ['3.6.14']),
      (from, to) => {
        const plan = planChange(from, to);
        for (const { run, undo } of plan.steps.filter(({ noReturn }) => noReturn)) {
          const block = blocksOf(run).find((each) => irreversible.some((one) => one.test(each)));
          const kind = irreversible.findIndex((one) => one.test(block ?? ''));
          reached[kind]?.(from);
          const [before = ''] = block?.split(irreversible[kind] ?? '') ?? [];
          const [, name] = /snapshot=(private\/before-\S+-)\$.*\nsave_as /s.exec(before) ?? [];
          expect(blocksOf(undo).join()).toContain(`grep "^${name}"`);
          if (blocksOf(undo).join().includes('etcd-restore.sh')) typed(from);
          expect(blocksOf(undo.filter(({ isTyped }) => !isTyped))).toEqual([]);
        }
      },
    ),
    { numRuns: 30 },
  );
});
