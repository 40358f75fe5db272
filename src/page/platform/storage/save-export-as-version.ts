import type { Topology } from '../../../design/model/topology.ts';
import { hashOfVersion, newVersion } from './new-version.ts';
import type { VersionStorage } from './version-storage.ts';

/**
 * Saves an exported design as a version, unless the last export had the same files. If the user has
 * said that the last export is not running, it is saved again, because it may be deployed now.
 */
export async function saveExportAsVersion(
  versions: Pick<VersionStorage, 'list' | 'add'>,
  designId: string,
  topology: Topology,
  name = '',
): Promise<void> {
  const version = newVersion(designId, topology, { name, note: '', origin: 'export' });
  const last = (await versions.list(designId)).find(({ origin }) => origin === 'export');
  if (
    last !== undefined &&
    last.isRunning !== false &&
    hashOfVersion(last) === hashOfVersion(version)
  ) {
    return;
  }
  await versions.add(version);
}
