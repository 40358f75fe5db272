import { describe, expect, it } from 'vitest';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology, VipEndpoint } from '../../design/model/topology.ts';
import { evaluateScenario } from './evaluate.ts';

/** Two load balancers and three masters, each in its own zone, in one subnet. */
function soundDesign(): Topology {
  return topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
}

function verdictTextOf(design: Topology): string {
  const index = indexTopology(design);
  return printedVerdict(index);
}

const vipOf = ({ endpoints }: Topology): VipEndpoint => endpoints[0] as VipEndpoint;

const cases: readonly (readonly [string, (design: Topology) => void, RegExp])[] = [
  ['nothing', () => undefined, /^Survives the loss of any one host or zone, if .* share a VLAN/],
  [
    'a load balancer in another subnet',
    ({ hosts, components }) => {
      for (const host of hosts) host.addresses = [`10.0.0.${hosts.indexOf(host) + 1}`];
      const second = components.findLast(({ kind }) => kind === 'load-balancer');
      hosts.find(({ id }) => id === second?.host)!.addresses = ['10.0.7.1'];
    },
    /share a VLAN\. Otherwise: Fails if \S+ is lost\./,
  ],
  [
    'a service network in the other family',
    ({ cluster, hosts }) => {
      for (const host of hosts) host.addresses = [`10.0.0.${hosts.indexOf(host) + 1}`];
      cluster.serviceSubnets = ['fd00::/112'];
    },
    /^The API is unavailable: kube-apiserver does not start on /,
  ],
  [
    'health checks without TLS',
    ({ components }) => {
      for (const each of components) {
        if (each.kind !== 'load-balancer') continue;
        each.faults = [{ kind: 'masters-down', place: 'haproxy.cfg:9' }];
      }
    },
    /^The API is unavailable: lb-?1 gets no response from /,
  ],
  [
    'a firewall between the load balancers',
    ({ failureDomains, network }) => {
      network.firewalls = [{ failureDomain: failureDomains[0]!.id, allow: ['tcp/1-65535'] }];
    },
    /^Two hosts hold vip at the same time, so connections break\.$/,
  ],
  [
    'different passwords of keepalived',
    (design) => {
      vipOf(design).faults = [{ kind: 'vrrp-differs', place: 'keepalived.conf:7' }];
    },
    /^Two hosts hold vip at the same time, so connections break\.$/,
  ],
];

describe('the verdict counts what never works', () => {
  it.each(cases)('%s', (_, change, sentence) => {
    const design = soundDesign();
    change(design);
    expect(verdictTextOf(design)).toMatch(sentence);
  });
});

it('a VIP works again once only one host holds it', () => {
  const design = soundDesign();
  vipOf(design).faults = [{ kind: 'vrrp-differs', place: 'keepalived.conf:7' }];
  const [first = ''] = vipOf(design).members;
  const stateAfter = (...failed: string[]) =>
    evaluateScenario(indexTopology(design), { failed })[0]?.api;
  expect(stateAfter()).toBe('unavailable');
  expect(stateAfter(first)).toBe('available');
});
