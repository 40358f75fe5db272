import type { Topology } from '../../design/model/topology.ts';
import { shortHashOfWritten } from '../../design/persistence/topology-hash.ts';
import { newVersion } from './new-version.ts';
import type { VersionStorage } from './version-storage.ts';

/** Saves an exported design as a version, unless the last export had the same files. */
export async function keepExport(
  versions: Pick<VersionStorage, 'list' | 'add'>,
  designId: string,
  topology: Topology,
): Promise<void> {
  const version = newVersion(designId, topology, { name: '', note: '', origin: 'export' });
  const last = (await versions.list(designId)).find(({ origin }) => origin === 'export');
  if (last !== undefined && shortHashOfWritten(last.text) === shortHashOfWritten(version.text)) {
    return;
  }
  await versions.add(version);
}
