import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import {
  findAddressBecomingVip,
  keptAddressCandidates,
  keptAddressGuards,
} from './kept-address.ts';

const balancerHost = ({ hosts }: Topology) => hosts.find(({ id }) => id === 'host-lb1')!;

function keepingChange() {
  const from = structuredClone(topology().stacked(3).loadBalancers(1).build());
  const address = balancerHost(from).addresses[0]!;
  const to = structuredClone(topology().stacked(3).loadBalancers(2).vip(address).build());
  balancerHost(to).addresses = ['10.0.0.4'];
  return { from, to, dead: [] as string[], vip: to.endpoints.find((each) => each.kind === 'vip')! };
}

const worker = { id: 'w', kind: 'worker', name: 'w', host: 'host-lb1' } as const;

const cases: Record<
  keyof typeof keptAddressGuards,
  (change: ReturnType<typeof keepingChange>) => unknown
> = {
  isInCloud: ({ to }) => (to.cluster.environment = 'aws'),
  hasName: ({ to }) => to.endpoints.push({ id: 'dns', kind: 'dns', name: 'api' }),
  isEndpointAlready: ({ from, vip }) => from.endpoints.push({ ...vip, members: [] }),
  isLost: ({ dead }) => dead.push('host-lb1'),
  hadOtherRole: ({ from }) => from.components.push(worker),
  getsOtherRole: ({ to }) => to.components.push(worker),
  changesPort: ({ to }) =>
    (to.components.find((each) => each.kind === 'load-balancer')!.port = 443),
  staysOutsideVip: ({ vip }) => vip.members.shift(),
  hasOtherVip: ({ from, vip }) =>
    from.endpoints.push({ ...vip, address: '10.0.0.99', members: ['lb1'] }),
  getsNoFreeAddress: ({ from, to }) => (balancerHost(to).addresses = from.hosts[0]!.addresses),
};

it('keeps the address of a single load balancer', () => {
  const { from, to, vip } = keepingChange();
  expect(findAddressBecomingVip(from, to)?.address).toBe(vip.address);
});

it.each(Object.entries(cases))('has a change that only %s stops', (name, spoil) => {
  const change = keepingChange();
  spoil(change);
  const { from, to, dead } = change;
  const [candidate] = keptAddressCandidates(from, to, dead);
  const stopping = Object.entries(keptAddressGuards).filter(([, stops]) => stops(candidate!));
  expect(stopping.map(([each]) => each)).toEqual([name]);
  expect(findAddressBecomingVip(from, to, dead)).toBeUndefined();
});
