import { expect, it } from 'vitest';
import { typeAddress } from '../../testing/designs/sketch.ts';
import { topology } from '../../testing/topology-builder.ts';
import { changeDesign } from './change-design.ts';
import type { RequestedChanges } from './changes.ts';
import { messageRenderer } from './voice.ts';

const start = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
const afterEdit = (changes: RequestedChanges) =>
  changeDesign(start, changes, messageRenderer('en'));

it.each([
  ['vip', '10.0.1.10/22', { vip: '10.0.1.10/22' }],
  ['host-lb1', '10.0.1.11/22', { hosts: [{ name: 'lb-1', address: '10.0.1.11/22' }] }],
])('takes the prefix of %s as Hosts does', (id, text, changes) => {
  const { hosts, endpoints, network } = typeAddress(start, id, text);
  expect(network.hostSubnets).toMatchObject([{ cidr: '10.0.0.0/22' }]);
  expect(afterEdit(changes)).toMatchObject({ hosts, endpoints, network });
});

it.each(['10.0.0.10/33', '10.0.0.0/22', '10.0.0.10/'])('refuses the VIP %s', (vip) => {
  expect(() => afterEdit({ vip })).toThrow('not an IP address');
});
