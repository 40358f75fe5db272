import { describe, expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Endpoint, ForwardsLink, Topology } from '../../design/model/topology.ts';
import { evaluateScenario } from './evaluate.ts';
import type { SideState } from './verdict.ts';

function stateAfter(builder: TopologyBuilder, ...failed: string[]): SideState {
  return evaluateScenario(indexTopology(builder.build()), { failed })[0]!;
}

function addEndpoint(kind: 'dns' | 'direct', ...targets: string[]) {
  return ({ endpoints, links }: Topology): void => {
    endpoints.push({ kind, id: 'ep', name: 'api.example.internal' } satisfies Endpoint);
    for (const to of targets) {
      const link = { kind: 'forwards', id: `ep-${to}`, from: 'ep', to, mode: 'active' } as const;
      links.push(link satisfies ForwardsLink);
    }
  };
}

describe('VIP', () => {
  const pair = (): TopologyBuilder => topology().stacked(3).loadBalancers(2).vip('');

  it('works while its address is still empty', () => {
    expect(stateAfter(pair()).api).toBe('available');
  });

  it('stays with a holder that reaches no master, though another could serve', () => {
    const state = stateAfter(pair(), 'lb1-m1', 'lb1-m2', 'lb1-m3');
    expect(state).toMatchObject({
      api: 'unavailable',
      cause: 'no-control-plane',
      servingLoadBalancers: ['lb2'],
      vipHolders: [{ endpoint: 'vip', holder: 'lb1' }],
    });
    expect(stateAfter(pair(), 'lb1-m1', 'lb1-m2', 'lb1-m3', 'lb1').api).toBe('degraded');
  });

  it('goes to the highest priority, then the higher address, then by order', () => {
    const tie = (addresses: string[]): TopologyBuilder =>
      pair().with(({ components, hosts }) => {
        for (const component of components) {
          if (component.kind === 'load-balancer') component.priority = 100;
        }
        const own = hosts.filter(({ id }) => id.startsWith('host-lb'));
        own.forEach((host, i) => {
          host.addresses = addresses[i] === undefined ? [] : [addresses[i]];
        });
      });
    const holder = (builder: TopologyBuilder): string | null | undefined =>
      stateAfter(builder).vipHolders[0]?.holder;
    expect(holder(pair())).toBe('lb1');
    expect(holder(tie(['10.0.0.9', '10.0.0.10']))).toBe('lb2');
    expect(holder(tie(['10.0.0.10', '10.0.0.9']))).toBe('lb1');
    expect(holder(tie(['fd00::2', 'fd00::10']))).toBe('lb2');
    expect(holder(tie(['10.0.0.9']))).toBe('lb1');
    expect(holder(tie(['10.0.0.9', 'not an address']))).toBe('lb1');
  });

  it('counts only the masters behind its holder as redundancy', () => {
    const divided = topology()
      .controlPlanes(3)
      .externalEtcd(3)
      .loadBalancers(2)
      .vip('')
      .with((document) => {
        const left = ['lb1-m3', 'lb2-m1', 'lb2-m2'];
        document.links = document.links.filter(({ id }) => !left.includes(id));
      });
    expect(stateAfter(divided, 'm3').lostSpares).toEqual(['endpoint']);
    expect(stateAfter(divided, 'm1').lostSpares).toEqual(['control-plane']);
  });

  it('a member without keepalived serves only clients of another endpoint', () => {
    expect(stateAfter(pair(), 'lb1:keepalived').servingLoadBalancers).toEqual(['lb2']);
    const named = pair().with(addEndpoint('dns', 'lb1', 'lb2'));
    expect(stateAfter(named, 'lb1:keepalived').servingLoadBalancers).toEqual(['lb1', 'lb2']);
  });

  it('has no holder without members', () => {
    expect(stateAfter(topology().stacked(3).vip(''))).toMatchObject({
      causes: ['no-endpoint'],
      vipHolders: [{ endpoint: 'vip', holder: null }],
    });
  });
});

