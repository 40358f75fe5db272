import type { Topology } from '../../../design/model/topology.ts';
import type { ChosenFiles } from '../../features/changes/use-sources.ts';
import { chooseFiles } from '../../platform/browser/files.ts';

/** Lets the user choose files, and reads them for a comparison. Null if the user cancels. */
export async function chooseFilesToCompare(design: Topology): Promise<ChosenFiles | null> {
  const files = await chooseFiles();
  if (files.length === 0) return null;
  return (await import('./open-files.ts')).readFilesToCompare(design, files);
}
