import { expect, it } from 'vitest';
import type { FrontKind } from '../design/commands/layers/front.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { topology, type TopologyBuilder } from '../testing/topology-builder.ts';
import { loadBalancingChoices, type FrontChoice } from './front-choices.ts';

const choicesOf = (design: TopologyBuilder) => loadBalancingChoices(indexTopology(design.build()));
const choiceOf = (design: TopologyBuilder, kind: FrontKind): FrontChoice =>
  choicesOf(design).find(({ front }) => front === kind)!;

const threeSubnets = (design: TopologyBuilder): TopologyBuilder =>
  design.stacked(3).with(({ hosts, network }) =>
    hosts.forEach((host, at) => {
      host.addresses = [`10.61.${at + 1}.11`];
      network.hostSubnets.push({ cidr: `10.61.${at + 1}.0/24`, stretched: false });
    }),
  );

it('recommends a DNS name for masters in three routed zones, and rules out each VIP', () => {
  const choices = choicesOf(threeSubnets(topology().zones(3)));
  expect(choices[0]).toMatchObject({
    front: 'dns',
    isRecommended: true,
    verdict: { state: 'survives' },
  });
  expect(choices.filter(({ ruledOut }) => ruledOut).map(({ front }) => front)).toEqual([
    'pair',
    'onMasters',
    'kubeVip',
  ]);
});

it('proposes new load balancers in the subnet of the VIP that they take over', () => {
  const design = threeSubnets(topology()).kubeVip('10.61.1.100');
  const { hosts } = runCommands(design.build(), ...choiceOf(design, 'pair').commands);
  const nearVip = [expect.stringMatching(/^10\.61\.1\./)];
  expect(hosts.slice(3).map(({ addresses }) => addresses)).toEqual([nearVip, nearVip]);
});

it('does not give kube-vip an address from the subnet of the load balancers', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.8.0.100')
    .with(({ hosts }) =>
      hosts.slice(3).forEach((host, at) => void (host.addresses = [`10.8.0.${at + 5}`])),
    );
  expect(choiceOf(design, 'kubeVip').verdict.state).toBe('survives');
});

it('says that the only load balancer gives its address to the VIP', () => {
  const { effects } = choiceOf(
    topology().cluster({ endpoint: '' }).stacked(3).loadBalancers(1),
    'pair',
  );
  expect(effects.map((each) => renderMessage(each, 'en')).join('. ')).toMatch(
    /Keeps 10\.[\d.]+ lb-1 needs a new IP address$/,
  );
});
