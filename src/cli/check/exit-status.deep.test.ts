import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { Severity } from '../../verdict/diagnostics/diagnostic.ts';
import { judgeProblems } from '../../verdict/judge/problems.ts';
import type { CheckedDesign } from './checked.ts';
import { exitStatusOf, levels, type Level } from './exit-status.ts';

/** A design that is green with three zones and red with two, and has only the given problem. */
function design(file: string, zones: number, severity?: Severity, isGap = false): CheckedDesign {
  const built = topology().zones(zones).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();
  built.with(({ cluster, hosts, etcdClusters }) => {
    cluster.endpoint = 'api.shop.example';
    for (const host of hosts) host.interface = 'eth0';
    for (const etcd of etcdClusters) etcd.backupTarget = 's3://backup/shop';
  });
  const problem = { rule: 'x/y', messageId: 'default', data: {}, fixable: false, isGap };
  const targets = [{ kind: 'host', id: 'a' }] as const;
  const diagnostics = severity === undefined ? [] : [{ ...problem, severity, targets }];
  const index = indexTopology(built.build());
  const checked = {
    index,
    diagnostics: isGap ? [] : diagnostics,
    gaps: isGap ? diagnostics : [],
    waived: [],
    conditional: [],
    unknown: [],
  };
  return { file, source: { path: file, text: '' }, checked };
}

const lastLine = (level: Level, ...designs: CheckedDesign[]): string =>
  renderMessage(exitStatusOf(designs, level).why, 'en');

it.each([
  ['nothing', design('a', 3), ''],
  ['a note', design('a', 3, 'info'), ''],
  ['a warning', design('a', 3, 'warning'), 'warning'],
  ['a recommended value to fill in', design('a', 3, 'warning', true), 'warning'],
  ['an error', design('a', 3, 'error'), 'red error warning unknown'],
  ['a required value to fill in', design('a', 3, 'error', true), 'error warning unknown'],
  ['a red verdict', design('a', 2), 'red error warning unknown'],
])('fails a design with %s at the right levels', (_, checked, failing) => {
  const failed = levels.filter((level) => exitStatusOf([checked], level).status === 1);
  expect(failed.join(' ')).toBe(failing);
});

it('gives one reason, in terms of the level', () => {
  expect(lastLine('red', design('a', 2, 'error'))).toBe(
    'Check failed because of a red verdict: 1 error, 0 warnings, 0 notes.',
  );
  expect(lastLine('red', design('a', 3, 'error', true))).toBe(
    'Check passed: 0 errors, 0 warnings, 0 notes.',
  );
  expect(lastLine('error', design('a', 3, 'error', true))).toBe(
    'Check failed because --fail-on error does not allow missing required values: 0 errors, 0 warnings, 0 notes.',
  );
  expect(lastLine('red', design('a', 2, 'error'), design('b', 3), design('c', 3, 'error'))).toBe(
    'Check failed because of a red verdict in a; errors in c: 2 errors, 0 warnings, 0 notes.',
  );
});

it.each([
  ['nothing', topology()],
  ['only load balancers', topology().loadBalancers(2).vip('10.0.0.100')],
  ['masters without load balancing', topology().stacked(3)],
])('fails a design that has %s as unfinished', (_, builder) => {
  const index = indexTopology(builder.build());
  const checked = { index, ...judgeProblems(index) };
  expect(lastLine('red', { ...design('a', 3), checked })).toMatch(
    /^Check failed because of a design that has no masters, no etcd or no load balancing: /,
  );
});
