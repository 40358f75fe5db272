import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { runDiagnostics } from './run.ts';

const consequence = 'failure-domain/host-not-survived';

const errorsOf = (design: TopologyBuilder): string[] =>
  runDiagnostics(indexTopology(design.build())).flatMap(({ severity, rule }) =>
    severity === 'error' ? rule : [],
  );

const withoutHealthChecks = (): TopologyBuilder =>
  topology()
    .stacked(3)
    .loadBalancers(2, {
      healthCheck: 'tcp',
      faults: [{ kind: 'masters-unchecked', place: 'haproxy.cfg:9' }],
    })
    .vip('10.0.0.100');

const withWaiver = (rule: string): TopologyBuilder =>
  withoutHealthChecks().with(
    ({ checks }) => void checks.waivers.push({ rule, severity: 'off', reason: 'Known' }),
  );

it('makes a missing health check the error, instead of each master', () => {
  expect(errorsOf(withoutHealthChecks())).toEqual(['lb/imported-fault']);
  expect(errorsOf(withoutHealthChecks().profile('learning'))).toEqual([]);
});

it('reports too few hosts once', () => {
  expect(errorsOf(topology().stacked(3).loadBalancers(1).vip('10.0.0.100'))).toEqual([
    'lb/single-host',
  ]);
});

it('passes a design whose losses are waived, but not one whose warning is', () => {
  expect(errorsOf(withWaiver(consequence))).toEqual([]);
  expect(errorsOf(withWaiver('lb/imported-fault'))).toContain(consequence);
});
