import { expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

const readmeOf = (builder: TopologyBuilder): string =>
  buildBundle(builder.build(), { language: 'en' }).files.find(({ path }) => path === 'README.md')
    ?.content ?? '';

it('speaks only of programs that the design has', () => {
  const pair = readmeOf(topology().stacked(3).loadBalancers(2).vip('10.0.0.100'));
  expect(pair).toMatch(/allow VRRP.+\n- keepalived must be .+\n- HAProxy must be /);
  expect(readmeOf(topology().stacked(3).cloudLoadBalancer())).not.toMatch(
    /VRRP|keepalived|HAProxy/,
  );
});

it('names the login', () => {
  expect(readmeOf(topology().stacked(1))).toMatch(/as root .*cluster\.sshUser/);
  expect(readmeOf(topology().stacked(1).cluster({ sshUser: 'ops' }))).toContain('as `ops`');
});
