import type { Topology } from '../../../design/model/topology.ts';
import { hashOfVersion, newVersion } from './new-version.ts';
import type { VersionStorage } from './version-storage.ts';

/**
 * Saves an exported design as a version, unless the last export had the same files. If the user has
 * said that the last export is not running, it becomes a candidate again, because it may be deployed now.
 */
export async function saveExportAsVersion(
  versions: Pick<VersionStorage, 'list' | 'add'>,
  designId: string,
  topology: Topology,
  name = '',
): Promise<void> {
  const version = newVersion(designId, topology, { name, note: '', origin: 'export' });
  const last = (await versions.list(designId)).find(({ origin }) => origin === 'export');
  if (last === undefined || hashOfVersion(last) !== hashOfVersion(version)) {
    await versions.add(version);
  } else if (last.isRunning === false) {
    await versions.add({ ...version, id: last.id, name: last.name || name, note: last.note });
  }
}
