import {
  firstFirewallCrossing,
  declaredFirewalls,
  requiredTcpFlows,
} from '../../design/graph/flows.ts';
import { vipMembers, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { rangeContains } from '../../design/model/network/address-range.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import { hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import { hostsRunningCni, pluginForFirewalls } from '../../design/site/plugin-traffic.ts';
import { urlHost } from '../../design/site/site.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { ExportContext } from '../exporter.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { onAll } from '../shell/remote.ts';
import {
  stepCommands,
  stepText,
  stepReminder,
  type StepItem,
  type StepCommands,
} from '../shell/step.ts';

/** Lists necessary settings outside the bundle: firewalls between locations, DHCP. */
export function firewallAndDhcpItems(context: ExportContext): StepItem[] {
  return [...openFirewallItems(context.index), ...dhcpExclusionItems(context.index)];
}

function openFirewallItems(index: TopologyIndex): StepItem[] {
  const nodes = hostsRunningCni(index);
  const { ports = [] } = pluginForFirewalls(index.topology) ?? {};
  return declaredFirewalls(index).flatMap((firewall) => {
    const needed = new Set(
      requiredTcpFlows(index).flatMap((flow) =>
        firstFirewallCrossing(flow, firewall) === undefined ? [] : [`tcp/${flow.port}`],
      ),
    );
    for (const endpoint of index.topology.endpoints) {
      if (endpoint.kind !== 'vip') continue;
      const sides = vipMembers(index, endpoint).map(({ host }) => firewall.inside.has(host));
      if (sides.includes(true) && sides.includes(false)) needed.add('vrrp');
    }
    if (firstFirewallCrossing({ from: nodes, to: nodes }, firewall) !== undefined)
      for (const { protocol, port } of ports) needed.add(`${protocol}/${port}`);
    if (needed.size === 0) return [];
    const name = firewall.domain.name;
    const list = [...needed].map(inlineCode);
    return [
      stepText(
        {
          en: 'The firewall for “{name}” must allow the following traffic between the hosts in this design: {list}.',
        },
        { name, list },
      ),
    ];
  });
}

function dhcpExclusionItems({ topology }: TopologyIndex): StepItem[] {
  const { dhcpRanges } = topology.network;
  return topology.endpoints.flatMap((endpoint) => {
    if (!hasHolders(endpoint)) return [];
    const address = canonicalIp(endpoint.address);
    if (address === undefined) return [];
    const range = dhcpRanges.find((each) => rangeContains(each, address));
    if (range === undefined) return [];
    const [vip, pool] = [inlineCode(address), inlineCode(range)];
    return [stepReminder({ en: 'Exclude {vip} from the DHCP range {pool}.' }, { vip, pool })];
  });
}

/**
 * Returns a check that every master resolves the API's name to all its addresses. It runs on the
 * masters, because the operator's computer can use other DNS servers.
 */
export function apiNameLookupCheck({ site }: ExportContext): string[] {
  const { host, addresses } = site.endpoint;
  if (host === undefined || dnsName(host) === undefined || site.controlPlanes.length === 0)
    return [];
  const look = `found=$(getent ahosts ${host}) || { echo "${host} is unknown"; exit 1; }`;
  const has = `echo "$found" | grep -q "^$wanted " || { echo "${host} does not resolve to $wanted"; exit 1; }`;
  const compare =
    addresses.length === 0 ? '' : `; for wanted in ${addresses.join(' ')}; do ${has}; done`;
  return [onAll(site.controlPlanes, `${look}${compare}`)];
}

/**
 * Returns a check that the masters can connect to the load balancer. Without a healthy member, it
 * closes the connection at once, so curl's exit codes 35, 52, 55 and 56 count as success.
 */
export function balancerConnectCheck(context: ExportContext): StepCommands | undefined {
  const { controlPlanes, endpoint } = context.site;
  if (endpoint.host === undefined || controlPlanes.length === 0) return undefined;
  const url = `https://${urlHost(endpoint.host)}:${endpoint.port}/readyz`;
  const ask = `curl -gksS -m 10 -o /dev/null "${url}"; case $? in 0 | 35 | 52 | 55 | 56) ;; *) exit 1 ;; esac`;
  return stepCommands(...apiNameLookupCheck(context), onAll(controlPlanes, ask));
}

/**
 * Returns the “Verify” part of a step in which a cloud or external load balancer is set up by hand.
 */
export function balancerChecks(context: ExportContext): StepItem[] {
  const accepts = balancerConnectCheck(context);
  return [
    stepText({
      en: 'The masters can connect to the load balancer. It has no healthy backends until the first master is running. If your load balancer refuses connections while it has none, skip this check.',
    }),
    ...(accepts === undefined ? [] : [accepts]),
  ];
}
