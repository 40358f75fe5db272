import { describe, expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topologySchema, type VipEndpoint } from '../../design/model/topology.ts';
import { computeTolerance } from './compute-tolerance.ts';
import { evaluateScenario } from './evaluate.ts';
import type { Verdict } from './verdict.ts';

const verdictOf = (builder: TopologyBuilder): Verdict =>
  computeTolerance(indexTopology(builder.build()));

function toleratedByKind({ tolerates }: Verdict): Record<string, number | null> {
  return Object.fromEntries(
    Object.entries(tolerates).map(([kind, tolerance]) => [kind, tolerance?.tolerated ?? null]),
  );
}

describe('typical designs', () => {
  it('three stacked masters in three zones survive the loss of any one', () => {
    const verdict = verdictOf(topology().zones(3).stacked(3).loadBalancers(2).vip(''));
    expect(toleratedByKind(verdict)).toEqual({
      component: 1,
      host: 1,
      hypervisor: null,
      storage: null,
      rack: null,
      power: null,
      switch: null,
      zone: 1,
      region: null,
    });
    expect(verdict.tolerates.host).toMatchObject({
      elements: 5,
      counterExample: ['host-m1', 'host-m2'],
      consequence: { api: 'unavailable', cause: 'no-quorum' },
      exhaustive: true,
    });
  });

  it('virtual machines on one hypervisor fail together', () => {
    const design = topology()
      .zones(1)
      .domain('hypervisor', 'hv1', 'zone-a')
      .domain('hypervisor', 'hv2', 'zone-a')
      .stacked(3, { in: ['hv1', 'hv1', 'hv2'] })
      .loadBalancers(2, { in: ['hv1', 'hv2'] })
      .vip('');
    const { host, hypervisor } = verdictOf(design).tolerates;
    expect(host?.tolerated).toBe(1);
    expect(hypervisor).toMatchObject({ tolerated: 0, elements: 2, counterExample: ['hv1'] });
  });

  it('no design survives a failed load balancer that keeps the VIP', () => {
    const design = (patch: Partial<VipEndpoint>): TopologyBuilder =>
      topology().zones(3).stacked(3).loadBalancers(2).vip('', patch);
    for (const stays of [{ check: 'none' }, { checkWeight: -20 }] as const) {
      const { component, host, zone } = verdictOf(design(stays)).tolerates;
      expect(component).toMatchObject({ tolerated: 0, counterExample: ['lb1'] });
      // When the host fails, so does its keepalived, and the VIP moves.
      expect([host?.tolerated, zone?.tolerated]).toEqual([1, 1]);
    }
    expect(verdictOf(design({})).tolerates.component?.tolerated).toBe(1);
  });

  it('two zones do not survive the loss of the larger one', () => {
    const verdict = verdictOf(topology().zones(2).stacked(3).loadBalancers(2).vip(''));
    expect(verdict.tolerates.zone).toMatchObject({
      tolerated: 0,
      elements: 2,
      counterExample: ['zone-a'],
      consequence: { cause: 'no-quorum', etcd: [{ up: 1, voters: 3 }] },
    });
    const zones = verdict.single.filter(({ id }) => id.startsWith('zone-'));
    expect(zones.map(({ state }) => state.api)).toEqual(['unavailable', 'degraded']);
  });

  it('two masters in each of two zones survive the loss of neither', () => {
    const verdict = verdictOf(topology().zones(2).stacked(4).loadBalancers(2).vip(''));
    const zones = verdict.single.filter(({ id }) => id.startsWith('zone-'));
    expect(zones.map(({ state }) => state.cause)).toEqual(['no-quorum', 'no-quorum']);
  });

  it('both load balancers in one zone make the third zone useless', () => {
    const verdict = verdictOf(
      topology()
        .zones(3)
        .stacked(3)
        .loadBalancers(2, { in: ['zone-a'] })
        .vip(''),
    );
    expect(verdict.tolerates.zone).toMatchObject({
      tolerated: 0,
      counterExample: ['zone-a'],
      consequence: { cause: 'no-endpoint' },
    });
  });

  it('five stacked as 2+2+1 survive a zone or two hosts, but not a zone and a host', () => {
    const design = topology()
      .zones(3)
      .stacked(5, { in: ['zone-a', 'zone-a', 'zone-b', 'zone-b', 'zone-c'] })
      .loadBalancers(3)
      .vip('');
    expect(toleratedByKind(verdictOf(design))).toMatchObject({ component: 2, host: 2, zone: 1 });
    const [state] = evaluateScenario(indexTopology(design.build()), {
      failed: ['zone-a', 'host-m3'],
    });
    expect(state).toMatchObject({ cause: 'no-quorum', etcd: [{ up: 2, voters: 5 }] });
  });

  it('a single master survives nothing', () => {
    const verdict = verdictOf(topology().stacked(1));
    expect(toleratedByKind(verdict)).toMatchObject({ component: 0, host: 0 });
    expect(verdict.tolerates.component?.counterExample).toEqual(['m1']);
  });

  it('a stacked master that loses its member takes the API down with a TCP check', () => {
    const verdict = verdictOf(
      topology().stacked(3).loadBalancers(2, { healthCheck: 'tcp' }).vip(''),
    );
    expect(verdict.tolerates.host?.tolerated).toBe(1);
    expect(verdict.tolerates.component).toMatchObject({
      tolerated: 0,
      counterExample: ['e1'],
      consequence: { api: 'partial' },
    });
  });
});

