import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { BundleFile } from '../../../bundle/exporter.ts';
import { openExportStorage, type StoredExport } from '../export-storage.ts';

/** The last downloaded bundle of a design. */
export interface KeptExport extends Omit<StoredExport, 'packed'> {
  readonly files: readonly BundleFile[];
}

interface LastExportState {
  /** The design that `kept` belongs to. */
  readonly designId: string | null;
  /** Undefined until something shows it. Null if nothing was exported. */
  readonly kept: KeptExport | null | undefined;
}

const storage = openExportStorage();
const state = createStore<LastExportState>()(() => ({ designId: null, kept: undefined }));
/** The last download since the page opened, also for browsers without storage. */
let latest: StoredExport | null = null;

/** Stores a downloaded bundle. Without browser storage, it is remembered until the page closes. */
export async function keepExport(row: StoredExport): Promise<void> {
  latest = row;
  state.setState({ designId: row.designId, kept: undefined });
  try {
    await storage.save(row);
  } catch {
    // Without storage, there is nothing to compare with after a reload, but no work is lost.
  }
}

/** Forgets the downloaded bundle of a design. */
export async function forgetExport(designId: string): Promise<void> {
  if (latest?.designId === designId) latest = null;
  state.setState({ designId, kept: null });
  try {
    await storage.remove(designId);
  } catch {
    // Without storage, there is nothing to remove.
  }
}

async function load(designId: string): Promise<void> {
  const newest = latest;
  state.setState({ designId, kept: undefined });
  let kept: KeptExport | null = null;
  try {
    const row = newest?.designId === designId ? newest : await storage.load(designId);
    if (row !== undefined) {
      const { unpackFiles } = await import('../packed-files.ts');
      const { packed, ...rest } = row;
      kept = { ...rest, files: await unpackFiles(packed) };
    }
  } catch {
    // Storage is forbidden or damaged: continue as if nothing had been exported.
  }
  const isWanted = state.getState().designId === designId;
  if (isWanted && latest !== newest) await load(designId);
  else if (isWanted) state.setState({ kept });
}

/** The last downloaded bundle of a design. Null if there is none, undefined while loading. */
export function useLastExport(designId: string): KeptExport | null | undefined {
  const kept = useStore(state, (now) => (now.designId === designId ? now.kept : undefined));
  const isKnown = kept !== undefined;
  useEffect(() => {
    if (!isKnown) void load(designId);
  }, [designId, isKnown]);
  return kept;
}
