import { blankTopology } from '../../../design/model/blank-topology.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { DesignStorage } from '../../platform/storage/design-storage.ts';
import { newId } from '../../platform/storage/new-id.ts';
import { storageErrorMessage } from '../../platform/storage/storage-fault.ts';
import { readStoredDesign, type StoredDesign } from '../../platform/storage/stored-design.ts';
import type { SessionStore } from '../../store/session-store.ts';

const texts = localizedTexts({
  noStorage:
    'This browser cannot save designs right now ({error}). Save to a file before you leave.',
  damaged:
    'Your last design could not be read: {reason} The stored copy is unchanged. To recover the readable parts, click the design’s name at the top.',
});

/** Maximum number of stored designs to try, in case some are damaged. */
const maxCandidates = 20;

export interface FirstDesign {
  readonly id: string;
  readonly topology: Topology;
  /** Whether the storage could be read. */
  readonly stored: boolean;
}

/**
 * Chooses the first design: the one that this tab had open before a reload, or the one edited last
 * on this device. Reports damaged designs.
 */
export async function loadInitialDesign(
  storage: DesignStorage,
  session: SessionStore,
  ofTab: string | null,
): Promise<FirstDesign> {
  const { notify } = session.getState();
  try {
    // If recovery fails, for example on a full disk, earlier saves are still there.
    await storage.recover().catch(() => undefined);
    const own = ofTab === null ? undefined : await storage.load(ofTab);
    // Empty designs are not saved, so a missing one was empty.
    if (ofTab !== null && own === undefined) return { ...emptyDesign(), id: ofTab };
    const candidates = own?.trashedAt === undefined && own !== undefined ? [own] : [];
    const found = await firstReadableDesign([
      ...candidates,
      ...(await storage.listNewest(maxCandidates)),
    ]);
    if (found.damage !== undefined)
      notify('error', message(texts.damaged, { reason: found.damage }));
    return found.design ?? emptyDesign();
  } catch (error) {
    notify('warning', message(texts.noStorage, { error: storageErrorMessage(error) }));
    return { ...emptyDesign(), stored: false };
  }
}

function emptyDesign(): FirstDesign {
  return { id: newId(), topology: blankTopology(), stored: true };
}

async function firstReadableDesign(
  designs: readonly StoredDesign[],
): Promise<{ readonly design?: FirstDesign; readonly damage?: Message | undefined }> {
  let damage: Message | undefined;
  for (const stored of designs) {
    const reading = await readStoredDesign(stored);
    if (reading.ok) {
      return { design: { id: stored.id, topology: reading.topology, stored: true }, damage };
    }
    damage ??= reading.message;
  }
  return { damage };
}
