import { expect, it } from 'vitest';
import { runHere, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('starts from “empty”, which new --list has', async () => {
  const { out } = await runHere('edit a.topology.yaml --start empty --put "m1 master+etcd"');
  expect(out).toContain('Fails if m1 is lost');
});
