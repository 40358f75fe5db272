import { domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import { vipHostsOf, vipHostsOutsideSubnet, virtualIps } from '../design/graph/virtual-ips.ts';
import { joinWithAnd } from '../design/model/join-list.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { pictureName } from '../picture/drawn/names.ts';

const texts = localizedTexts({ subnet: 'Assumes that {zones} share a subnet.' });

/**
 * A note for each VIP whose hosts span zones, saying that these zones are assumed to share a
 * subnet.
 */
export function sharedSubnetNotes(index: TopologyIndex): readonly Message[] {
  return virtualIps(index).flatMap((vip) => {
    const zones = new Set(
      vipHostsOf(index, vip).flatMap((host) => domainOfKind(index, host, 'zone') ?? []),
    );
    if (zones.size < 2 || vipHostsOutsideSubnet(index, vip).length > 0) return [];

    return [message(texts.subnet, { zones: joinWithAnd(Array.from(zones, pictureName)) })];
  });
}
