import * as fc from 'fast-check';
import {
  apiVersion,
  topologySchema,
  type Topology,
  type TopologyInput,
  type VipEndpoint,
} from '../../design/model/topology.ts';
import { topology } from '../topology-builder.ts';

/** keepalived settings. With some of them, a VIP stays on a host whose load balancer failed. */
function anyVrrpSettings(): fc.Arbitrary<Partial<VipEndpoint>> {
  return fc.oneof(
    { weight: 4, arbitrary: fc.constant({}) },
    {
      weight: 1,
      arbitrary: fc.constantFrom<Partial<VipEndpoint>>(
        { check: 'none' },
        { faults: [{ kind: 'check-unknown', place: 'keepalived.conf:1' }] },
        { check: 'backends' },
        { checkWeight: -20 },
        { preempt: true, checkWeight: -15 },
        { preempt: true, checkWeight: 2 },
      ),
    },
  );
}

/**
 * Small designs with every structure: nested and missing domains, stacked and external etcd,
 * learners, standby and missing links, and any number of endpoints of every kind. Hosts have no
 * addresses, so that equal VRRP priorities are ordered by position.
 */
export const arbitraryDesign: fc.Arbitrary<Topology> = fc
  .record({
    domains: fc.array(
      fc.record({
        kind: fc.constantFrom('region', 'zone', 'zone', 'rack', 'hypervisor'),
        parent: fc.option(fc.nat(5)),
      }),
      { maxLength: 4 },
    ),
    hosts: fc.array(fc.option(fc.nat(3)), { minLength: 2, maxLength: 5 }),
    balancers: fc.array(
      fc.record({
        host: fc.nat(4),
        priority: fc.constantFrom(100, 110, 120),
        healthCheck: fc.constantFrom('readyz', 'tcp'),
        software: fc.constantFrom('haproxy', 'haproxy', 'nginx'),
        faults: fc.constantFrom([], [], [], [], ['masters-unchecked'], ['masters-down']),
      }),
      { maxLength: 3, size: 'max' },
    ),
    masters: fc.array(fc.nat(4), { maxLength: 3, size: 'max' }),
    members: fc.array(
      fc.record({
        host: fc.nat(4),
        cluster: fc.constantFrom(0, 0, 0, 0, 0, 0, 1),
        learner: fc.constantFrom(false, false, false, false, false, false, true),
      }),
      { maxLength: 4, size: 'max' },
    ),
    /** Whether each etcd member is on the host of a master, as with kubeadm. */
    beside: fc.boolean(),
    placements: fc.tuple(
      fc.constantFrom('stacked', 'stacked', 'external'),
      fc.constantFrom('external', 'stacked'),
    ),
    endpoints: fc.array(
      fc.record({
        kind: fc.constantFrom(
          'vip',
          'vip',
          'vip',
          'kube-vip',
          'kube-vip',
          'cloud-lb',
          'external-lb',
          'node-proxy',
          'dns',
          'direct',
        ),
        members: fc.subarray([0, 1, 2], { minLength: 1 }),
        zones: fc.subarray([0, 1, 2, 3], { maxLength: 2 }),
        healthCheck: fc.constantFrom('readyz', 'tcp'),
        vrrp: anyVrrpSettings(),
      }),
      { maxLength: 2 },
    ),
    missing: fc.array(fc.nat(40), { maxLength: 2 }),
    standby: fc.array(fc.nat(40), { maxLength: 8 }),
    memberLinks: fc.uniqueArray(fc.tuple(fc.nat(2), fc.nat(3)), {
      maxLength: 2,
      selector: ([master, member]) => 4 * master + member,
    }),
  })
  .map((shape) => {
    const hostAt = (i: number): string => `h${i % shape.hosts.length}`;
    const domainAt = (i: number): string | undefined =>
      shape.domains.length === 0 ? undefined : `d${i % shape.domains.length}`;
    const balancers = shape.balancers.map((_, i) => `lb${i}`);
    const masters = shape.masters.map((_, i) => `m${i}`);
    const links: NonNullable<TopologyInput['links']> = [];
    let count = 0;
    const addForwardLink = (from: string, to: string): void => {
      count += 1;
      if (shape.missing.includes(count)) return;
      const mode = shape.standby.includes(count) ? 'standby' : 'active';
      links.push({ kind: 'forwards', id: `${from}-${to}`, from, to, mode });
    };
    for (const from of balancers) for (const to of masters) addForwardLink(from, to);
    shape.endpoints.forEach(({ kind, members }, i) => {
      if (kind === 'vip' || kind === 'kube-vip') return;
      // DNS names and cloud load balancers forward to load balancers or masters, direct endpoints
      // and proxies on nodes to masters.
      const toMasters = kind === 'direct' || kind === 'node-proxy';
      const behind = !toMasters && balancers.length > 0 && i === 0 ? balancers : masters;
      for (const at of members) if (behind[at] !== undefined) addForwardLink(`ep${i}`, behind[at]);
    });
    const addEtcdLink = (from: string, to: string): void => {
      count += 1;
      if (!shape.missing.includes(count)) {
        links.push({ kind: 'stores-in', id: `${from}-${to}`, from, to });
      }
    };
    for (const master of masters)
      addEtcdLink(master, shape.placements[0] === 'external' ? 'c0' : 'c1');
    for (const [master, member] of shape.memberLinks) {
      if (masters[master] === undefined || shape.members[member] === undefined) continue;
      addEtcdLink(masters[master], `e${member}`);
    }
    return topologySchema.parse({
      apiVersion,
      kind: 'Topology',
      metadata: { name: 'arbitrary' },
      failureDomains: shape.domains.map(({ kind, parent }, i) => ({
        id: `d${i}`,
        kind,
        name: `d${i}`,
        // Only earlier domains can be parents, which prevents cycles.
        ...(parent === null || parent >= i ? {} : { parent: `d${parent}` }),
      })),
      hosts: shape.hosts.map((domain, i) => {
        const failureDomain = domain === null ? undefined : domainAt(domain);
        return {
          id: `h${i}`,
          name: `h${i}`,
          ...(failureDomain === undefined ? {} : { failureDomain }),
        };
      }),
      components: [
        ...shape.balancers.map(({ host, faults, ...rest }, i) => ({
          kind: 'load-balancer',
          id: `lb${i}`,
          name: `lb${i}`,
          host: hostAt(host),
          ...rest,
          faults: faults.map((kind) => ({ kind, place: 'haproxy.cfg:1' })),
        })),
        ...shape.masters.map((host, i) => ({
          kind: 'control-plane',
          id: `m${i}`,
          name: `m${i}`,
          host: hostAt(host),
        })),
        ...shape.members.map(({ host }, i) => ({
          kind: 'etcd',
          id: `e${i}`,
          name: `e${i}`,
          host: hostAt(shape.beside ? (shape.masters[i] ?? host) : host),
        })),
      ],
      etcdClusters: shape.placements.map((placement, at) => ({
        id: `c${at}`,
        name: `c${at}`,
        placement,
        members: shape.members.flatMap(({ cluster, learner }, i) =>
          cluster === at ? [{ component: `e${i}`, learner }] : [],
        ),
      })),
      endpoints: shape.endpoints.map(({ kind, members, zones, healthCheck, vrrp: settings }, i) => {
        const ids = kind === 'vip' ? balancers : masters;
        return {
          kind,
          id: `ep${i}`,
          name: `ep${i}`,
          ...(kind === 'node-proxy' && { healthCheck }),
          ...(kind === 'dns' && { healthChecks: healthCheck === 'readyz' }),
          ...(kind === 'cloud-lb'
            ? { zones: [...new Set(zones.flatMap((zone) => domainAt(zone) ?? []))] }
            : kind === 'external-lb'
              ? {
                  devices: zones.map((zone, at) => ({
                    name: 'f5',
                    failureDomain: at === 1 && zone % 2 === 0 ? undefined : domainAt(zone),
                  })),
                }
              : kind === 'vip' || kind === 'kube-vip'
                ? {
                    members: members.flatMap((at) => ids[at] ?? []),
                    ...(kind === 'vip' ? settings : {}),
                  }
                : {}),
        };
      }),
      links,
    } as TopologyInput);
  });

