import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { topology } from '../testing/topology-builder.ts';
import { answerFirstQuestion } from '../testing/verdict/open-verdict.ts';
import { assumedNetworkNotes } from './host-networks.ts';

const countNotes = (design: Topology): number => assumedNetworkNotes(indexTopology(design)).length;

it('assumes that a VIP can move between zones only until the user answers', () => {
  const open = topology()
    .zones(3)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ network }) => (network.hostSubnets = []))
    .build();
  expect(countNotes(open)).toBe(1);
  expect(countNotes(answerFirstQuestion(open, 'Same VLAN').after)).toBe(0);
  expect(countNotes(answerFirstQuestion(open, 'Routed (layer 3)').after)).toBe(0);
});

it('asks nothing about the VLAN that a template specifies', () => {
  expect(countNotes(templateById('stacked-3-zones')!.build())).toBe(0);
});
