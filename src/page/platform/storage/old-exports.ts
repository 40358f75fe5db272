import { gunzipSync, strFromU8 } from 'fflate';
import { deleteDB, type DBSchema } from 'idb';
import { lazyDatabase } from './database.ts';

/** The last downloaded bundle of a design, as earlier releases stored it. */
interface OldExport {
  readonly designId: string;
  readonly exportedAt: number;
  /** The files as JSON, compressed with gzip. */
  readonly packed: ArrayBuffer;
}

interface ExportedVersion {
  readonly id: string;
  readonly designId: string;
  readonly name: string;
  readonly note: string;
  readonly savedAt: number;
  readonly origin: 'export';
  readonly text: string;
}

interface OldSchema extends DBSchema {
  exports: { key: string; value: OldExport };
}

const name = 'quorate-exports';

/** Turns the bundles that earlier releases stored into versions, and then deletes their database. */
export async function migrateOldExports(
  add: (version: ExportedVersion) => Promise<void>,
): Promise<void> {
  const database = await lazyDatabase<OldSchema>(name, () => undefined)();
  const rows = database.objectStoreNames.contains('exports')
    ? await database.getAll('exports')
    : [];
  for (const row of rows) {
    const text = unpackTopologyText(row);
    const { designId, exportedAt: savedAt } = row;
    // The id is deterministic, so that two tabs that migrate at once write the same version.
    const id = `export-${designId}-${savedAt}`;
    if (text !== undefined) {
      await add({ id, designId, name: '', note: '', savedAt, origin: 'export', text });
    }
  }
  // Do not wait: another tab may block the deletion, and nothing depends on it.
  deleteDB(name).catch(() => undefined);
}

/** The text of `topology.json` in an old export. Undefined if the bundle is damaged. */
function unpackTopologyText({ packed }: OldExport): string | undefined {
  try {
    const text = strFromU8(gunzipSync(new Uint8Array(packed)));
    const files = JSON.parse(text) as readonly { path: string; content: string }[];
    return files.find(({ path }) => path === 'topology.json')?.content;
  } catch {
    return undefined;
  }
}
