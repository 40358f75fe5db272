import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { summarizeImport } from '../../testing/imports/imported.ts';
import { buildWorkbook } from '../../testing/imports/workbook.ts';
import { readAnyFile, candidatesOf } from './read-any-file.ts';

const Hosts = [
  ['Name', 'Role', 'IP'],
  ...[1, 2, 3].map((n) => [`m${n}`, 'master', `10.0.0.1${n}`]),
];
const styles =
  '<styleSheet><fonts><font/><font><strike/></font></fonts><cellXfs><xf numFmtId="0" fontId="0"/><xf numFmtId="0" fontId="1"/></cellXfs></styleSheet>';

async function designOf(bytes: Uint8Array) {
  const read = await readAnyFile(bytes, 'hosts.xlsx');
  const [candidate] = read.ok ? await candidatesOf(read, 'hosts.xlsx') : [];
  return summarizeImport(candidate!);
}

it.each([
  ['hidden', '<row r="3"', ' hidden="1"'],
  ['struck through', '<c r="C3"', ' s="1"'],
])('lists a row that is %s, and makes no host of it', async (_, tag, more) => {
  const parts = unzipSync(buildWorkbook({ Hosts }));
  const path = 'xl/worksheets/sheet0.xml';
  const sheet = strToU8(strFromU8(parts[path]!).replace(tag, tag + more));
  expect(
    await designOf(zipSync({ ...parts, [path]: sheet, 'xl/styles.xml': strToU8(styles) })),
  ).toMatchObject({
    masters: ['m1 10.0.0.11', 'm3 10.0.0.13'],
    leftOut: ['hidden-row 3'],
  });
});

it('lists a sheet with addresses that is no table of hosts', async () => {
  const bytes = buildWorkbook({ Cover: [['Plan']], Hosts, Network: [['Entry', '10.0.0.10']] });
  expect((await designOf(bytes)).leftOut).toEqual(['sheet Network']);
});
