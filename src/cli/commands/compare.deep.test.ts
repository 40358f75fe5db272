import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();
const [good, bad] = ['stacked-3-zones', 'bad-two-zones-2-1'];

it('exits with 1 only if the second of two designs is worse', async () => {
  expect((await runCli(`compare ${good} ${bad}`)).status).toBe(1);
  const three = await runCli(`compare ${good} ${bad} stacked`);
  expect(three.status).toBe(0);
  expect(three.out).toMatch(
    /One site is lost +API stays up +API goes down in the case of zone-a +API goes down if all/,
  );
});

it('refuses JSON for more than two designs', async () => {
  const { status, err } = await runCli(`compare ${good} ${bad} stacked --format json`);
  expect([status, err]).toEqual([2, expect.stringContaining('only two designs')]);
});

it('draws a slide, and replaces its own earlier one', async () => {
  expect((await runCli(`compare ${good} stacked -o slide.svg`)).status).toBe(0);
  expect(await runCli(`compare ${good} ${bad} -o slide.svg`)).toMatchObject({
    status: 0,
    err: 'Wrote slide.svg\n',
  });
  expect(readFileSync('slide.svg', 'utf8')).toContain('>zone-a is lost</text>');
});
