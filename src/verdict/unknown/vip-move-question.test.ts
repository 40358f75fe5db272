import { describe, expect, it } from 'vitest';
import { DesignDraft } from '../../design/commands/draft.ts';
import { switchLoadBalancing } from '../../design/commands/layers/front.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { Topology } from '../../design/model/topology.ts';
import { answerFirstQuestion, conditionalVerdictText } from '../../testing/verdict/open-verdict.ts';
import { switchFront } from '../../advice/switches/switch-front.ts';
import { checkDesign } from '../diagnostics/run.ts';
import { questionOf } from './questions.ts';
import { judge } from '../judge/judge.ts';

const cloudMasters = () => topology().cluster({ environment: 'other' }).stacked(3);

it.each([
  ['kube-vip', cloudMasters().kubeVip('10.0.0.100').build()],
  ['keepalived', cloudMasters().loadBalancers(2).vip('10.0.0.100').build()],
])('%s in another cloud is amber until the user answers', (_, design) => {
  const index = indexTopology(design);
  const { answers } = questionOf(index, judge(index).facts[0]!)!;
  const designs = [design, ...answers.map(({ commands }) => runCommands(design, ...commands))];
  expect(designs.map((each) => judge(indexTopology(each)).colour)).toEqual([
    'amber',
    'green',
    'red',
  ]);
});

it('asks nothing about the provider’s load balancer', () => {
  expect(judge(indexTopology(cloudMasters().cloudLoadBalancer('other').build())).facts).toEqual([]);
});

it('asks in which zones the load balancer of another cloud runs', () => {
  const index = indexTopology(
    topology().cluster({ environment: 'other' }).zones(3).stacked(3).build(),
  );
  const draft = new DesignDraft(index);
  switchLoadBalancing(draft, 'cloud');
  const { answers } = questionOf(draft.index, judge(draft.index).facts[0]!)!;
  const designs = answers.map(({ commands }) => runCommands(draft.index.topology, ...commands));
  expect(designs.map((each) => judge(indexTopology(each)).colour)).toEqual([
    'green',
    'red',
    'red',
    'red',
  ]);
  expect(judge(indexTopology(designs[1]!)).ids).toEqual(['zone-a']);
  expect(designs[1]!.endpoints).toEqual([
    { ...draft.index.topology.endpoints[0], zones: ['zone-a'] },
  ]);
});

describe('a VIP across zones', () => {
  const across = () => topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');
  const colourOf = (design: Topology) => judge(indexTopology(design)).colour;
  const withAddress = (design: Topology, id: string, address: string) =>
    runCommands(design, {
      type: 'update-element',
      collection: 'hosts',
      id,
      patch: { addresses: [address] },
    });
  const inSubnet = across().with(({ network }) =>
    network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: false }),
  );

  it.each([
    ['without subnets', across().build()],
    ['in the same subnet', inSubnet.build()],
    ['in another cloud', across().cluster({ environment: 'other' }).build()],
  ])('has one question %s, which addresses do not bring back', (_, design) => {
    expect(judge(indexTopology(design)).facts).toHaveLength(1);
    const isCloud = design.cluster.environment === 'other';
    const yes = answerFirstQuestion(design, isCloud ? 'Yes, via ARP' : 'Same VLAN').after;
    const no = answerFirstQuestion(design, isCloud ? 'No, it can’t' : 'Routed (layer 3)').after;
    expect([design, yes, no].map(colourOf)).toEqual(['amber', 'green', 'red']);
    for (const answered of [yes, no])
      expect(judge(indexTopology(withAddress(answered, 'host-lb2', '10.0.0.77'))).facts).toEqual(
        [],
      );
    // Only a stated subnet decides about an address in another /24. Otherwise that is a new question.
    const [stray, routed] = [yes, no].map((each) => withAddress(each, 'host-lb2', '10.0.7.5'));
    expect(colourOf(stray!)).toBe(design.network.hostSubnets.length > 0 ? 'red' : 'amber');
    expect(conditionalVerdictText(stray!) ?? '').not.toContain('ARP');
    expect(judge(indexTopology(routed!)).facts).toEqual([]);
  });

  it('is asked about again if it reaches a further zone', () => {
    const { after } = answerFirstQuestion(across().build(), 'Same VLAN');
    const moved = runCommands(after, {
      type: 'move-host',
      host: 'host-lb2',
      failureDomain: 'zone-c',
    });
    expect(colourOf(moved)).toBe('amber');
  });

  it('is asked about although a third holder makes the doubt about a subnet harmless', () => {
    const design = topology().zones(3).stacked(3).loadBalancers(3).vip('10.0.0.100').build();
    expect(colourOf(withAddress(design, 'host-lb3', '10.0.7.5'))).toBe('amber');
  });

  it.each([
    ['a stretched subnet', across().oneSegment()],
    [
      'the answer about the provider',
      across().cluster({ environment: 'other', movableAddress: true }),
    ],
    [
      'a waiver',
      across().with(({ checks }) => {
        checks.waivers = [{ rule: 'lb/vip-l2-stretch', severity: 'off', reason: 'one VLAN' }];
      }),
    ],
  ])('counts %s as the answer', (_, builder) => {
    const design = builder.build();
    const { diagnostics, conditional } = checkDesign(indexTopology(design));
    expect(colourOf(design)).toBe('green');
    expect([...diagnostics, ...conditional].map(({ rule }) => rule)).not.toContain(
      'lb/vip-l2-stretch',
    );
  });
});

describe('the answer “Same VLAN”', () => {
  const unanswered = topology()
    .zones(3)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ network }) => (network.hostSubnets = []))
    .build();
  const switched = (design: Topology, front: 'external' | 'pair'): Topology => {
    const draft = new DesignDraft(indexTopology(design));
    switchFront(draft, front);
    return draft.index.topology;
  };
  const openFactsOf = (design: Topology) =>
    judge(indexTopology(design)).facts.map(({ fact }) => fact);
  const afterAnswer = (design: Topology, key: string): Topology => {
    const index = indexTopology(design);
    const { answers } = questionOf(index, judge(index).facts[0]!)!;
    return runCommands(design, ...answers.find((each) => each.key === key)!.commands);
  };

  it('survives a switch to an appliance and back', () => {
    const appliance = switched(afterAnswer(unanswered, 'yes'), 'external');
    expect([unanswered, appliance, switched(appliance, 'pair')].map(openFactsOf)).toEqual([
      ['subnet'],
      [],
      [],
    ]);
  });

  it('follows from the same answer for an appliance', () => {
    const appliance = afterAnswer(switched(unanswered, 'external'), 'subnet');
    expect(openFactsOf(switched(appliance, 'pair'))).toEqual([]);
  });

  it('does not count for an appliance outside the networks of the hosts', () => {
    const appliance = switched(afterAnswer(unanswered, 'yes'), 'external');
    const endpoints = appliance.endpoints.map((each) => ({ ...each, address: '172.16.0.10' }));
    expect(openFactsOf({ ...appliance, endpoints })).toEqual(['site-failover']);
  });
});
