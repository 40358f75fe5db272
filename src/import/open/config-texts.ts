import type { Message } from '../../design/model/message.ts';
import { readForeignText } from '../../design/persistence/read-text.ts';
import type { GivenConfig } from '../configs/read-configs.ts';
import { looksLikeZip } from './bundle-zip.ts';
import { readVisibleSheets } from './visible-sheets.ts';
import { isWorkbook } from './workbook.ts';

export type ConfigTexts =
  | { readonly ok: true; readonly configs: readonly GivenConfig[] }
  | { readonly ok: false; readonly message: Message };

/** Larger files of a folder are data or logs. */
export const mostConfigBytes = 2_000_000;

/** What `importClusters` reads of a file: its text, or the sheets of a workbook. */
export async function configTextsOf(bytes: Uint8Array, file: string): Promise<ConfigTexts> {
  if (looksLikeZip(bytes) && isWorkbook(bytes)) {
    const read = await readVisibleSheets(bytes, file);
    return read.ok ? { ok: true, configs: read.sheets } : read;
  }
  const read = readForeignText(bytes, file);
  return read.ok ? { ok: true, configs: [{ file, text: read.text }] } : read;
}

/** The same for one of many files. One that is too large or has no text keeps only its name. */
export async function configTextsAmongOthers(
  file: string,
  size: number,
  bytesOf: () => Promise<Uint8Array | undefined>,
): Promise<readonly GivenConfig[]> {
  const bytes = size > mostConfigBytes ? undefined : await bytesOf();
  const read = bytes === undefined ? undefined : await configTextsOf(bytes, file);
  return read?.ok === true ? read.configs : [{ file, text: '' }];
}
