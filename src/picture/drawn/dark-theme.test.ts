import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import { topology } from '../../testing/topology-builder.ts';
import { drawPicture } from './draw-picture.ts';

const index = indexTopology(topology().zones(3).loadBalancers(2).stacked(3).workers(2).build());
const draw = (theme: 'light' | 'dark' | 'auto'): string =>
  svgMarkup(drawPicture(index, { language: 'en', theme }));
const both = draw('auto');
const rules = /<style>.*\n([^]*)\n\}<\/style>/.exec(both)![1]!.split('\n');

it('selects only classes that name their colour, which a light picture lacks', () => {
  for (const rule of rules) expect(rule).toMatch(/^\.dark-(fill|stroke)-(\w{6})\{\1:#\2\}$/);
  expect(draw('light')).not.toContain('dark-');
});

it('gives each element the colours of the dark picture', () => {
  const named = Array.from(both.matchAll(/[" ]dark-(\w+)-(\w{6})/g), ([, a, b]) => `${a}:#${b}`);
  const dark = draw('dark').matchAll(/ (fill|stroke)="(#\w{6})"/g);
  expect(named.toSorted()).toEqual(Array.from(dark, ([, a, b]) => `${a}:${b}`).toSorted());
  for (const each of named) expect(rules.join()).toContain(`{${each}}`);
});
