import { describe, expect, it } from 'vitest';
import { oracleTopology } from '../../../testing/verdict/oracle-models.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { emptyTopology, type Topology } from '../../../design/model/topology.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { analyseExactly, type AnalysisOptions } from './analyse.ts';
import { availabilityOf } from './availability.ts';

function analysis(document: Topology, options: AnalysisOptions = {}) {
  return runToEnd(analyseExactly(indexTopology(document), options));
}

/** Runs the analysis to its end, and expects that it reports a rising share of its work. */
function analysisWithProgress(document: Topology, options: AnalysisOptions = {}) {
  const job = analyseExactly(indexTopology(document), options);
  const shares: number[] = [];
  let step = job.next();
  for (; step.done !== true; step = job.next()) shares.push(step.value);
  expect(shares.length).toBeGreaterThan(4);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect(shares.every((share) => share >= 0 && share <= 1)).toBe(true);
  return step.value;
}

const soundDesign = (): Topology => topology().zones(3).stacked(3).loadBalancers(2).vip('').build();

describe('analyse', () => {
  it('sorts by importance and marks values set on an element', () => {
    const document = soundDesign();
    document.failureDomains[0]!.availability = 0.9;
    const { events, importance } = analysis(document);
    expect(importance?.[0]?.id).toBe('zone-a');
    expect(events.find(({ id }) => id === 'zone-a')).toEqual({
      id: 'zone-a',
      kind: 'zone',
      unavailability: 0.1,
      overridden: true,
    });
  });

  it('uses the assumptions of the design', () => {
    const document = soundDesign();
    const before = availabilityOf(indexTopology(document))!.unavailability;
    document.assumptions.availability.host = 1;
    document.assumptions.availability['etcd-space'] = 0.99;
    const [writable, readable, controllers] = analysis(document).availability;
    expect(readable!.unavailability).toBeLessThan(before);
    expect(writable!.unavailability).toBeGreaterThan(0.01);
    expect(controllers!.unavailability).toBeGreaterThan(0.01);
  });

  it('handles designs that are empty, incomplete or down without a failure', () => {
    const empty = analysis(emptyTopology('empty'));
    expect(empty).toMatchObject({ available: false, events: [], importance: [], groups: [] });
    expect(empty.availability.map((each) => each?.unavailability)).toEqual([1, 1, 1]);
    expect(empty.cutSets).toEqual({ countByOrder: [], completeUpTo: null });

    const noEtcd = analysis(topology().controlPlanes(3).loadBalancers(2).vip('').build());
    expect(noEtcd.available).toBe(false);
    expect(noEtcd.availability[0]?.unavailability).toBe(1);

    const direct = analysis(topology().stacked(1).build());
    expect(direct.available).toBe(true);
    expect(direct.cutSets.countByOrder).toEqual([3n]);
  });

  it('handles circular domains', () => {
    const document = soundDesign();
    document.failureDomains[0]!.parent = 'zone-b';
    document.failureDomains[1]!.parent = 'zone-a';
    const { availability, limits } = analysis(document);
    expect(limits).toEqual([]);
    expect(availability[0]?.unavailability).toBeGreaterThan(0);
  });

  it('reports its progress, and counts the first orders and says so where all would be too much', () => {
    const document = oracleTopology('medium-ext');
    const bounded = analysisWithProgress(document, { mostNodes: 60 });
    expect(bounded.limits).toContain('bdd-budget');
    expect(bounded.importance).toBeNull();
    const whole = analysisWithProgress(document);
    const { completeUpTo, countByOrder } = bounded.cutSets;
    expect(completeUpTo).toBeGreaterThanOrEqual(2);
    expect(countByOrder).toEqual(whole.cutSets.countByOrder.slice(0, completeUpTo!));
    expect(bounded.availability).toEqual([null, null, null]);
  });

  it('finishes a design with 1,000 elements with partial results', () => {
    const document = topology()
      .zones(5)
      .controlPlanes(250)
      .externalEtcd(249)
      .unlinked()
      .loadBalancers(1)
      .vip('')
      .build();
    document.links = document.components.flatMap(({ id, kind }) =>
      kind === 'control-plane'
        ? [
            {
              id: `lb1-${id}`,
              kind: 'forwards' as const,
              from: 'lb1',
              to: id,
              mode: 'active' as const,
            },
            { id: `${id}-etcd`, kind: 'stores-in' as const, from: id, to: 'etcd' },
          ]
        : [],
    );
    const { limits, cutSets } = analysis(document, { mostNodes: 10_000 });
    expect(limits).toEqual(['availability-budget', 'bdd-budget']);
    expect(cutSets.completeUpTo).toBeGreaterThanOrEqual(1);
  });

  it('finds all orders if a search can try everything', () => {
    const document = topology().stacked(2).loadBalancers(1).vip('').build();
    const { cutSets, limits } = analysis(document, { mostNodes: 4 });
    expect(limits).toContain('bdd-budget');
    expect(cutSets).toEqual(analysis(document).cutSets);
    expect(cutSets.completeUpTo).toBeNull();
  });
});