describe('health checks', () => {
  const stacked = (patch: Parameters<TopologyBuilder['loadBalancers']>[1]): TopologyBuilder =>
    topology().stacked(3).loadBalancers(2, patch).vip('');

  it('readyz removes a master that lost etcd', () => {
    expect(stateAfter(stacked({ healthCheck: 'readyz' }), 'e1')).toMatchObject({
      api: 'degraded',
      failingShare: 0,
    });
    expect(stateAfter(stacked({ healthCheck: 'readyz' }), 'e1', 'e2')).toMatchObject({
      api: 'unavailable',
      reads: 'none',
    });
  });

  it.each([
    ['a TCP check', { healthCheck: 'tcp' } as const],
    ['NGINX, whatever its check says,', { software: 'nginx', healthCheck: 'readyz' } as const],
  ])('%s keeps a master that lost etcd', (_, patch) => {
    expect(stateAfter(stacked(patch), 'e1')).toMatchObject({ api: 'partial', failingShare: 1 / 3 });
    expect(stateAfter(stacked(patch), 'e1', 'm2').failingShare).toBe(1 / 2);
    expect(stateAfter(stacked(patch), 'host-m1')).toMatchObject({
      api: 'degraded',
      failingShare: 0,
    });
    expect(stateAfter(stacked(patch), 'e1', 'e2')).toMatchObject({
      api: 'unavailable',
      reads: 'stale',
      cause: 'no-quorum',
    });
  });

  it('without any API server nothing answers, not even stale reads', () => {
    expect(stateAfter(stacked({ healthCheck: 'tcp' }), 'm1', 'm2', 'm3').reads).toBe('none');
  });
});

describe('standby links', () => {
  const withStandby = (healthCheck: 'readyz' | 'tcp', standby: string[]): TopologyBuilder =>
    topology()
      .stacked(3)
      .loadBalancers(1, { healthCheck })
      .vip('')
      .with(({ links }) => {
        for (const link of links) {
          if (link.kind === 'forwards' && standby.includes(link.to)) link.mode = 'standby';
        }
      });

  it('take over when the health check finds no active one', () => {
    expect(stateAfter(withStandby('readyz', ['m2', 'm3']), 'm1').api).not.toBe('unavailable');
    expect(stateAfter(withStandby('tcp', ['m2', 'm3']), 'm1').api).not.toBe('unavailable');
  });

  it('do not take over while a TCP check still succeeds for an active one', () => {
    expect(stateAfter(withStandby('readyz', ['m2', 'm3']), 'e1').api).toBe('degraded');
    expect(stateAfter(withStandby('tcp', ['m2', 'm3']), 'e1')).toMatchObject({
      api: 'unavailable',
      cause: 'no-control-plane',
      reads: 'stale',
    });
  });

  it('count as active if a load balancer has only standby links', () => {
    expect(stateAfter(withStandby('tcp', ['m1', 'm2', 'm3']), 'e1').failingShare).toBe(1 / 3);
  });
});

describe('kube-vip', () => {
  const design = (): TopologyBuilder => topology().stacked(3).kubeVip('');

  it('uses the first usable member', () => {
    expect(stateAfter(design()).vipHolders).toEqual([{ endpoint: 'kube-vip', holder: 'm1' }]);
    expect(stateAfter(design(), 'e1').vipHolders).toEqual([{ endpoint: 'kube-vip', holder: 'm2' }]);
    const moved = stateAfter(design(), 'm1:kube-vip');
    expect(moved.vipHolders).toEqual([{ endpoint: 'kube-vip', holder: 'm2' }]);
    expect(moved.usableControlPlanes).toContain('m1');
  });

  it('has no address without quorum', () => {
    expect(stateAfter(design(), 'host-m1', 'host-m2')).toMatchObject({
      reads: 'none',
      causes: ['no-endpoint', 'no-quorum'],
      vipHolders: [{ endpoint: 'kube-vip', holder: null }],
    });
  });
});

