import { canonicalIp } from '../../../design/model/network/ip.ts';
import { cloudWithSign, hasTerraform } from '../../../design/model/network/providers.ts';
import type { CloudBalancerFact } from '../facts.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import {
  addressesOf,
  hostAndItsInterfaces,
  isResource,
  resourcesUsedBy,
  textOf,
  valuesAt,
  zoneOf,
} from './resources.ts';
import type { Resource, Value } from './state.ts';

/** A load balancer that forwards to the API servers. */
export interface ApiBalancer {
  readonly resource: Resource;
  /** The load balancer, and its listeners, pools and members for the API. */
  readonly parts: readonly Resource[];
  /** Other load balancers, listeners or pools that may serve the API too. */
  readonly others: readonly Resource[];
  readonly settings: CloudBalancerFact['settings'];
  readonly zones: CloudBalancerFact['zones'];
  /** The hosts behind it. Undefined if the state does not identify all of them. */
  readonly targets: readonly Resource[] | undefined;
  /** The addresses behind it. */
  readonly addresses: readonly string[];
}

/** Resource types of load balancers, for platforms without a row in `providers.ts`. */
const otherBalancerTypes =
  /^(?:hcloud_load_balancer|digitalocean_loadbalancer|openstack_lb_loadbalancer_v2)$/;

const isBalancer = ({ type }: Resource): boolean =>
  cloudWithSign('balancerType', type) !== undefined || otherBalancerTypes.test(type);

/** Whether it is a load balancer, or one of its listeners, pools and members. */
const isPart = ({ type }: Resource): boolean =>
  /_(?:[aescn]?lb|load_?balancer)(?:_|$)|forwarding_rule|target_pool|backend_service|instance_group|backend_address_pool/.test(
    type,
  );

const hasApiPort = (part: Resource): boolean =>
  valuesAt(part, /port(?:_range|s)?$/).some((port) => /^6443(?:-6443)?$/.test(textOf(port) ?? ''));

/** The parts that are connected to `start`, without those for the load balancer's other ports. */
function connectedParts(start: Resource): Set<Resource> {
  const found = new Set([start]);
  for (const part of found) {
    // Hetzner Cloud has no pools, so its targets refer to the load balancer itself.
    const next =
      isBalancer(part) && !hasApiPort(part)
        ? part.users.filter(({ type }) => type.endsWith('_balancer_target'))
        : [...resourcesUsedBy(part), ...part.users];
    for (const other of next.filter(isPart)) found.add(other);
  }
  return found;
}

/** Finds the load balancer by the port of the API, because each provider has other resources. */
export function apiBalancerIn(
  resources: readonly Resource[],
  hosts: readonly Resource[],
): ApiBalancer | undefined {
  const groups: Resource[][] = [];
  const seen = new Set<Resource>();
  for (const start of resources) {
    if (seen.has(start) || !isPart(start) || !hasApiPort(start)) continue;
    const group = [...connectedParts(start)];
    for (const part of group) seen.add(part);
    groups.push(group);
  }
  const parts = groups.find((group) => group.some(isBalancer)) ?? [];
  const [resource, ...further] = parts.filter(isBalancer);
  if (resource === undefined) return undefined;
  const named = parts.flatMap((part) =>
    valuesAt(
      part,
      isBalancer(part)
        ? /^(?:instances|droplet_ids)$/
        : /(?:target|server|instance|interface)(?:_ids?|s)$|^(?:instance|(?:member\.|ip_)?address|(?:server_)?ip|targets\.eni_ip)$/,
    ),
  );
  const hostOf = new Map<Value, Resource>(
    hosts.flatMap((host) =>
      [...hostAndItsInterfaces(host), ...addressesOf(host)].map((key) => [key, host] as const),
    ),
  );
  const behind = named.map((value) => hostOf.get(value));
  const isTold = behind.length > 0 && behind.every((host) => host !== undefined);
  // Azure has zones and an address for each frontend, and Quorate does not tell them apart.
  const hasFrontends = valuesAt(resource, /^frontend_ip_configuration\.name$/).length > 1;
  return {
    resource,
    parts,
    others: [
      ...further,
      ...groups.flatMap((group) =>
        group === parts ? [] : (group.find(isBalancer) ?? group[0] ?? []),
      ),
    ],
    settings: settingsOf(resource, parts, hasFrontends),
    zones: hasFrontends ? undefined : zonesOf(resource, hosts),
    targets: isTold ? [...new Set(behind)] : undefined,
    addresses: [...new Set(named.flatMap((value) => canonicalIp(textOf(value) ?? '') ?? []))],
  };
}

