import { diffTopologies, type ElementChange } from '../../design/diff/diff-topologies.ts';
import { withLinkIdsOf } from '../../design/diff/link-ids.ts';
import { changesIn } from '../../design/diff/list-changes.ts';
import { applyChanges } from '../../design/diff/take-changes.ts';
import { importConfigs, type GivenConfig } from '../configs/read-configs.ts';
import { idsIn, usedIds } from '../../design/model/ids.ts';
import { findIntegrityIssues } from '../../design/model/integrity.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { withIdsOf } from '../../change/same-things.ts';
import { compareRunning, onlyKnown } from './compare-running.ts';

const texts = localizedTexts({
  onlyFiles: 'Only what these files say is compared.',
});

/**
 * The design with the values that the files of its running cluster have. Whatever the files do not say
 * stays as designed. Undefined if the files do not fit the design.
 */
export async function runningState(
  design: Topology,
  given: readonly GivenConfig[],
): Promise<{ readonly topology: Topology; readonly notes: readonly Message[] } | undefined> {
  const compared = await compareRunning(design, given);
  if (!compared.ok) return undefined;
  const aligned = (read: Topology): Topology =>
    withLinkIdsOf(withIdsOf(read, design, new Set()), design);
  const planned = aligned(compared.planned);
  const running = withinZonesOf(design, aligned(compared.running));
  const diff = onlyKnown(diffTopologies(planned, running), compared.gone);
  const designed = usedIds(design);
  const fits = ({ id, change }: ElementChange): boolean =>
    designed.has(id) !== (change === 'added');
  const changes = changesIn({ ...diff, elements: diff.elements.filter(fits) });
  const topology = await withStatesIn(given, applyChanges(design, running, changes));
  if (findIntegrityIssues(topology).length > 0) return undefined;
  const said = [...compared.differences, ...compared.notCompared].map((each) => each.message);
  return { topology, notes: [message(texts.onlyFiles), ...said, ...compared.notes] };
}

/** A stopped program is no setting, so the comparison does not bring it along. */
async function withStatesIn(given: readonly GivenConfig[], design: Topology): Promise<Topology> {
  const { result } = await importConfigs(given);
  const found = result.ok ? withIdsOf(result.design.topology, design, new Set()).hosts : [];
  const hosts = design.hosts.map((host) => {
    const faults = found.find(({ id }) => id === host.id)?.faults;
    return faults === undefined ? host : { ...host, faults };
  });
  return { ...design, hosts };
}

/** The files may name a zone that the design lacks. A new host from there has no location. */
function withinZonesOf({ failureDomains }: Topology, running: Topology): Topology {
  const zones = idsIn(failureDomains);
  const hosts = running.hosts.map((host) => {
    const { failureDomain = '', ...unplaced } = host;
    return zones.has(failureDomain) ? host : unplaced;
  });
  return { ...running, hosts };
}
