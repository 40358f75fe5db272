import { importConfigs } from '../../import/configs/read-configs.ts';
import { hostListAsNewDesign } from '../../import/open/list-as-drawing.ts';
import { summarizeImport } from './imported.ts';

/** Summarises a list of hosts twice: as `import` reads it, and as the start of a new design. */
export async function importedAndPasted(text: string) {
  const imported = await importConfigs([{ file: 'hosts.txt', text, list: {} }]);
  return [summarizeImport(imported), summarizeImport(hostListAsNewDesign(imported))] as const;
}
