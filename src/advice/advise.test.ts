import { expect, it } from 'vitest';
import { applyCommand } from '../design/commands/apply.ts';
import { renderMessage } from '../design/model/message.ts';
import { topology } from '../testing/topology-builder.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById, templates } from '../design/model/templates/registry.ts';
import type { Demand } from '../design/model/requirements/survival-goal.ts';
import { runToEnd } from '../design/model/utils/run-to-end.ts';
import { toleranceGapScore } from '../verdict/analysis/tolerance-gap-score.ts';
import { advise, bestRepair } from './advise.ts';
import { designAfter } from './next-changes.ts';
import { lacksMastersOrEtcd } from '../design/graph/sketch.ts';
import { withLikelyAnswers } from '../verdict/statement/likely-answers.ts';
import { judge } from '../verdict/judge/judge.ts';

const repairOfTemplate = (id: string) => {
  const index = indexTopology(templateById(id)!.build());
  return { index, remedy: bestRepair(index) };
};

it.each(['bad-two-zones-2-1', 'bad-load-balancers-one-zone'])('repairs %s', (id) => {
  const { index, remedy } = repairOfTemplate(id);
  const { label, commands } = remedy!;
  const result = applyCommand(index.topology, { type: 'batch', label, commands });
  if (!result.ok) throw new Error('refused');
  const repaired = indexTopology(result.topology);
  expect(judge(repaired).state).toBe('survives');
});

it('does not repeat its only move as a cost', () => {
  const { label, cost } = repairOfTemplate('bad-load-balancers-one-zone').remedy!;
  expect(renderMessage(label, 'en')).toMatch(/^Move \S+ to \S+$/);
  expect(cost.map((each) => renderMessage(each, 'en')).join()).not.toContain('Moves');
});

it('offers nothing for a design that holds', () => {
  expect(repairOfTemplate('stacked-3-zones').remedy).toBeUndefined();
});

it('names each change of a button that makes several', () => {
  const index = indexTopology(
    topology()
      .stacked(1)
      .cluster({ endpoint: '' })
      .with(({ hosts }) => void (hosts[0]!.addresses = []))
      .build(),
  );
  const { moves } = bestRepair(index)!;
  expect(moves.map((each) => renderMessage(each, 'en'))).toEqual([
    'Expand to 3 masters',
    'Use a VIP on the masters',
  ]);
});

it('adds no hosts to outweigh a duplicate address', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ hosts }) => void (hosts[1]!.addresses = hosts[0]!.addresses));
  const index = indexTopology(design.build());
  expect(judge(index).state).not.toBe('survives');
  expect(bestRepair(index)).toBeUndefined();
});

it('offers the fix of the cause in a design with more than 500 elements', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .workers(250)
    .with(({ hosts }) =>
      hosts.slice(5).forEach((host, at) => void (host.addresses = [`10.0.1.${at + 1}`])),
    )
    .cluster({ podSubnets: ['10.0.0.0/16'] });
  const index = indexTopology(design.build());
  expect(index.elements.size).toBeGreaterThan(500);
  const { label } = bestRepair(index)!;
  expect(renderMessage(label, 'en')).toBe('Use 10.244.0.0/16 instead');
});

const anyZone: Demand = { kind: 'zone', survive: { hosts: 1, zones: 1, hostToo: false } };

it.each(
  templates.flatMap(({ id, build }) => (lacksMastersOrEtcd(indexTopology(build())) ? [] : id)),
)('makes %s survive a zone on demand', (id) => {
  const { index } = repairOfTemplate(id);
  const [repair = { commands: [] }] = runToEnd(advise(index, anyZone));
  expect(toleranceGapScore(anyZone, withLikelyAnswers(designAfter(index, repair)))).toBe(0);
});

it('has no repair for a demand that three zones cannot meet', () => {
  const demand = { ...anyZone, survive: { ...anyZone.survive, zones: 2 } };
  expect(runToEnd(advise(repairOfTemplate('stacked-3-zones').index, demand))).toEqual([]);
});

it('offers to make workers masters as the second choice, also with the proxies of k3s', () => {
  const design = topology()
    .cluster({ installer: 'k3s', endpoint: '' })
    .stacked(1)
    .workers(2)
    .with(({ endpoints, links }) => {
      endpoints.push({ id: 'api', kind: 'direct', name: 'api' });
      links.push({ id: 'to', kind: 'forwards', from: 'api', to: 'm1', mode: 'active' });
    });
  const repairs = runToEnd(advise(indexTopology(design.build()))).slice(0, 2);
  expect(repairs.map(({ moves }) => moves.map((each) => renderMessage(each, 'en')))).toEqual([
    ['Expand to 3 masters', 'Use a VIP on the masters'],
    ['Make worker-1 and worker-2 masters', 'Use a VIP on the masters'],
  ]);
});

it('proposes addresses from the subnet of each routed rack', () => {
  const design = topology()
    .domain('rack', 'a')
    .domain('rack', 'b')
    .domain('rack', 'c')
    .stacked(3, { in: ['a', 'b', 'c'] })
    .with(({ hosts, network }) => {
      hosts.forEach((host, at) => void (host.addresses = [`10.5.${at}.11`]));
      network.hostSubnets = hosts.map((_, at) => ({ cidr: `10.5.${at}.0/24`, stretched: false }));
    });
  const index = indexTopology(design.build());
  const added = designAfter(index, bestRepair(index)!).topology.hosts.slice(3);
  expect(added.flatMap(({ addresses }) => addresses)).toEqual(['10.5.0.12', '10.5.1.12']);
});

it('does not name a zone that the design lacks', () => {
  const { label } = repairOfTemplate('bad-two-zones-2-1').remedy!;
  expect(renderMessage(label, 'en')).toMatch(/^Move master-\d to a new zone$/);
});

it('begins the label with the step that cures the loss in the verdict', () => {
  const index = indexTopology(
    topology().zones(2).stacked(3).loadBalancers(1).vip('10.0.0.100').build(),
  );
  const { label, moves } = bestRepair(index)!;
  expect(renderMessage(judge(index).sentence, 'en')).toMatch(/^Fails if lb-1 /);
  expect(renderMessage(moves[0]!, 'en')).toMatch(/^Move master/);
  expect(renderMessage(label, 'en')).toMatch(/^[^,]*load balancer/);
});
