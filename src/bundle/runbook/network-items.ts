import { command } from '../../format/shell.ts';
import { crossingOf, declaredFirewalls, requiredFlows } from '../../design/graph/flows.ts';
import { vipMembers, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { rangeContains } from '../../design/model/address-range.ts';
import { canonicalIp } from '../../design/model/ip.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { ExportContext } from '../exporter.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { onAll } from '../shell/remote.ts';
import { commands, say, type StepItem } from '../shell/step.ts';

/** Lists necessary settings outside the bundle: firewalls between locations, DHCP, DNS. */
export function networkItems(context: ExportContext): StepItem[] {
  return [...firewallItems(context.index), ...dhcpItems(context.index), ...dnsItems(context)];
}

function firewallItems(index: TopologyIndex): StepItem[] {
  return declaredFirewalls(index).flatMap((firewall) => {
    const needed = new Set(
      requiredFlows(index).flatMap((flow) =>
        crossingOf(flow, firewall) === undefined ? [] : [`tcp/${flow.port}`],
      ),
    );
    for (const endpoint of index.topology.endpoints) {
      if (endpoint.kind !== 'vip') continue;
      const sides = vipMembers(index, endpoint).map(({ host }) => firewall.inside.has(host));
      if (sides.includes(true) && sides.includes(false)) needed.add('vrrp');
    }
    if (needed.size === 0) return [];
    const name = firewall.domain.name;
    const list = [...needed].map(inlineCode);
    return [
      say(
        {
          en: 'The firewall for “{name}” must allow this traffic between the hosts of this design: {list}.',
        },
        { name, list },
      ),
    ];
  });
}

function dhcpItems({ topology }: TopologyIndex): StepItem[] {
  const { dhcpRanges } = topology.network;
  return topology.endpoints.flatMap((endpoint) => {
    if (endpoint.kind !== 'vip' && endpoint.kind !== 'kube-vip') return [];
    const address = canonicalIp(endpoint.address);
    if (address === undefined) return [];
    const range = dhcpRanges.find((each) => rangeContains(each, address));
    if (range === undefined) return [];
    const [vip, pool] = [inlineCode(address), inlineCode(range)];
    return [say({ en: 'Exclude {vip} from the DHCP range {pool}.' }, { vip, pool })];
  });
}

function dnsItems({ site, index }: ExportContext): StepItem[] {
  const name = site.endpoint.host === undefined ? undefined : dnsName(site.endpoint.host);
  const servers = index.topology.network.dnsServers.flatMap((each) => canonicalIp(each) ?? []);
  if (name === undefined || servers.length === 0) return [];
  return [
    say({ en: 'Every DNS server resolves the API endpoint’s name.' }),
    commands(...new Set(servers.map((server) => command('nslookup', name, server)))),
  ];
}

/** Asks the masters for the API endpoint's name. The operator's machine can have another DNS. */
export function nameChecks({ site }: ExportContext): StepItem[] {
  const { host } = site.endpoint;
  return [
    say({
      en: 'The masters can resolve the name. The load balancer has no healthy member until the first master runs.',
    }),
    ...(host === undefined || site.controlPlanes.length === 0
      ? []
      : [commands(onAll(site.controlPlanes, command('getent', 'ahosts', host)))]),
  ];
}
