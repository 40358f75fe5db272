import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { summarizeImport } from '../../testing/imports/imported.ts';
import { buildWorkbook } from '../../testing/imports/workbook.ts';
import { renderMessage } from '../../design/model/message.ts';
import { candidatesOf, hasKnownFormat, readAnyFile } from './read-any-file.ts';

/** Opens the bytes under a neutral file name, so that the format is detected from the content. */
async function openBytes(bytes: Uint8Array) {
  const reading = await readAnyFile(bytes, 'file');
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  return (await candidatesOf(reading, 'file')).map(summarizeImport);
}

describe('an Excel workbook', () => {
  const hosts = (network: string): string[][] => [
    ['生产集群'],
    [],
    ['序号', '服务器名称', '服务器角色', '内网IP地址', '备注'],
    ['1', 'm1', 'master', `${network}.11`, 'two\nlines, "quoted"'],
    ['2', 'm2', 'master', `${network}.12`, ''],
  ];

  it('gives the hosts of the sheet that has them', async () => {
    const designs = await openBytes(buildWorkbook({ Cover: [['Plan']], Hosts: hosts('10.0.0') }));
    expect(designs).toMatchObject([{ masters: ['m1 10.0.0.11', 'm2 10.0.0.12'] }]);
  });

  it.each(['A1048576', 'XFD5000', 'XFD3'])('names a stray cell at %s', async (cell) => {
    const parts = unzipSync(buildWorkbook({ Hosts: hosts('10.0.0') }));
    const path = 'xl/worksheets/sheet0.xml';
    const stray = `<c r="${cell}"><v>1</v></c>`;
    const xml = strFromU8(parts[path]!).replace('<sheetData>', `<dimension ref="A1:${cell}"/>$&`);
    parts[path] = strToU8(
      cell === 'XFD3'
        ? xml.replace('</row><row r="4">', `${stray}$&`)
        : xml.replace('</sheetData>', `<row r="${cell.replace(/\D+/, '')}">${stray}</row>$&`),
    );
    expect(await openBytes(zipSync(parts))).toMatchObject([
      {
        masters: ['m1 10.0.0.11', 'm2 10.0.0.12'],
        topology: {
          checks: {
            leftOut: expect.arrayContaining([
              expect.objectContaining({ kind: 'cell', about: cell }),
            ]),
          },
        },
      },
    ]);
  });

  it('says that a list of hosts is too long', async () => {
    const rows = Array.from({ length: 2500 }, (_, at) => [`w${at}`, `10.0.${at >> 8}.${at & 255}`]);
    const long = buildWorkbook({
      Hosts: [['name', 'ip', 'role'], ...rows.map((row) => [...row, 'worker'])],
    });
    await expect(openBytes(long)).rejects.toThrow('more than 2000 rows');
  });

  it('gives a design for each sheet with hosts', async () => {
    const designs = await openBytes(
      buildWorkbook({ Prod: hosts('10.0.0'), Test: hosts('10.9.0') }),
    );
    expect(designs.map(({ masters }) => masters[0])).toEqual(['m1 10.0.0.11', 'm1 10.9.0.11']);
  });

  it.each([
    [buildWorkbook({ Costs: [['Item', 'Price']] }), 'No sheet in file lists hosts'],
    [zipSync({ 'xl/workbook.xml': strToU8('<workbook/>') }), 'damaged workbook'],
    [
      zipSync({
        'xl/workbook.xml': strToU8('<workbook/>'),
        'xl/a.xml': new Uint8Array(21_000_000),
      }),
      'more than 20 MB',
    ],
    [
      Uint8Array.from([0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1]),
      'old or encrypted Office document',
    ],
    [
      zipSync(
        { mimetype: strToU8('application/vnd.oasis.opendocument.spreadsheet') },
        { level: 0 },
      ),
      'OpenDocument',
    ],
    [zipSync({ '[Content_Types].xml': strToU8(''), 'visio/document.xml': strToU8('') }), 'Visio'],
  ])('is refused with its reason %#', async (bytes, reason) => {
    await expect(openBytes(bytes)).rejects.toThrow(reason);
  });
});

it.each([
  'machine:\n  type: controlplane\n',
  'cluster-init: true\n',
  '<mxGraphModel><root><mxCell id="a" value="Kubernetes master 1" vertex="1"/></root></mxGraphModel>',
])('opens %j, and takes it from the clipboard', async (text) => {
  expect(hasKnownFormat(text, 'clipboard')).toBe(true);
  expect((await openBytes(strToU8(text)))[0]?.masters).not.toEqual([]);
});

it('says the same about a pasted text of another kind as about its file', async () => {
  const text = '{"type":"excalidraw"}';
  expect(hasKnownFormat(text, 'clipboard')).toBe(true);
  await expect(openBytes(strToU8(text))).rejects.toThrow('Excalidraw');
});

it('says which columns a table lacks', async () => {
  await expect(openBytes(strToU8('name,zone\na1,north\na2,south\n'))).rejects.toThrow(
    'found no hosts with roles',
  );
});

it.each([
  'NAME  STATUS  ROLES  AGE  VERSION\nm1  Ready  control-plane,etcd  1d  v1.35.1\n',
  '8e9e05c52164694d, started, m1, https://10.0.0.11:2380, https://10.0.0.11:2379, false\n',
])('reads %j with the no-break spaces of a web page', async (text) => {
  expect((await openBytes(strToU8(text.replaceAll(' ', '\u00A0'))))[0]?.members).toHaveLength(1);
});