describe('cloud load balancer', () => {
  const design = (zones: string[] = []): TopologyBuilder =>
    topology()
      .domain('region', 'region')
      .zones(3, 'region')
      .stacked(3)
      .cloudLoadBalancer()
      .with(({ endpoints }) => {
        for (const endpoint of endpoints) if (endpoint.kind === 'cloud-lb') endpoint.zones = zones;
      });

  it('survives a zone, and fails alone or with its region', () => {
    expect(stateAfter(design(), 'zone-a').api).toBe('degraded');
    expect(stateAfter(design(), 'cloud').causes).toEqual(['no-endpoint']);
    expect(stateAfter(design(), 'region').causes).toEqual(['no-endpoint', 'no-quorum']);
    expect(stateAfter(design(), 'zone-a', 'zone-b').causes).toEqual(['no-quorum']);
    expect(stateAfter(design(), 'zone-a', 'zone-b', 'zone-c').causes).toEqual([
      'no-endpoint',
      'no-quorum',
    ]);
  });

  it('fails with its only zone and forwards to no other', () => {
    expect(stateAfter(design(['zone-a']), 'zone-a').causes).toEqual(['no-endpoint']);
    expect(stateAfter(design(['zone-a']), 'm1').causes).toEqual(['no-control-plane']);
  });

  it('works as long as one of its zones does', () => {
    const two = design(['zone-a', 'zone-b']);
    expect(stateAfter(two, 'zone-a').api).not.toBe('unavailable');
    expect(stateAfter(two, 'zone-a', 'zone-b').causes).toEqual(['no-endpoint', 'no-quorum']);
  });

  it('removes masters without quorum', () => {
    expect(stateAfter(design(), 'e1', 'e2')).toMatchObject({ reads: 'none', cause: 'no-quorum' });
  });

  it('can forward to load balancers, which then need no keepalived', () => {
    const before = topology()
      .stacked(3)
      .loadBalancers(2)
      .with(({ endpoints, links }) => {
        endpoints.push({
          kind: 'cloud-lb',
          id: 'cloud',
          name: 'cloud',
          provider: 'aws',
          scheme: 'internal',
          address: '',
          port: 6443,
          zones: [],
        });
        for (const to of ['lb1', 'lb2']) {
          links.push({ kind: 'forwards', id: `cloud-${to}`, from: 'cloud', to, mode: 'active' });
        }
      });
    const failed = ['lb1:keepalived', 'lb2'];
    expect(stateAfter(before, ...failed)).toMatchObject({ servingLoadBalancers: ['lb1'] });
    expect(stateAfter(before, ...failed).api).not.toBe('unavailable');
    expect(stateAfter(before, 'lb1', 'lb2').causes).toEqual(['no-control-plane']);
  });
});

describe('external load balancer', () => {
  /** Two data centres and a small third site, which has no device. */
  const withExternalDevices = (...devices: string[]): TopologyBuilder =>
    topology().zones(3).stacked(3).externalLoadBalancer(devices);

  it('works as long as one device does, and uses masters at every site', () => {
    const pair = withExternalDevices('zone-a', 'zone-b');
    expect(stateAfter(pair).api).toBe('available');
    expect(stateAfter(pair, 'zone-a').api).toBe('degraded');
    expect(stateAfter(pair, 'm1', 'm2').api).toBe('degraded');
    expect(stateAfter(pair, 'f5').causes).toEqual(['no-endpoint']);
    expect(stateAfter(withExternalDevices('zone-a', 'zone-a'), 'zone-a').causes).toEqual([
      'no-endpoint',
    ]);
    expect(stateAfter(withExternalDevices('zone-a'), 'zone-a').causes).toEqual(['no-endpoint']);
  });

  it('fails if a firewall keeps the devices from the masters', () => {
    const closed = (...allow: string[]): TopologyBuilder =>
      withExternalDevices('zone-a', 'zone-a').with(({ network }) => {
        for (const failureDomain of ['zone-b', 'zone-c']) {
          network.firewalls.push({
            failureDomain,
            allow: ['tcp/2379-2380', 'tcp/10250', ...allow],
          });
        }
      });
    expect(stateAfter(closed('tcp/6443')).api).toBe('available');
    expect(stateAfter(closed()).api).toBe('unavailable');
  });

  it('may fail with any site of its masters if nobody knows where its devices are', () => {
    expect(stateAfter(withExternalDevices()).api).toBe('available');
    for (const zone of ['zone-a', 'zone-b', 'zone-c']) {
      expect(stateAfter(withExternalDevices(), zone).causes).toEqual(['no-endpoint']);
    }
  });

  it('may fail with the site of its only device whose location is known', () => {
    const half = withExternalDevices('zone-a').with(({ endpoints }) => {
      for (const each of endpoints) {
        if (each.kind === 'external-lb') each.devices.push({ name: 'f5-2' });
      }
    });
    expect(stateAfter(half, 'zone-a').causes).toEqual(['no-endpoint']);
    expect(stateAfter(half, 'zone-b').api).toBe('degraded');
  });

  it('loses one device after the other', () => {
    const pair = withExternalDevices('zone-a', 'zone-b');
    expect(stateAfter(pair, 'f5:device-1').api).toBe('degraded');
    expect(stateAfter(pair, 'f5:device-1', 'f5:device-2').causes).toEqual(['no-endpoint']);
    expect(stateAfter(pair, 'f5:device-1', 'zone-b').causes).toEqual(['no-endpoint']);
    expect(stateAfter(pair, 'f5:device-1', 'zone-a').api).toBe('degraded');
  });
});

