import { soleControlPlaneZone } from '../../../design/graph/domains.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import {
  localizedTexts,
  message,
  type Message,
  type Localized,
} from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { OwnDowntime } from './analysis.ts';
import { withPartialOutageNote, downtimeText, roughDowntime } from './availability-text.ts';

const texts = localizedTexts({
  zone: 'Outages of an entire zone are not counted, because the design has no zones.',
  region: 'Outages of the entire region are not counted.',
  regionAdds: 'Outages of the entire region are not counted. They would add {time}.',
  partial: 'Partial outages count as full downtime.',
  unmeasured:
    'This downtime figure is not based on measurements. For services that a provider runs, Quorate uses an estimate or the level at which the SLA pays a refund.',
});

/**
 * Whether a design has neither zones nor regions. Its downtime then needs a caveat, because it
 * counts no site failures and looks too low.
 */
export function lacksZones({ failureDomains }: Topology): boolean {
  return failureDomains.every(({ kind }) => kind !== 'zone' && kind !== 'region');
}

/**
 * Returns the caveats for a downtime figure: which failures it omits, and whether it rests on SLAs
 * or guesses.
 */
export function downtimeNotes(
  topology: Topology,
  own: OwnDowntime | undefined,
): readonly Message[] {
  const isRegional = topology.failureDomains.filter(({ kind }) => kind === 'region').length < 2;
  const adds = own?.regionMinutesPerYear ?? 0;
  return [
    ...(own?.countsPartial === true ? [message(texts.partial)] : []),
    ...(lacksZones(topology) ? [message(texts.zone)] : []),
    ...(adds > 0 ? [message(texts.regionAdds, { time: downtimeText(adds) })] : []),
    ...(adds === 0 && isRegional && !lacksZones(topology) ? [message(texts.region)] : []),
    ...(own?.isMeasured === false ? [message(texts.unmeasured)] : []),
  ];
}

const withoutZones: Localized = { en: '{downtime}, excluding zone failures' };
const oneZone: Localized = { en: '{downtime}, all in one zone' };

/**
 * Describes the downtime with its main caveat: “About 1 minute down a year, without zone failures”.
 */
export function describeOwnDowntime(topology: Topology, own: OwnDowntime): Message {
  const downtime = withPartialOutageNote(roughDowntime(own), own);
  if (!own.isMeasured) return downtime;
  if (lacksZones(topology)) return message(withoutZones, { downtime });
  // Count the zones first, to avoid the slower `indexTopology`. The page calls this after each
  // edit.
  const zones = topology.failureDomains.filter(({ kind }) => kind === 'zone');
  return zones.length === 1 && soleControlPlaneZone(indexTopology(topology))
    ? message(oneZone, { downtime })
    : downtime;
}
