import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { replaceAddressesInText } from '../design/model/network/addresses-in-text.ts';
import { servicesOf } from '../design/services/services.ts';
import { addressMask, shownDesign, type ShownDesign } from '../picture/shown-design.ts';
import { addressesOfService } from './service-connections.ts';

/**
 * Like `shownDesign`. Without addresses, `shownText` also hides what only tables can contain: the DNS
 * names of services, and a text that is a backup target or a DNS server.
 */
export function designForTables(
  design: TopologyIndex,
  hasAddresses: boolean,
): Pick<ShownDesign, 'index' | 'shownText'> {
  const { index, shownText } = shownDesign(design, hasAddresses);
  if (hasAddresses) return { index, shownText: (text) => text };
  const { hosts, network, etcdClusters } = index.topology;
  const settings = new Set([
    ...network.dnsServers,
    ...etcdClusters.flatMap(({ backupTarget }) => backupTarget || []),
  ]);
  // A host keeps its DNS name.
  const hostNames = new Set(hosts.map(({ name }) => name.toLowerCase()));
  const names = new Set(
    servicesOf(design)
      .flatMap(addressesOfService)
      .map((each) => each.replace(/^\*\./, ''))
      .filter((each) => each.includes('.') && !hostNames.has(each)),
  );
  return {
    index,
    shownText: (text) =>
      settings.has(text)
        ? addressMask
        : replaceAddressesInText(shownText(text), names, () => addressMask),
  };
}
