import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';

const rule = 'control-plane/stacked-partial';
const keep = 'Keep the etcd-only host';

/** Four stacked masters, and the member `etcd-5` alone on the host `witness`. */
const design = topology('shop')
  .stacked(5)
  .with((drawn) => {
    drawn.components = drawn.components.filter(({ id }) => id !== 'm5');
    drawn.hosts[4]!.name = 'witness';
  })
  .loadBalancers(2)
  .vip('10.0.0.100')
  .build();

test('a witness stays an etcd-only host, from its problem and from the verdict line', async ({
  unopened: designer,
}) => {
  const { problems, verdict } = designer;
  await designer.startWith(design);
  await designer.openPanel('problems');
  const problem = problems.of(rule);
  await expect(problem).toContainText('etcd member “witness”');
  await expect(problem.getByRole('button', { name: 'Add a master on its host' })).toBeVisible();
  await problem.getByRole('button', { name: keep }).click();
  await expect(problem).toHaveCount(0);
  const kept = await designer.topology();
  expect(kept.etcdClusters[0]?.placement).toBe('external');
  expect([kept.hosts, kept.components]).toEqual([design.hosts, design.components]);

  await designer.undoButton(new RegExp(keep)).click();
  await expect(problem).toBeVisible();
  await verdict.choose(keep);
  await expect(problem).toHaveCount(0);
  expect((await designer.topology()).etcdClusters).toEqual(kept.etcdClusters);
});
