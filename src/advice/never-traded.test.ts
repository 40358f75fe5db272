import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { topology } from '../testing/topology-builder.ts';
import { drawbacks, hasUnacceptableDrawback } from './never-traded.ts';

type Builder = ReturnType<typeof topology>;

const sound = (masters = 3) => topology().stacked(masters).kubeVip('10.0.0.100');
const unreliable = (design: Builder) =>
  design.with(({ hosts }) => hosts.forEach((host) => void (host.availability = 0.5)));
const invented = () =>
  sound().with(({ checks }) => void (checks.unknown = [{ fact: 'invented', element: 'host-m1' }]));
const inCloud = (masters: number) =>
  topology()
    .cluster({ environment: 'aws' })
    .stacked(masters)
    .with(
      ({ checks }) =>
        void checks.waivers.push({ rule: 'lb/vrrp-public-cloud', severity: 'off', reason: 'test' }),
    );

const cases: Record<keyof typeof drawbacks, readonly [before: Builder, after: Builder]> = {
  changesAssumedElements: [
    invented(),
    invented().with(({ hosts }) => void (hosts[0]!.name = 'other')),
  ],
  addsRuledOutVip: [inCloud(1), inCloud(3).kubeVip('10.0.0.100')],
  pinsClientsToOneMaster: [topology().stacked(1), topology().stacked(3).workers(1).nodeProxy()],
  lowersTolerance: [unreliable(sound(5)), sound()],
  raisesDowntime: [sound(), unreliable(sound())],
  addsErrors: [sound(), sound().cluster({ serviceSubnets: ['10.244.0.0/16'] })],
};

it.each(Object.entries(cases))('has a change that only %s stops', (name, [from, to]) => {
  const [before, after] = [indexTopology(from.build()), indexTopology(to.build())];
  const stopping = Object.entries(drawbacks).filter(([, stops]) => stops(before, after));
  expect(stopping.map(([each]) => each)).toEqual([name]);
  expect(hasUnacceptableDrawback(before, after)).toBe(true);
});