/** Realistic designs: the API works, and most of them survive some failures. */
export const arbitrarySoundDesign: fc.Arbitrary<Topology> = fc
  .record({
    zones: fc.integer({ min: 1, max: 4 }),
    masters: fc.integer({ min: 1, max: 3 }),
    external: fc.option(fc.integer({ min: 1, max: 4 })),
    balancers: fc.integer({ min: 0, max: 3 }),
    onMasters: fc.boolean(),
    endpointTarget: fc.constantFrom('vip', 'vip', 'kube-vip', 'cloud', 'dns', 'gslb', 'none'),
    vrrp: anyVrrpSettings(),
    software: fc.constantFrom('haproxy', 'haproxy', 'nginx'),
    cutLinks: fc.array(fc.nat(20), { maxLength: 1 }),
    standby: fc.array(fc.nat(20), { maxLength: 2 }),
    priorities: fc.constantFrom([120, 110, 100], [100, 110, 120], [100, 100, 100]),
    shuffleHosts: fc.array(fc.tuple(fc.nat(9), fc.nat(3)), { maxLength: 2 }),
  })
  .map((shape) => {
    const builder = topology('sound').zones(shape.zones);
    if (shape.external === null) builder.stacked(shape.masters);
    else builder.controlPlanes(shape.masters).externalEtcd(shape.external);
    if (shape.onMasters) builder.loadBalancersOnMasters();
    else builder.loadBalancers(shape.balancers);
    if (shape.endpointTarget === 'vip') builder.vip('', shape.vrrp);
    if (shape.endpointTarget === 'kube-vip') builder.kubeVip('');
    if (shape.endpointTarget === 'cloud') builder.cloudLoadBalancer();
    return builder
      .with((document) => {
        const balancers = document.components.filter(({ kind }) => kind === 'load-balancer');
        balancers.forEach((balancer, i) => {
          if (balancer.kind !== 'load-balancer') return;
          balancer.software = shape.software;
          balancer.priority = shape.priorities[i] ?? 90;
        });
        if (shape.endpointTarget === 'dns' || shape.endpointTarget === 'gslb') {
          const checks = shape.endpointTarget === 'gslb' && { healthChecks: true };
          document.endpoints.push({
            kind: 'dns',
            id: 'dns',
            name: 'api.example.internal',
            ...checks,
          });
          const masters = document.components.filter(({ kind }) => kind === 'control-plane');
          for (const { id } of balancers.length > 0 ? balancers : masters) {
            const link = { id: `dns-${id}`, from: 'dns', to: id, mode: 'active' } as const;
            document.links.push({ kind: 'forwards', ...link });
          }
        }
        shape.standby.forEach((at) => {
          const link = document.links[at];
          if (link?.kind === 'forwards') link.mode = 'standby';
        });
        document.links = document.links.filter((_, at) => !shape.cutLinks.includes(at));
        // Removes the addresses. The engine would use them to break VRRP priority ties, but the
        // naive evaluator uses the order.
        for (const host of document.hosts) host.addresses = [];
        for (const [host, zone] of shape.shuffleHosts) {
          const [moved, to] = [document.hosts[host], document.failureDomains[zone]];
          if (moved !== undefined && to !== undefined) moved.failureDomain = to.id;
        }
      })
      .build();
  });
