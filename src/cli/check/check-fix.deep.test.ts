import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { topology } from '../../testing/topology-builder.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('keeps the goal of a design that is fixed under another --profile', async () => {
  const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.9').build();
  design.checks.goal = { hosts: 2, zones: 1, kind: 'zone' };
  writeFileSync('a.json', writeDocument(design));
  const { out } = await runCli('check a.json --fix --profile learning -o b.json');
  expect(out).toContain('Goal: none.');
  expect(JSON.parse(readFileSync('b.json', 'utf8')).checks).toMatchObject({
    profile: design.checks.profile,
    goal: design.checks.goal,
  });
});
