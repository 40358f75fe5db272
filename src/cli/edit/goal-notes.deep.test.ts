import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const sound = () => topology().oneSegment().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');
const unplaced = sound().with(({ hosts }) => void delete hosts[2]!.failureDomain);

it.each([
  ['reached', sound(), 'zone,host', /meets its goal/, 0],
  ['impossible', sound(), 'zone+host', /No repair meets the goal.*Add a zone with one host/, 1],
  ['open', unplaced, 'zone,host', /open question: .*master-3/, 1],
])('adds no host for a goal that is %s, and says so', async (name, builder, goal, note, exit) => {
  const design = builder.build();
  writeFileSync('in.json', JSON.stringify(design));
  const { status, out, err } = await runCli(
    `edit in.json --survive ${goal} --apply goal -o ${name}.json`,
  );
  expect((out + err).replaceAll(/\s+/g, ' ')).toMatch(note);
  expect(status).toBe(exit);
  expect(JSON.parse(readFileSync(`${name}.json`, 'utf8')).hosts).toHaveLength(design.hosts.length);
});

it.each(['', '--dry-run', '--format json'])(
  'exits with 1 for a missed goal, and says why: %s',
  async (option) => {
    writeFileSync('missed.json', JSON.stringify(sound().build()));
    const { status, out, err } = await runCli(
      `edit missed.json --survive zone+host --apply goal ${option}`,
    );
    expect(status).toBe(1);
    expect(out).toContain('No repair meets the goal');
    expect(err).toMatch(/^Exit code 1: the design does not meet its goal “.+”\.\n$/m);
    expect(out.includes('"goalMissed":true')).toBe(option === '--format json');
    expect(readFileSync('missed.json', 'utf8').includes('hostToo')).toBe(option !== '--dry-run');
  },
);

it('only saves a goal without --apply goal', async () => {
  writeFileSync('saved.json', JSON.stringify(sound().build()));
  expect((await runCli('edit saved.json --survive zone+host')).status).toBe(0);
});

it('judges the design after the last change', async () => {
  writeFileSync('later.json', JSON.stringify(sound().build()));
  const line = 'edit later.json --survive 2hosts --apply goal --dry-run';
  expect((await runCli(line)).status).toBe(0);
  const { status, out } = await runCli(`${line} --apply front:direct`);
  expect([status, out]).toEqual([1, expect.stringContaining('does not meet its goal')]);
});
