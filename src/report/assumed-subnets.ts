import { domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import { holdersOf, holdersOutsideSubnet, virtualIps } from '../design/graph/virtual-ips.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { pictureName } from '../picture/drawn/names.ts';

const texts = localizedTexts({ subnet: 'Assumes that {others} and {last} share a subnet.' });

/** What a reader must know to believe that a VIP moves between zones. */
export function assumedSubnets(index: TopologyIndex): readonly Message[] {
  return virtualIps(index).flatMap((vip) => {
    const zones = new Set(
      holdersOf(index, vip).flatMap((host) => domainOfKind(index, host, 'zone') ?? []),
    );
    if (zones.size < 2 || holdersOutsideSubnet(index, vip).length > 0) return [];
    const names = Array.from(zones, pictureName);
    return [message(texts.subnet, { others: names.slice(0, -1), last: names.at(-1) ?? '' })];
  });
}
