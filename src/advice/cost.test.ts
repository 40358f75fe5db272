import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import { topology } from '../testing/topology-builder.ts';
import { describeCost } from './cost.ts';

it.each([
  [{}, 'master-1 keeps its address, so its subnet must be stretched to the new failure domain'],
  [{ addresses: ['10.9.0.1'] }, 'master-1 needs a new IP address'],
])('says what a move to another zone means for the address: %j', (patch, clause) => {
  const before = topology().zones(3).stacked(3).kubeVip('10.0.0.100').build();
  const hosts = before.hosts.with(0, { ...before.hosts[0]!, failureDomain: 'zone-c', ...patch });
  const cost = describeCost(indexTopology(before), indexTopology({ ...before, hosts }));
  expect(cost.map((each) => renderMessage(each, 'en'))).toEqual(['Moves master-1', clause]);
});