/**
 * Returns the zones of a load balancer, from its own attributes, its AWS subnets or its Azure
 * public IP. Undefined if they are unknown.
 */
function zonesOf(balancer: Resource, hosts: readonly Resource[]): CloudBalancerFact['zones'] {
  // Google's load balancers are regional, and an empty list means all zones.
  if (balancer.type.startsWith('google_')) return [];
  const addresses = resourcesUsedBy(balancer).filter(({ type }) => type === 'azurerm_public_ip');
  // A subnet of another state has the zone of a host in it.
  const zoneOfSubnet = (subnet: Value): string | undefined => {
    const holder = isResource(subnet)
      ? subnet
      : hosts.find((host) => subnet && valuesAt(host, /^subnet_id$/).includes(subnet));
    return holder && zoneOf(holder);
  };
  // In AWS, `zone_id` is a DNS zone.
  const zones = balancer.type.startsWith('aws_')
    ? valuesAt(balancer, /^(?:subnets|subnet_mapping\.subnet_id)$/).map(zoneOfSubnet)
    : [balancer, ...addresses]
        .flatMap((each) =>
          valuesAt(
            each,
            /(?:^|\.)(?:(?:availability_)?zones?|(?:master_|slave_)?zone_id|location)$/,
          ),
        )
        .map(textOf);
  const isTold = zones.length > 0 && zones.every((zone) => zone !== undefined);
  return isTold ? [...new Set(zones)] : undefined;
}

function settingsOf(
  resource: Resource,
  parts: readonly Resource[],
  hasFrontends: boolean,
): CloudBalancerFact['settings'] {
  const textsAt = (path: RegExp, from = parts): (string | undefined)[] =>
    from.flatMap((part) => valuesAt(part, path)).map(textOf);
  const listeners = parts.filter(({ type }) => type.includes('listener'));
  const ports = [
    ...textsAt(/^(?:port|protocol_port)$/, listeners),
    ...textsAt(/(?:lb|frontend|listen|entry)_port$/),
  ];
  // Each provider has a different attribute for an internal load balancer. Without one, most are
  // public.
  const isInternal =
    textsAt(/^internal$/, [resource]).includes('true') ||
    textsAt(/^frontend_ip_configuration\.subnet_id$/).length > 0 ||
    textsAt(/(?:scheme|_type)$/, [resource]).some((each) =>
      /^int(?:ernal|ranet)/i.test(each ?? ''),
    );
  // The setting of a target group overrides that of its load balancer.
  const crossZone = [
    ...textsAt(/cross_zone_enabled$/),
    ...textsAt(/cross_zone_load_balancing$/),
  ].find((each) => each === 'true' || each === 'false');
  const provider = cloudWithSign('balancerType', resource.type) ?? 'other';
  const isNetwork = provider === 'aws' && resource.type !== 'aws_elb';
  const [address = ''] = hasFrontends ? [] : textsAt(/(?:ip_address|^vip)$/, [resource]);
  return {
    provider,
    // Without a listener port, assumes 6443, by which the load balancer was found.
    port: ports.length === 0 || ports.includes('6443') ? 6443 : Number(ports[0]) || undefined,
    ...omitUndefined<Omit<CloudBalancerFact['settings'], 'port'>>({
      address: canonicalIp(address),
      scheme: isInternal ? 'internal' : hasTerraform(provider) ? 'internet-facing' : undefined,
      crossZone: crossZone === undefined ? undefined : crossZone === 'true',
      targetType: isNetwork
        ? textsAt(/^target_type$/)[0] === 'ip'
          ? 'ip'
          : 'instance'
        : undefined,
    }),
  };
}
