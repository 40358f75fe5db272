import { buildBundle } from '../../bundle/bundle.ts';
import { completeDesign } from '../../bundle/draft/complete-design.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { GivenConfig } from '../../import/configs/facts.ts';
import { isConfig, importConfigs } from '../../import/configs/read-configs.ts';

/** The exported config files of all hosts. */
export function hostFilesOf(design: Topology): GivenConfig[] {
  const complete = completeDesign(design);
  return buildBundle(design, { language: 'en', complete })
    .files.flatMap(({ path, content }) =>
      /^hosts\/[^/]+\/.+\//.test(path) ? [{ file: path, text: content }] : [],
    )
    .filter((file) => isConfig(file));
}

/** Imports config files. Undefined if they do not give one design. */
export async function importedDesign(files: readonly GivenConfig[]): Promise<Topology | undefined> {
  if (files.length === 0) return undefined;
  const { result } = await importConfigs(files);
  return result.ok ? result.design.topology : undefined;
}
