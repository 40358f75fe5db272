import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const sound = () => topology().oneSegment().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');
const unplaced = sound().with(({ hosts }) => void delete hosts[2]!.failureDomain);

it.each([
  ['reached', sound(), 'zone,host', /reaches its goal/],
  ['impossible', sound(), 'zone+host', /No repair reaches the goal.*Add a zone with one host/],
  ['open', unplaced, 'zone,host', /open question: .*master-3/],
])('adds no host for a goal that is %s, and says so', async (name, builder, goal, note) => {
  const design = builder.build();
  writeFileSync('in.json', JSON.stringify(design));
  const { status, out, err } = await runCli(
    `edit in.json --survive ${goal} --apply goal -o ${name}.json`,
  );
  expect((out + err).replaceAll(/\s+/g, ' ')).toMatch(note);
  expect(status).toBe(0);
  expect(JSON.parse(readFileSync(`${name}.json`, 'utf8')).hosts).toHaveLength(design.hosts.length);
});
