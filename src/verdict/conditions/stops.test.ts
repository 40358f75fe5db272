import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { ruleById } from '../diagnostics/registry.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import {
  conditions,
  isCondition,
  isDisabledByFault,
  configFaultsOf,
  withoutConfigFaults,
} from './stops.ts';

const inHttpMode = () => {
  const design = topology().stacked(3).loadBalancers(1, { mode: 'http' }).build();
  return {
    design,
    proxy: `${design.components.find(({ kind }) => kind === 'load-balancer')!.id}:proxy`,
  };
};

it('names what never works, and the rule that reports it', () => {
  const { design, proxy } = inHttpMode();
  const index = indexTopology(design);
  expect(configFaultsOf(index)).toEqual([
    { rule: 'lb/l7-mode', about: proxy.split(':')[0], ids: [proxy] },
  ]);
  expect(isDisabledByFault(index, proxy)).toBe(true);
  expect(isDisabledByFault(withoutConfigFaults(index), proxy)).toBe(false);
});

it('names nothing for a waived problem', () => {
  const { design } = inHttpMode();
  design.checks.waivers = [{ rule: 'lb/l7-mode', severity: 'off', reason: 'Replaced this week' }];
  expect(configFaultsOf(indexTopology(design))).toEqual([]);
});

it('can leave out what nobody knows', () => {
  const design = topology().stacked(3).loadBalancers(2, { mode: 'http' }).vip('10.0.1.9').build();
  const index = indexTopology(design);
  const assumed = configFaultsOf(index).filter(({ assumes }) => assumes !== undefined);
  expect(assumed).toMatchObject([{ about: 'vip', assumes: { fact: 'subnet', element: 'vip' } }]);
  const known = withoutConfigFaults(index, ({ assumes }) => assumes !== undefined);
  expect(configFaultsOf(known).map(({ rule }) => rule)).toEqual(['lb/l7-mode', 'lb/l7-mode']);
  expect(configFaultsOf(index)).toHaveLength(3);
});

it('has a rule for every condition', () => {
  expect([...conditions.keys()].filter((id) => !ruleById.has(id))).toEqual([]);
});

it('runs every condition of this folder, each under its own ID', () => {
  const files = import.meta.glob<Record<string, unknown>>(['./*.ts', '!./*.test.ts'], {
    eager: true,
  });
  const exported = Object.values(files).flatMap((file) => Object.values(file).filter(isCondition));
  expect([...conditions.keys()]).toEqual(exported.map(({ id }) => id).toSorted());
});
