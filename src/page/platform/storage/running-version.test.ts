import { expect, it } from 'vitest';
import { stackedDesign } from '../../../testing/plans/planned.ts';
import { newVersion } from './new-version.ts';
import { likelyRunningVersion, pastedVersion, rivalVersions } from './running-version.ts';

const open = stackedDesign(5);
const words = { name: '', note: '' };
const versions = {
  pasted: pastedVersion('d', stackedDesign(1), 'en'),
  saved: newVersion('d', stackedDesign(2), { ...words, origin: 'user' }),
  justSaved: newVersion('d', open, { ...words, origin: 'user' }),
  savedAsPasted: newVersion('d', stackedDesign(1), { ...words, origin: 'user' }),
  exported: newVersion('d', stackedDesign(3), { ...words, origin: 'export' }),
  justExported: newVersion('d', open, { ...words, origin: 'export' }),
};

it.each([
  [['saved', 'pasted'], 'pasted'],
  [['pasted', 'exported'], 'pasted'],
  [['justExported', 'pasted'], 'pasted'],
  [['exported', 'pasted'], 'exported'],
  [['saved', 'justExported', 'exported'], 'justExported'],
] as const)('of %j, the version that runs is %s', (names, expected) => {
  const newestFirst = names.map((name) => versions[name]);
  expect(likelyRunningVersion(newestFirst, open)).toBe(versions[expected]);
});

it.each([
  [['saved', 'pasted'], ['saved']],
  [['justExported', 'saved', 'exported', 'pasted'], ['saved']],
  [['exported', 'saved', 'pasted'], []],
  [['justSaved', 'savedAsPasted', 'pasted'], []],
] as const)('of %j, a plan also asks about %j', (names, expected) => {
  const newestFirst = names.map((name) => versions[name]);
  expect(rivalVersions(newestFirst, likelyRunningVersion(newestFirst, open)!, open)).toEqual(
    expected.map((name) => versions[name]),
  );
});
