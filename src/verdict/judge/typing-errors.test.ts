import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { topology } from '../../testing/topology-builder.ts';
import { verdictWithDowntime } from './verdict-text.ts';
import { judge } from './judge.ts';

const withAddresses = (vip: string, ...masters: string[]) =>
  topology()
    .stacked(3)
    .loadBalancers(2)
    .vip(vip)
    .cluster({ endpoint: '' })
    .with(({ hosts, endpoints }) => {
      endpoints[0]!.name = 'api-vip';
      masters.forEach((address, at) => void (hosts[at]!.addresses = [address]));
    });

it.each([
  [
    'master-1 and master-2 have the same address.',
    withAddresses('10.0.0.100', '10.0.0.7', '10.0.0.7'),
  ],
  ['api-vip and master-1 have the same address.', withAddresses('10.0.0.100', '10.0.0.100')],
  ['The address “10.0.0.300” of api-vip is not an IP address.', withAddresses('10.0.0.300')],
  ['The address “10.0.0” of master-1 is not an IP address.', withAddresses('10.0.0.100', '10.0.0')],
  ['The address 127.0.0.1 of api-vip is reserved for another use.', withAddresses('127.0.0.1')],
  [
    'The address “10.0.0,5” of nlb is neither an IP address nor a DNS name.',
    topology()
      .stacked(3)
      .cloudLoadBalancer()
      .with(
        ({ endpoints }) => void Object.assign(endpoints[0]!, { name: 'nlb', address: '10.0.0,5' }),
      ),
  ],
])('the whole verdict is: %s', (sentence, design) => {
  const index = indexTopology(design.build());
  expect(renderMessage(verdictWithDowntime(index), 'en')).toBe(sentence);
  expect(judge(index).colour).toBe('red');
});
