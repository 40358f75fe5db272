import fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { buildBundle } from '../../bundle/bundle.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { loadBalancerSettings } from '../../design/model/load-balancing/load-balancer-settings.ts';
import type { LoadBalancer, Topology, VipEndpoint } from '../../design/model/topology.ts';
import {
  preemptDelaySeconds,
  vrrpSettings,
} from '../../design/model/load-balancing/vrrp-settings.ts';
import { importConfigs, isConfig } from './read-configs.ts';

const optionalOf = <T>(...values: readonly T[]) => fc.constantFrom(undefined, ...values);

/** Valid designs with load balancers that have unusual settings. */
const configured: fc.Arbitrary<Topology> = fc
  .record({
    design: arbitrarySoundDesign.filter(({ components, links }) =>
      // Skips designs with a load balancer without backends, whose config would name no master.
      components.every(
        ({ kind, id }) => kind !== 'load-balancer' || links.some(({ from }) => from === id),
      ),
    ),
    balancer: fc.record({
      port: fc.constantFrom(6443, 8443, 16443),
      healthCheck: fc.constantFrom('readyz', 'tcp'),
      bindTo: optionalOf('any', 'vip'),
      maxConnections: optionalOf(500, 20_000),
      idleTimeout: optionalOf(90, 7_200),
      checkInterval: optionalOf(0.5, 10),
      checkFall: optionalOf(1, 5),
      metrics: optionalOf('loopback', 'any'),
    }),
    vip: fc.record({
      prefixLength: fc.constantFrom(24, 16),
      virtualRouterId: fc.integer({ min: 1, max: 255 }),
      unicast: fc.boolean(),
      preemptDelay: optionalOf(30),
      initialState: optionalOf('backup', 'master'),
      checkInterval: optionalOf(1, 5),
      checkFall: optionalOf(1, 4),
      advertInterval: optionalOf(1, 3),
      vrrpVersion: optionalOf(2, 3),
      strict: optionalOf(true),
    }),
  })
  .map(({ design, balancer, vip }) => {
    design.hosts.forEach((host, at) => {
      host.addresses = [`10.0.0.${at + 11}`];
      host.interface = `ens${at}`;
    });
    for (const component of design.components) {
      if (component.kind === 'load-balancer') Object.assign(component, definedOnly(balancer));
    }
    for (const endpoint of design.endpoints) {
      if (endpoint.kind === 'vip')
        Object.assign(endpoint, { address: '10.0.0.200' }, definedOnly(vip));
    }
    return design;
  });

function definedOnly(values: object): object {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
}

/** The part of a design that the load balancers' files contain, with hosts by name. */
function balancerSummaryOf({
  topology,
  loadBalancers,
  hosts,
  components,
  componentsOnHost,
  linksFrom,
  vipsOf,
}: TopologyIndex) {
  const hostOf = (id: string) => hosts.get(components.get(id)?.host ?? '');
  return {
    balancers: Object.fromEntries(
      loadBalancers.map((balancer) => {
        const links = (linksFrom.get(balancer.id) ?? []).flatMap((link) =>
          link.kind === 'forwards' ? [link] : [],
        );
        // Without an active backend, a standby works like one.
        const mixed = links.some(({ mode }) => mode === 'active');
        const host = hostOf(balancer.id);
        const moves = vipsOf.has(balancer.id);
        // The files have the host's address only if it is a unicast peer or runs further
        // components.
        const isAddressed =
          (componentsOnHost.get(balancer.host) ?? []).length > 1 ||
          vipsOf.get(balancer.id)?.some((vip) => vip.unicast && vip.members.length > 1) === true;
        return [
          host?.name,
          {
            ...(isAddressed ? { addresses: host?.addresses } : {}),
            // Only keepalived contains an interface and a priority.
            ...(moves ? { interface: host?.interface, priority: balancer.priority } : {}),
            ...comparableProxySettings(balancer, moves),
            masters: links
              .map(({ to, mode }) => `${hostOf(to)?.name} ${mixed ? mode : 'active'}`)
              .toSorted(),
          },
        ];
      }),
    ),
    vips: topology.endpoints.flatMap((endpoint) =>
      endpoint.kind === 'vip'
        ? [
            {
              ...comparableVipSettings(endpoint, loadBalancers[0]!),
              members: endpoint.members.map((id) => hostOf(id)?.name).toSorted(),
            },
          ]
        : [],
    ),
  };
}

function comparableProxySettings(balancer: LoadBalancer, moves: boolean) {
  const { maxConnections, idleTimeout, checkInterval, checkFall, metrics, bindTo } =
    loadBalancerSettings(balancer);
  const { software, port, healthCheck } = balancer;
  const common = { software, port, maxConnections, idleTimeout, bindTo: moves ? bindTo : 'any' };
  // Omits the health check and metrics for NGINX, which has neither.
  return software === 'nginx'
    ? common
    : { ...common, healthCheck, checkInterval, checkFall, metrics };
}

function comparableVipSettings(vip: VipEndpoint, { software }: LoadBalancer) {
  const { address, prefixLength, virtualRouterId, members } = vip;
  const settings = vrrpSettings(vip);
  const { preempt, initialState, advertInterval, vrrpVersion, strict } = settings;
  const { checkInterval, checkFall, checkWeight, checkUser } = settings;
  // Expects a `backends` check to return as `load-balancer` with NGINX, which cannot report whether
  // it reaches a master.
  const isSimple = software === 'nginx' && settings.check === 'backends';
  const check = isSimple ? 'load-balancer' : settings.check;
  const told = { address, prefixLength, virtualRouterId, preempt, initialState, check };
  return {
    ...told,
    advertInterval,
    vrrpVersion,
    strict,
    delay: preemptDelaySeconds(settings),
    // A VIP with one holder has no peers, so its config cannot show unicast.
    unicast: vip.unicast && members.length > 1,
    ...(check === 'none' ? {} : { checkInterval, checkFall, checkWeight, checkUser }),
  };
}

it('exported load balancer files give the same design when imported', async () => {
  await fc.assert(
    fc.asyncProperty(configured, async (design) => {
      fc.pre(design.components.some(({ kind }) => kind === 'load-balancer'));
      const files = buildBundle(design, { language: 'en' })
        .files.filter(({ path }) => path.startsWith('hosts/'))
        .map(({ path, content }) => ({ file: path, text: content }))
        .filter((each) => isConfig(each));
      const { result } = await importConfigs(files);
      if (!result.ok) throw new Error('not read');
      expect(balancerSummaryOf(indexTopology(result.design.topology))).toEqual(
        balancerSummaryOf(indexTopology(design)),
      );
    }),
    { numRuns: 25 },
  );
});