describe('counted elements', () => {
  it('leave out workers, and domains with only workers', () => {
    const verdict = verdictOf(
      topology()
        .zones(2)
        .domain('rack', 'rack-w', 'zone-b')
        .stacked(1, { in: ['zone-a'] })
        .workers(3, { in: ['rack-w'] }),
    );
    expect(verdict.tolerates).toMatchObject({
      component: { elements: 2 },
      host: { elements: 1 },
      zone: { elements: 1 },
      rack: null,
    });
    expect(verdict.single.map(({ id }) => id)).toEqual(['zone-a', 'host-m1', 'm1', 'e1']);
    expect(verdict.intact.up).toEqual(['host-m1', 'm1', 'e1']);
  });

  it('list hypervisors only among the single failures', () => {
    const verdict = verdictOf(
      topology()
        .domain('hypervisor', 'esx-1')
        .stacked(3, { in: ['esx-1'] }),
    );
    expect(toleratedByKind(verdict)).toMatchObject({ rack: null, zone: null, region: null });
    expect(verdict.single[0]).toMatchObject({ id: 'esx-1', state: { api: 'unavailable' } });
  });

  it('a cloud load balancer is a single failure; its own zone matters', () => {
    const verdict = verdictOf(
      topology()
        .zones(2)
        .stacked(1, { in: ['zone-a'] })
        .cloudLoadBalancer()
        .with(({ endpoints }) => {
          const [cloud] = endpoints;
          if (cloud?.kind === 'cloud-lb') cloud.zones = ['zone-a', 'zone-b'];
        }),
    );
    expect(verdict.tolerates.component?.elements).toBe(2);
    expect(verdict.tolerates.zone?.elements).toBe(2);
    expect(verdict.single.map(({ id }) => id)).toContain('cloud');
    expect(verdict.single.find(({ id }) => id === 'zone-b')?.state.api).toBe('available');
  });

  it('a kind whose elements may all fail has no counter-example', () => {
    const verdict = verdictOf(
      topology()
        .domain('rack', 'rack')
        .stacked(3)
        .loadBalancers(2)
        .vip('')
        .with(({ hosts }) => {
          const [host] = hosts;
          if (host !== undefined) host.failureDomain = 'rack';
        }),
    );
    expect(verdict.tolerates.rack).toEqual({
      tolerated: 1,
      elements: 1,
      counterExample: null,
      consequence: null,
      exhaustive: true,
    });
  });

  it('losing one rack can be worse than losing two', () => {
    const verdict = verdictOf(
      topology()
        .domain('rack', 'rack-m')
        .domain('rack', 'rack-lb')
        .controlPlanes(2, { in: ['rack-m', 'nowhere'] })
        .externalEtcd(3, { in: ['nowhere'] })
        .loadBalancers(2, { in: ['rack-lb', 'nowhere'] })
        .vip('')
        .with((document) => {
          for (const host of document.hosts) {
            if (host.failureDomain === 'nowhere') delete host.failureDomain;
          }
          const kept = ['lb1-m1', 'lb2-m2', 'm1-etcd', 'm2-etcd'];
          document.links = document.links.filter(({ id }) => kept.includes(id));
        }),
    );
    expect(verdict.tolerates.rack).toMatchObject({
      tolerated: 0,
      counterExample: ['rack-m'],
      consequence: { cause: 'no-control-plane' },
    });
  });

  it('a design that is down without a failure tolerates nothing', () => {
    const verdict = verdictOf(topology().stacked(3).vip(''));
    expect(verdict.tolerates.host).toMatchObject({
      tolerated: 0,
      counterExample: [],
      consequence: { api: 'unavailable', cause: 'no-endpoint' },
    });
  });
});

