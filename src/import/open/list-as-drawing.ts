import type { ListChoices } from '../../design/commands/table/list-row.ts';
import { withListedHosts } from '../../design/commands/table/draw-list.ts';
import { emptyTopology } from '../../design/model/topology.ts';
import { importConfigs, type GivenConfig } from '../configs/read-configs.ts';
import type { ImportCandidate } from '../import-candidate.ts';
import { hostsFileAsList } from './hosts-file-list.ts';

/**
 * Turns the import of a host list into the design of a new cluster, so that no config files are
 * reported as missing. Any other import is returned unchanged.
 */
export function hostListAsNewDesign(candidate: ImportCandidate): ImportCandidate {
  const { result } = candidate;
  if (!result.ok || result.design.listNotes === undefined) return candidate;
  const { name, topology: listed, listNotes: notes } = result.design;
  const topology = withListedHosts(emptyTopology(name), listed);
  // Omits guessed elements from the review, because the design already asks about an assumed etcd.
  const elements = result.design.elements.filter(({ confidence }) => confidence === 'sure');
  return {
    ...candidate,
    result: { ok: true, design: { ...result.design, topology, notes, elements } },
  };
}

/**
 * Like {@link hostListAsNewDesign}, but also treats `/etc/hosts` as a host list.
 * @param config the imported file, if there is only one
 */
export async function hostFileAsNewDesign(
  candidate: ImportCandidate,
  config?: GivenConfig,
  choices?: ListChoices,
): Promise<ImportCandidate> {
  const hostsFile = config && hostsFileAsList(config);
  if (config === undefined || !(hostsFile ?? choices)) return hostListAsNewDesign(candidate);
  const { text = config.text, notes: first = [] } = hostsFile ?? {};
  const { result } = hostListAsNewDesign(
    await importConfigs([{ ...config, text, list: choices ?? {} }]),
  );
  if (!result.ok) return { ...candidate, result };
  const notes = [...first, ...result.design.notes];
  return { ...candidate, result: { ok: true, design: { ...result.design, notes } } };
}
