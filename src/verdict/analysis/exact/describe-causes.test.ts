import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { explainDowntime } from './describe-causes.ts';

function downtimeTexts(design: Topology) {
  const { sentence, causes, otherMinutes } = explainDowntime(indexTopology(design))!;
  return {
    sentence: renderMessage(sentence, 'en'),
    otherMinutes,
    rows: causes.map(({ kind: { name, effect }, combinations, minutes }) => [
      renderMessage(name, 'en'),
      renderMessage(effect, 'en'),
      combinations.length,
      Math.round(minutes * 60),
    ]),
  };
}

const threeZones = (): Topology => templateById('stacked-3-zones')!.build();

it('has one row for each cause, in which a host stands for its programs', () => {
  expect(downtimeTexts(threeZones())).toEqual({
    sentence: 'No single failure takes the API down. Two simultaneous failures can.',
    otherMinutes: 0,
    rows: [
      ['a zone and a master elsewhere', 'etcd loses quorum', 6, 66],
      ['two masters', 'etcd loses quorum', 3, 46],
      ['two zones', 'etcd loses quorum', 3, 24],
      ['a zone and the other load balancer', 'No load balancers are left', 2, 22],
      ['both load balancers', 'No load balancers are left', 1, 15],
    ],
  });
});

it('begins with a single failure that stops the API', () => {
  const { sentence, rows } = downtimeTexts(topology().stacked(1).build());
  expect(sentence).toBe('A single failure can take the API down.');
  expect(rows[0]?.[0]).toBe('the only master');
});

it('says so even if that element is assumed never to fail', () => {
  const design = topology().zones(2).stacked(3).kubeVip('10.0.0.100').build();
  design.assumptions.availability.zone = 1;
  expect(downtimeTexts(design).sentence).toBe('A single failure can take the API down.');
});

it.each([
  [['zone-a', 'zone-b'], /^No single host or zone failure takes the API/],
  [['zone-a'], /^A single failure can take the API/],
])('agrees with the verdict about devices in %j', (zones, sentence) => {
  const design = topology().zones(3).stacked(3).externalLoadBalancer(zones).build();
  expect(downtimeTexts(design).sentence).toMatch(sentence);
});
