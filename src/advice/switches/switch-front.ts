import type { DesignDraft } from '../../design/commands/draft.ts';
import { areBalancersOnMasters } from '../../design/commands/layers/front-names.ts';
import type { FrontKind } from '../../design/commands/layers/front.ts';
import { addComponentToHost } from '../../design/commands/layers/grow.ts';
import { setCloud } from '../../design/commands/layers/set-cloud.ts';
import { removeWithHosts } from '../../design/commands/layers/shrink.ts';
import { freeAddressInSharedSubnet } from '../../design/commands/parts/proposed-addresses.ts';
import { nextVrrpPriority } from '../../design/commands/wiring/add-load-balancer.ts';
import { hostsOf } from '../../design/graph/domains.ts';
import { apiEndpointOf, apiNameOf } from '../../design/graph/endpoint-target.ts';
import { vipEndpoints } from '../../design/graph/load-balancing.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { vipHostsOutsideSubnet } from '../../design/graph/vip-subnets.ts';
import { cloudWithSign, type Cloud } from '../../design/model/network/providers.ts';
import { hasNoRealAddress, isExampleName } from '../../design/model/provenance/placeholders.ts';
import { hasDevices } from '../../design/model/schema/endpoint-traits.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { applyLoadBalancingChoice } from '../choose-front.ts';

export interface FrontVariant {
  /** A switch to make first, because `dnsChecked` neither adds nor removes load balancers. */
  readonly via?: 'dns' | 'dnsMasters';
  readonly cloud?: Cloud;
}

/**
 * The page's ordinary switch to `front`. Unlike in `quorate edit`, `pair` always means load
 * balancers on their own hosts, appliances keep the locations of the hosts that they replace, and a
 * typed address stays even if its new holders are in another subnet.
 * @param only ID of the endpoint to replace, if the others must stay
 */
export function switchFront(
  draft: DesignDraft,
  front: FrontKind,
  { via, cloud }: FrontVariant = {},
  only?: string,
): void {
  const before = draft.index;
  const at = before.topology.endpoints.findIndex(({ id }) => id === only);
  const wasOnMasters = areBalancersOnMasters(before);
  if (front === 'pair' && wasOnMasters && only === undefined)
    removeWithHosts(draft, before.loadBalancers);
  if (via !== undefined) applyLoadBalancingChoice(draft, via, only);
  // `onMasters` itself would also replace the load balancers that are on the masters already.
  const isMoved =
    front === 'onMasters' && before.loadBalancers.length > 0 && before.controlPlanes.length > 1;
  if (isMoved) moveBalancersToMasters(draft);
  const id = draft.index.topology.endpoints[at]?.id;
  applyLoadBalancingChoice(draft, isMoved ? 'pair' : front, id, true);
  if (cloud !== undefined) setCloud(draft, cloud);
  if (wasOnMasters !== areBalancersOnMasters(draft.index)) keepBalancerSettings(draft, before);
  if (front === 'onMasters' && !wasOnMasters) suggestVipForMasters(draft);
  keepDeviceLocations(draft, before);
  if (only === undefined) keepOwnDnsName(draft, before);
}

/** Keeps the company's name that was typed as a cloud load balancer's address, as the API's name. */
function keepOwnDnsName(draft: DesignDraft, before: TopologyIndex): void {
  const [old, now] = [before, draft.index].map(apiEndpointOf);
  const endpoint = old?.kind === 'cloud-lb' && apiNameOf(before) === '' && dnsName(old.address);
  if (!endpoint || isExampleName(endpoint) || cloudWithSign('balancerName', endpoint)) return;
  if (now?.['address'] !== old.address)
    draft.run({ type: 'update-settings', part: 'cluster', patch: { endpoint } });
}

/** Adds before it removes, so that no id is used again, which a preview would show as a change. */
function moveBalancersToMasters(draft: DesignDraft): void {
  const { loadBalancers, controlPlanes } = draft.index;
  const kept = loadBalancers.filter(({ host }) => controlPlanes.some((each) => each.host === host));
  const leaving = loadBalancers.filter((each) => !kept.includes(each));
  const added = controlPlanes
    .filter(({ host }) => !kept.some((each) => each.host === host))
    .map(({ host }) => addComponentToHost(draft, host, 'load-balancer'));
  removeWithHosts(draft, leaving);
  for (const id of added) {
    draft.patch('components', id, { priority: nextVrrpPriority(kept) });
    kept.push(...draft.index.loadBalancers.filter((each) => each.id === id));
  }
}

/** Replaces the placeholder address of a VIP that no master could hold, because it is in another subnet. */
function suggestVipForMasters(draft: DesignDraft): void {
  const { index } = draft;
  const masters = hostsOf(index, index.controlPlanes);
  for (const vip of vipEndpoints(index)) {
    if (!hasNoRealAddress(vip)) continue;
    const strays = vipHostsOutsideSubnet(index, vip).map(({ host }) => host);
    const address = freeAddressInSharedSubnet(index, masters);
    if (address === undefined || !masters.every((each) => strays.includes(each))) continue;
    draft.run({
      type: 'update-element',
      collection: 'endpoints',
      id: vip.id,
      patch: { address },
      placeholder: true,
    });
  }
}

/** Gives load balancers that moved onto or off the masters the settings of the former ones. */
function keepBalancerSettings(draft: DesignDraft, before: TopologyIndex): void {
  const [former] = before.loadBalancers;
  if (former === undefined) return;
  const individual = ['id', 'kind', 'host', 'name', 'priority', 'faults'];
  // On a master, the API server's port is taken.
  if (former.port === before.topology.cluster.apiServerPort) individual.push('port');
  const settings = Object.entries(former).filter(([name]) => !individual.includes(name));
  for (const { id } of draft.index.loadBalancers)
    draft.patch('components', id, Object.fromEntries(settings));
}

function keepDeviceLocations(draft: DesignDraft, before: TopologyIndex): void {
  const places = new Map(before.topology.hosts.map((host) => [host.name, host.failureDomain]));
  for (const { id, devices } of draft.index.topology.endpoints.filter(hasDevices)) {
    if (before.endpoints.get(id)?.kind === 'external-lb') continue;
    const placed = devices.map((each) => {
      const failureDomain = places.get(each.name);
      return failureDomain === undefined ? each : { ...each, failureDomain };
    });
    draft.patch('endpoints', id, { devices: placed });
  }
}