describe('the search', () => {
  it('ends at once if many parts are equal: 31 members in five zones', () => {
    const design = topology().zones(5).controlPlanes(17).externalEtcd(31).loadBalancers(17).vip('');
    const verdict = verdictOf(design);
    expect(verdict.tolerates.host).toMatchObject({ tolerated: 15, exhaustive: true });
    expect(verdict.tolerates.component).toMatchObject({ tolerated: 15, exhaustive: true });
    expect(verdict.tolerates.zone).toMatchObject({ tolerated: 2, exhaustive: true });
    const stackedDesign = topology().zones(5).stacked(31).loadBalancers(17).vip('');
    expect(verdictOf(stackedDesign).tolerates.component).toMatchObject({
      tolerated: 15,
      exhaustive: true,
    });
  });
});

describe('invalid designs', () => {
  const base = { apiVersion: 'quorate/v3', kind: 'Topology', metadata: { name: 'hostile' } };

  it('are analysed if hundreds of domains form a circle', () => {
    const domains = Array.from({ length: 300 }, (_, i) => ({
      id: `d${i}`,
      kind: 'rack',
      name: 'rack',
      parent: `d${(i + 1) % 300}`,
    }));
    const document = topologySchema.parse({
      ...base,
      failureDomains: domains,
      hosts: [{ id: 'h', name: 'h', failureDomain: 'd0' }],
      components: [{ kind: 'control-plane', id: 'm', host: 'h', name: 'm' }],
    });
    expect(computeTolerance(indexTopology(document)).intact.api).toBe('unavailable');
  });

  it('missing references, duplicate ids and repeated members do no harm', () => {
    const document = topologySchema.parse({
      ...base,
      failureDomains: [{ id: 'same', kind: 'zone', name: 'z', parent: 'nowhere' }],
      hosts: [{ id: 'same', name: 'h', failureDomain: 'same' }],
      components: [
        { kind: 'control-plane', id: 'm', host: 'nowhere', name: 'm' },
        { kind: 'load-balancer', id: 'm', host: 'same', name: 'm' },
        { kind: 'etcd', id: 'e', host: 'same', name: 'e' },
      ],
      etcdClusters: [
        {
          id: 'c',
          name: 'c',
          placement: 'stacked',
          members: [{ component: 'e' }, { component: 'e' }],
        },
        {
          id: 'c',
          name: 'c',
          placement: 'external',
          members: [{ component: 'x' }, { component: 'm' }],
        },
      ],
      endpoints: [
        { kind: 'vip', id: 'v', name: 'v', members: ['m', 'm', 'e', 'x'] },
        { kind: 'cloud-lb', id: 'v', name: 'v', zones: ['nowhere', 'same', 'same'] },
      ],
      links: [
        { kind: 'forwards', id: 'l', from: 'm', to: 'm' },
        { kind: 'forwards', id: 'l', from: 'v', to: 'nowhere' },
        { kind: 'stores-in', id: 'l', from: 'm', to: 'c' },
      ],
    });
    const verdict = computeTolerance(indexTopology(document));
    expect(verdict.intact.etcd.map(({ voters }) => voters)).toEqual([0]);
    expect(verdict.single.map(({ id }) => id)).toContain('same');
  });
});
