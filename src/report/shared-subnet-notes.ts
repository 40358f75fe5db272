import { indexWithoutAssumptions } from '../design/graph/stated.ts';
import { domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import { isVipOnOneNetwork, vipHostsOf, virtualIps } from '../design/graph/virtual-ips.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { pictureName } from '../picture/drawn/names.ts';
import { vipHostsOutsideSubnet } from '../design/graph/vip-subnets.ts';

const texts = localizedTexts({
  subnet: 'Assumes that an address can move between {zones} by ARP.',
});

/** A note for each VIP that is only assumed to move between the zones of its hosts. */
export function sharedSubnetNotes(index: TopologyIndex): readonly Message[] {
  return virtualIps(index).flatMap((vip) => {
    const zones = new Set(
      vipHostsOf(index, vip).flatMap((host) => domainOfKind(index, host, 'zone') ?? []),
    );
    if (zones.size < 2 || vipHostsOutsideSubnet(index, vip).length > 0) return [];
    if (isVipOnOneNetwork(indexWithoutAssumptions(index), vip)) return [];
    return [message(texts.subnet, { zones: joinWithAnd(Array.from(zones, pictureName)) })];
  });
}
