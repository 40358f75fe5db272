import { expect, it } from 'vitest';
import { installationTraits } from '../../../src/bundle/runbook/installation-traits.ts';
import { playedClusters } from '../../../src/design/model/releases/tried.ts';
import { readWholeDesign } from './whole.ts';

it.each(playedClusters)('claims only parts that $design has', ({ design, traits }) => {
  const { index, site } = readWholeDesign(design);
  expect(installationTraits(index, site)).toEqual(expect.arrayContaining([...traits]));
});
