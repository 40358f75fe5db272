import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';

test('one chip fails the hypervisor whose loss is worst', async ({ unopened: designer }) => {
  const design = topology('virtual')
    .domain('hypervisor', 'esx-1')
    .domain('hypervisor', 'esx-2')
    .stacked(3, { in: ['esx-1', 'esx-2', 'esx-2'] })
    .kubeVip('10.0.0.100')
    .build();
  await designer.startWith(design);
  await designer.simulation.begin();
  await designer.simulation.ask('One hypervisor');
  await expect(designer.simulation.sentence).toHaveText('esx-2 is lost.');
  await expect(designer.simulation.headline).toHaveText('The API goes down');
});
