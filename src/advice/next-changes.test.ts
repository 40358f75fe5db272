import { describe, expect, it } from 'vitest';
import { topology } from '../testing/topology-builder.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import { templateById, templates } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { recommendedChanges, type NextChange } from './next-changes.ts';

function recommendationsFor(design: Topology): readonly NextChange[] {
  const steps = recommendedChanges(indexTopology(design));
  let step = steps.next();
  for (let last = 0; !step.done; step = steps.next()) {
    expect(step.value).toBeGreaterThanOrEqual(last);
    expect(step.value).toBeLessThanOrEqual(1);
    last = step.value;
  }
  return step.value;
}

const labels = (changes: readonly NextChange[]): string[] =>
  changes.map(({ label }) => renderMessage(label, 'en'));

describe('suggested changes', () => {
  it('move a load balancer out of the zone that holds both, without a new host', () => {
    const design = topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(2, { in: ['zone-a'] })
      .vip('');
    const changes = recommendationsFor(design.build());
    const [move] = changes;
    expect(renderMessage(move!.label, 'en')).toBe('Move lb-2 to zone-b');
    expect(move).toMatchObject({ hosts: 0, tolerates: { zone: 1, rack: null } });
    expect(move!.cost.map((each) => renderMessage(each, 'en'))).not.toContain('Moves lb-2');
    // The move lowers the downtime from 265 to 2.9 minutes a year.
    expect(move!.minutesSaved).toBeGreaterThan(255);
    expect(labels(changes).filter((label) => label.startsWith('Move lb'))).toHaveLength(1);
  });

  it('move one voter from two zones into a third', () => {
    const design = topology().zones(2).stacked(3).loadBalancers(2).vip('').build();
    expect(labels(recommendationsFor(design))[0]).toBe('Move master-3 to a new zone');
  });

  it('add a voter if their number is even', () => {
    const design = topology().zones(2).stacked(4).loadBalancers(2).vip('').build();
    expect(labels(recommendationsFor(design))).toEqual(['Expand to 5 masters, with 1 new zone']);
  });

  it('repair a design that is down even without a failure', () => {
    const design = topology()
      .stacked(3)
      .loadBalancers(2)
      .vip('')
      .with((document) => {
        document.links = [];
      });
    const changes = recommendationsFor(design.build());
    expect(changes[0]).toMatchObject({ hosts: 0, verdict: { state: 'survives' } });
  });

  it('never buy hosts for a few minutes, or because of a refund threshold', () => {
    const bought = templates.flatMap(({ id, build }) =>
      recommendationsFor(build())
        .filter(({ hosts }) => hosts > 0)
        .map(({ minutesSaved }) => ({ id, minutesSaved })),
    );
    expect(bought.filter(({ minutesSaved }) => minutesSaved < 10)).toEqual([]);
    expect(bought.filter(({ id }) => templateById(id)?.good === true)).toEqual([]);
  });

  it('are empty for an empty design', () => {
    expect(recommendationsFor(topology().build())).toEqual([]);
  });

  it('follow the goal of the design instead of its profile', () => {
    const strict = templateById('cloud-3-zones')!.build();
    strict.checks.goal = { hosts: 2, zones: 1 };
    expect(recommendationsFor(strict)[0]).toMatchObject({
      id: 'goal',
      tolerates: { host: 2, zone: 1 },
    });
  });
});
