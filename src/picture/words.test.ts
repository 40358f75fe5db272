import { expect, it } from 'vitest';
import { withDeviceCards } from '../design/graph/device-cards.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { topology } from '../testing/topology-builder.ts';
import { balancerSoftwareWords, endpointKindWords } from './words.ts';

const masters = () => topology().stacked(3);
const talos = () => masters().cluster({ installer: 'talos' });

it.each([
  ['VIP', masters().loadBalancers(2).vip('10.0.0.100')],
  ['kube-vip', masters().kubeVip('10.0.0.100')],
  ['Talos VIP', talos().kubeVip('10.0.0.100')],
  ['AWS load balancer', masters().cloudLoadBalancer('aws')],
  ['cloud load balancer', masters().cloudLoadBalancer('other')],
  ['external load balancer', masters().zones(1).externalLoadBalancer(['zone-a'])],
  ['NGINX on each node', masters().nodeProxy({ software: 'nginx' })],
  ['KubePrism on each node', talos().nodeProxy()],
  ['DNS name', masters().dnsName([])],
  ['DNS with health checks', masters().dnsName([], { healthChecks: true })],
])('calls an endpoint “%s”', (words, builder) => {
  const index = indexTopology(builder.build());
  expect(endpointKindWords(index, index.topology.endpoints[0]!, 'en')).toBe(words);
});

it.each([
  ['HAProxy', masters().loadBalancers(1)],
  ['HAProxy, keepalived', masters().loadBalancers(2).vip('10.0.0.100')],
  ['HAProxy, NGINX', masters().loadBalancers(1, { software: 'nginx' }).loadBalancers(1)],
  ['LVS, keepalived', masters().loadBalancers(2, { software: 'lvs' })],
  ['keepalived', masters().loadBalancers(2, { software: 'none' }).vip('10.0.0.100')],
  ['', masters().zones(1).externalLoadBalancer(['zone-a'])],
])('names the software of load balancers: “%s”', (words, builder) => {
  const index = withDeviceCards(indexTopology(builder.build()));
  expect(balancerSoftwareWords(index, index.loadBalancers, 'en')).toBe(words);
});
