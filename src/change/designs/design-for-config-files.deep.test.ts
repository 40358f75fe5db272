import { expect, it } from 'vitest';
import { buildBundle } from '../../bundle/bundle.ts';
import { externalDesign, planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';

it('has files only for external members, throughout a move to them', () => {
  const from = stackedDesign(2);
  const { plan, titles } = planWithTexts(from, externalDesign(3));
  expect(titles).toContain('Add the external etcd to the cluster’s settings');
  for (const { topology } of plan.files) {
    const services = buildBundle(topology, { language: 'en' }).files.flatMap(
      ({ path }) => /^hosts\/(.*)\/etc\/etcd\/etcd\.env$/.exec(path)?.[1] ?? [],
    );
    expect(services).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
  }
});