describe('DNS, direct and no endpoint', () => {
  it('clients of a DNS name skip only the addresses that accept no connection', () => {
    const dns = topology()
      .stacked(3)
      .with(addEndpoint('dns', 'm1', 'm2', 'm3'));
    expect(stateAfter(dns).api).toBe('available');
    expect(stateAfter(dns, 'host-m1').api).toBe('degraded');
    expect(stateAfter(dns, 'ep-m2').api).toBe('available');
    expect(stateAfter(dns, 'e1')).toMatchObject({ api: 'partial', failingShare: 1 / 3 });
    expect(stateAfter(dns, 'e1', 'm2').failingShare).toBe(1 / 2);
    expect(stateAfter(dns, 'e1', 'e2')).toMatchObject({ api: 'unavailable', reads: 'stale' });
  });

  it('DNS has no endpoint once all its load balancers have failed', () => {
    const dns = topology()
      .stacked(3)
      .loadBalancers(2)
      .with(addEndpoint('dns', 'lb1', 'lb2'));
    expect(stateAfter(dns, 'lb1').api).toBe('degraded');
    expect(stateAfter(dns, 'lb1-m1', 'lb1-m2', 'lb1-m3').failingShare).toBe(1 / 2);
    expect(stateAfter(dns, 'lb1:proxy', 'lb2:proxy').causes).toEqual(['no-endpoint']);
  });

  it('health checks remove a target that cannot answer, if they may ask /readyz', () => {
    const checked = (...targets: string[]) =>
      topology().stacked(3).loadBalancers(2).dnsName(targets, { healthChecks: true });
    expect(stateAfter(checked('lb1', 'lb2'), 'lb1-m1', 'lb1-m2', 'lb1-m3').api).toBe('degraded');
    expect(stateAfter(checked('m1', 'm2', 'm3'), 'e1').api).toBe('degraded');
    expect(stateAfter(checked('m1', 'm2', 'm3').cluster({ installer: 'rke2' }), 'e1').api).toBe(
      'partial',
    );
  });

  it('a direct endpoint equals its single master', () => {
    const direct = topology().stacked(3).with(addEndpoint('direct', 'm2'));
    expect(stateAfter(direct, 'host-m1').api).not.toBe('unavailable');
    expect(stateAfter(direct, 'host-m2').causes).toEqual(['no-control-plane']);
    expect(stateAfter(direct, 'e1', 'e3')).toMatchObject({ cause: 'no-quorum', reads: 'stale' });
  });

  it('without an endpoint, clients use only the first load balancer', () => {
    const none = topology().stacked(3).loadBalancers(2);
    expect(stateAfter(none).servingEndpoints).toEqual(['lb1']);
    expect(stateAfter(none, 'lb2').api).toBe('available');
    expect(stateAfter(none, 'lb1').causes).toEqual(['no-endpoint']);
  });

  it('without a load balancer too, they use only the first master', () => {
    const none = topology().stacked(3);
    expect(stateAfter(none).servingEndpoints).toEqual(['m1']);
    expect(stateAfter(none, 'host-m2').api).not.toBe('unavailable');
    expect(stateAfter(none, 'host-m1').causes).toEqual(['no-control-plane']);
  });

  it('counts only the endpoint that clients know', () => {
    const two = topology().stacked(3).loadBalancers(1).vip('').with(addEndpoint('direct', 'm1'));
    expect(stateAfter(two, 'm1')).toMatchObject({ servingEndpoints: ['vip'] });
    expect(stateAfter(two, 'lb1')).toMatchObject({ api: 'unavailable', servingEndpoints: [] });
  });

  it('one working endpoint of several is enough if clients know them all', () => {
    const two = topology().stacked(3).loadBalancers(1).vip('').with(addEndpoint('direct', 'm1'));
    const rule = 'control-plane/endpoint-unused';
    two.with(({ checks }) => {
      checks.waivers = [{ rule, severity: 'off', reason: 'The name has both addresses' }];
    });
    expect(stateAfter(two, 'lb1')).toMatchObject({ api: 'degraded', servingEndpoints: ['ep'] });
    expect(stateAfter(two, 'm1')).toMatchObject({ servingEndpoints: ['vip'] });
    expect(stateAfter(two, 'm1', 'lb1').api).toBe('unavailable');
  });
});
