import { expect, it } from 'vitest';
import { hostsAsLines, parseHostRows } from '../../testing/edits/pasted-rows.ts';
import { topology } from '../../testing/topology-builder.ts';
import { planHostReplacement } from './replace-hosts.ts';

it('keeps a host whose row has a wrong cell, and removes the host without a row', () => {
  const design = topology().stacked(3).build();
  const rows = parseHostRows(
    design,
    'name,role,address\nmaster-1,master,10.1.0.1\nmaster-2,master,10.1.0.999',
  );
  expect(rows.map(({ problems }) => problems.length)).toEqual([0, 1]);
  expect(hostsAsLines(planHostReplacement(design, rows).after)).toEqual([
    'master-1 10.1.0.1 control-plane etcd',
    expect.stringMatching(/^master-2 .*control-plane etcd$/),
  ]);
});
