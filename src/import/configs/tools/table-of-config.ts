import { unnamedImportName } from '../../../design/model/blank-topology.ts';
import type { Table } from '../../../design/lists/column-fields.ts';
import { type TableReading, readTable } from '../../../design/lists/read-table.ts';
import { assembleDesign } from '../assemble/assemble.ts';
import { withInstallerDetection } from '../distributions/installer-marks.ts';
import { hasHeredoc } from '../text/shell-text.ts';
import { ansibleReader } from './ansible.ts';
import { hostsFileReader } from './hosts-file.ts';

/**
 * The table of a hosts file or an inventory. Undefined for any other text, and for an inventory with
 * the settings of an installer, which a table would lose.
 */
export function tableOfConfig(given: string, file: string): Table | undefined {
  const text = given.replace(/\r\n?/g, '\n');
  const reader = [withInstallerDetection(ansibleReader), hostsFileReader].find((each) =>
    each.canRead(text, file),
  );
  const read = hasHeredoc(text) || text.includes('```') ? undefined : reader?.read(text, file);
  if (!read?.ok || !read.table) return undefined;
  const leftOut = read.notes.flatMap((note) => note.leftOut ?? []);
  const namesIn = (entries: typeof leftOut): string[] => entries.map(({ about }) => about ?? file);
  return {
    ...read.table,
    ...(read.facts.some((fact) => fact.kind === 'cluster' && fact.settings.installer) && {
      imported: assembleDesign(read.facts, unnamedImportName, [], new Map(), ['ansible']).topology,
    }),
    unread: namesIn(leftOut.filter(({ kind }) => kind !== 'guessed-balancer')),
    guessedBalancers: namesIn(leftOut.filter(({ kind }) => kind === 'guessed-balancer')),
  };
}

/** Reads any list of hosts: a table, an outline, a hosts file or an inventory. */
export function readListTable(text: string, file: string): TableReading {
  const table = tableOfConfig(text, file);
  return table ? { ok: true, table } : readTable(text);
}
