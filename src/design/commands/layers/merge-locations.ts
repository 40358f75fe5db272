import { devicesOf } from '../../model/load-balancing/devices.ts';
import type { DesignDraft } from '../draft.ts';

/**
 * Merges the location `goes` into `stays`, with its hosts, inner domains, storage, lines, notes and network
 * settings.
 */
export function mergeLocations(draft: DesignDraft, stays: string, goes: string): void {
  const { topology, domainsIn, domainsBehind } = draft.index;
  const { hosts, endpoints, network, notes = [] } = topology;
  const mergedId = (id: string): string => (id === goes ? stays : id);
  for (const { id, failureDomain } of [...hosts, ...endpoints.flatMap(devicesOf)]) {
    if (failureDomain === goes) draft.run({ type: 'move-host', host: id, failureDomain: stays });
  }
  for (const { id } of domainsIn.get(goes) ?? []) {
    draft.run({ type: 'move-failure-domain', domain: id, parent: stays });
  }
  for (const { id, kind } of domainsBehind.get(goes) ?? []) {
    if (kind === 'storage') draft.run({ type: 'move-failure-domain', domain: id, parent: stays });
    else if (id !== stays) draft.patch('failureDomains', id, { through: stays });
  }
  for (const each of endpoints) {
    if (each.kind === 'cloud-lb' && each.zones.includes(goes))
      draft.patch('endpoints', each.id, { zones: [...new Set(each.zones.map(mergedId))] });
  }
  for (const { id, on } of notes)
    if (on === goes) draft.run({ type: 'update-note', id, on: stays });
  const withMergedDomain = (each: { readonly failureDomain?: string | undefined }): object =>
    each.failureDomain === goes ? { ...each, failureDomain: stays } : each;
  const { hostSubnets, firewalls, roundTripTimes } = network;
  // If both locations have a firewall, or a round-trip time to the same third location, the value
  // of `stays` is kept.
  const hasFirewall = firewalls.some(({ failureDomain }) => failureDomain === stays);
  const timed = new Set(roundTripTimes.map((each) => [each.from, each.to].toSorted().join()));
  const patch = {
    hostSubnets: hostSubnets.map(withMergedDomain),
    firewalls: hasFirewall ? firewalls : firewalls.map(withMergedDomain),
    roundTripTimes: roundTripTimes.map((each) => {
      const ends = { from: mergedId(each.from), to: mergedId(each.to) };
      const isNew = ends.from !== ends.to && !timed.has([ends.from, ends.to].toSorted().join());
      return isNew ? { ...each, ...ends } : each;
    }),
  };
  draft.run({ type: 'update-settings', part: 'network', patch });
  draft.run({ type: 'remove', ids: [goes] });
}
