import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

const withWorkers = (count: number) =>
  buildBundle(topology().stacked(3).loadBalancers(2).vip('10.0.0.100').workers(count).build(), {
    language: 'en',
  });

it('changes no header but that of the README for a new worker', () => {
  const headerOf = (text = '') => /Made by Quorate.*/.exec(text)?.[0];
  const after = new Map(withWorkers(3).files.map(({ path, content }) => [path, content]));
  const changed = withWorkers(2).files.filter(
    ({ path, content }) => headerOf(content) !== headerOf(after.get(path)),
  );
  expect(changed.map(({ path }) => path)).toEqual(['README.md']);
});
