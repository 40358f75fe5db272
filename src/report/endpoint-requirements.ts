/** What the network team must set up, so that each endpoint fails over as the analysis assumes. */
import { hostsOf } from '../design/graph/domains.ts';
import { portOf } from '../design/graph/flows.ts';
import { backendsOf, type TopologyIndex } from '../design/graph/topology-index.ts';
import { vipHostsOf, type VirtualIp } from '../design/graph/virtual-ips.ts';
import { dnsCheckTimers } from '../design/model/default-timers.ts';
import { isHealthCheckedDns, timeToLiveOf } from '../design/model/load-balancing/dns-settings.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { hasNoRealAddress, isExampleName } from '../design/model/provenance/placeholders.ts';
import type {
  CloudLoadBalancer,
  DnsEndpoint,
  Endpoint,
  ExternalLoadBalancer,
} from '../design/model/topology.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { buildSite } from '../design/site/site.ts';
import { pictureName } from '../picture/drawn/names.ts';
import { failureModelOf } from '../verdict/analysis/structure/failure-model.ts';
import { networkNeedsOf } from '../verdict/unknown/network-needs.ts';
import { joinSentences, type Inline } from './blocks/inline.ts';
import { listHostNames } from './host-requirements.ts';
import { apiRecordOf, isSiteFailoverOpen, siteFailoverRequests } from './network-section.ts';

const texts = localizedTexts({
  reserve: 'Reserve {address} for the VIP {name}, and exclude it from the DHCP range.',
  reserveAny:
    'Reserve an address for the VIP {name} on the same subnet as {hosts}, outside the DHCP range.',
  appliance: 'Set up the load balancer {name} as described under “Network”.',
  redundant: 'It must survive the loss of any one device.',
  devices: 'Place the load balancer devices as follows: {devices}.',
  device: { en: '{name} in {location}', as: 'where to keep a device' },
  takeover: 'If a device fails, another must take over within {seconds} s.',
  failover:
    'If a site is lost, the load balancer’s address must fail over to another site. The design does not specify how.',
  vlan: 'The load balancer’s address needs {vlan}.',
  cloud: 'Set up the cloud load balancer {name}.',
  cloudIn: 'Set up the cloud load balancer {name} in {zones}.',
  crossZone: 'Cross-zone load balancing must be enabled.',
  forward: 'Forward TCP\u00A0{port} to TCP\u00A0{target} on {hosts}, and pass TLS through.',
  readyz: 'The health check must send HTTPS GET /readyz and expect status 200.',
  port: 'The health check must test only the TCP port.',
  record: 'Point the DNS name {name} to {addresses}.',
  recordAny: 'Point a DNS name for the API to {addresses}.',
  addressOf: 'the {count|address|addresses} of {names}',
  all: 'Return all addresses in each DNS response, so that clients can try another address if one fails.',
  checked:
    'Check each address every {interval} s (GSLB), and omit it from DNS responses after {fall} failed checks. If every address fails, return all of them.',
  ttl: 'Set the TTL to {seconds} s.',
  servers:
    'The DNS servers for this name must run outside the cluster and survive the loss of any one location.',
});

/** The requirements of all endpoints, and the DNS record of the API. */
export function endpointRequirements(index: TopologyIndex): Message[] {
  return [
    ...index.topology.endpoints.flatMap((each) => requirementsOfEndpoint(index, each)),
    ...aliasRequirement(index),
  ];
}

function requirementsOfEndpoint(index: TopologyIndex, endpoint: Endpoint): Message[] {
  switch (endpoint.kind) {
    case 'vip':
    case 'kube-vip':
      return vipReservation(index, endpoint);
    case 'external-lb':
      return [applianceRequirement(index, endpoint)];
    case 'cloud-lb':
      return [cloudRequirement(index, endpoint)];
    case 'dns':
      return dnsRequirement(index, endpoint);
    // These run entirely on the cluster’s own hosts.
    case 'node-proxy':
    case 'direct':
      return [];
  }
}

function vipReservation(index: TopologyIndex, vip: VirtualIp): Message[] {
  const holders = vipHostsOf(index, vip);
  if (holders.length === 0) return [];
  const data = { address: vip.address, name: pictureName(vip) };
  return [
    hasNoRealAddress(vip)
      ? message(texts.reserveAny, { name: data.name, hosts: listHostNames(index, holders) })
      : message(texts.reserve, data),
  ];
}

