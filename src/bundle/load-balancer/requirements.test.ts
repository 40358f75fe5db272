import { expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import { balancerRequirements, usualTimes } from './requirements.ts';

const contentOf = (design: TopologyBuilder, end: string): string =>
  buildBundle(design.build(), { language: 'en' }).files.find(({ path }) => path.endsWith(end))
    ?.content ?? '';

const config = contentOf(topology().stacked(3).loadBalancers(2).vip('10.0.0.100'), 'haproxy.cfg');
const page = contentOf(topology().stacked(3).externalLoadBalancer(), 'network-team.md');

it.each(Object.entries(balancerRequirements(usualTimes)))(
  'asks the same of HAProxy and of the network team: %s',
  (_name, { label, haproxy }) => {
    expect(config).toContain(haproxy.join(' '));
    expect(page).toContain(`| ${label.en} `);
  },
);

it('gives a request that kube-apiserver accepts, and a test that can pass', () => {
  expect(page).toContain(
    String.raw`GET /readyz HTTP/1.1\r\nHost: kubernetes\r\nConnection: close\r\n\r\n`,
  );
  expect(page).toContain('should stay open for 25 minutes');
});