function applianceRequirement(index: TopologyIndex, balancer: ExternalLoadBalancer): Message {
  const { id, devices, siteFailover = 'none', takeover } = balancer;
  const placed = devices.flatMap(({ name, failureDomain = '' }) => {
    const location = index.domains.get(failureDomain);
    return location ? message(texts.device, { name, location: pictureName(location) }) : [];
  });
  const vlan = networkNeedsOf(index).find(({ fact }) => fact.element === id)?.what;
  const isRedundant = devices.length !== 1;
  return joinSentences(
    message(texts.appliance, { name: pictureName(balancer) }),
    isRedundant && texts.redundant,
    placed.length > 0 && message(texts.devices, { devices: joinWithAnd(placed) }),
    isRedundant && takeover !== undefined && message(texts.takeover, { seconds: takeover }),
    vlan
      ? message(texts.vlan, { vlan })
      : siteFailover !== 'none' && siteFailoverRequests[siteFailover],
    isSiteFailoverOpen(index, balancer) && texts.failover,
  );
}

/** The locations and the health check with which the analysis models an endpoint. */
function asModelled(index: TopologyIndex, { id }: Endpoint) {
  const { structure, endpointTargetIds, units } = failureModelOf(index);
  const plan = structure.endpointTargets[endpointTargetIds.indexOf(id)];
  const homes = [...(plan?.homes ?? [])];
  const isReadyz = plan?.checksReadyz ?? plan?.checksPort === false;
  return {
    locations: homes.flatMap((unit) => index.domains.get(units.domainOf(unit) ?? '') ?? []),
    check: isReadyz ? texts.readyz : texts.port,
  };
}

function cloudRequirement(index: TopologyIndex, balancer: CloudLoadBalancer): Message {
  const { locations, check } = asModelled(index, balancer);
  const targets = backendsOf(index, balancer.id).map(({ component }) => component);
  return joinSentences(
    message(locations.length > 0 ? texts.cloudIn : texts.cloud, {
      name: pictureName(balancer),
      zones: joinWithAnd(locations.map(pictureName)),
    }),
    locations.length > 1 && balancer.crossZone !== false && texts.crossZone,
    targets.length > 0 &&
      message(texts.forward, {
        port: String(balancer.port),
        target: String(portOf(index, targets[0])),
        hosts: listHostNames(index, hostsOf(index, targets)),
      }),
    check,
  );
}

const recordRequirement = (name: string | undefined, addresses: Inline): Message =>
  name === undefined
    ? message(texts.recordAny, { addresses })
    : message(texts.record, { name, addresses });

function dnsRequirement(index: TopologyIndex, endpoint: DnsEndpoint): Message[] {
  const targets = backendsOf(index, endpoint.id).map(({ component }) => component);
  const hosts = hostsOf(index, targets);
  if (hosts.length === 0) return [];
  const label = pictureName(endpoint);
  const { name, addresses } =
    buildSite(index).endpoint.endpoint === endpoint
      ? apiRecordOf(index)
      : { name: label.includes('.') && !isExampleName(label) ? label : undefined };
  const ofHosts = { count: hosts.length, names: listHostNames(index, hosts) };
  const isChecked = isHealthCheckedDns(endpoint);
  return [
    joinSentences(
      recordRequirement(name, addresses ?? message(texts.addressOf, ofHosts)),
      isChecked ? message(texts.checked, dnsCheckTimers) : hosts.length > 1 && texts.all,
      isChecked && asModelled(index, endpoint).check,
      (isChecked || endpoint.ttl !== undefined) &&
        message(texts.ttl, { seconds: timeToLiveOf(endpoint) }),
      texts.servers,
    ),
  ];
}

/** The API’s name, if it is only an alias for the address of another kind of endpoint. */
function aliasRequirement(index: TopologyIndex): Message[] {
  const { endpoint } = buildSite(index).endpoint;
  const { name, addresses } = apiRecordOf(index);
  if (addresses === undefined || endpoint?.kind === 'dns') return [];
  // While the address is not known, the record has the name of the endpoint instead.
  const isName = endpoint !== undefined && addresses === pictureName(endpoint);
  const target = isName ? message(texts.addressOf, { count: 1, names: addresses }) : addresses;
  return [recordRequirement(name, target)];
}
