import { base64nopad } from '@scure/base';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildDesignBundle } from '../../bundle/design-bundle.ts';
import { zipBundle } from '../../bundle/zip/zip.ts';
import { renderMessage } from '../../design/model/message.ts';
import { encodeTopology } from '../../design/persistence/encoded-topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { writeLibraryZip } from '../../design/share/library-zip.ts';
import { shareLink } from '../../design/share/share-link.ts';
import { candidatesOf, hasKnownFormat, readAnyFile, type FileReading } from './read-any-file.ts';

const design = topology().zones(3).stacked(3).build();
const json = writeDocument(design);
const word = encodeTopology(design);
const link = shareLink(design, 'https://example.com/');
const diagram = 'flowchart LR\n  lb1[HAProxy] --> m1[master 1]\n';
const liveLink = `https://mermaid.live/edit#base64:${base64nopad.encode(strToU8(diagram))}`;
const fence = '```';
const haproxy = `frontend api
  bind *:6443
  default_backend masters
backend masters
  server m1 10.0.0.11:6443 check
`;
const library = writeLibraryZip(
  ['a', 'b'].map((id) => ({ id, name: id, savedAt: 0, text: json, versions: [] })),
);

/** Classifies the result of `readAnyFile` as a short label for assertions. */
function classifyResult(reading: FileReading): string {
  if (!reading.ok) return 'refused';
  if ('config' in reading) return 'config';
  if ('topology' in reading) return reading.text === undefined ? 'design' : 'plain design';
  return `${reading.candidates.length} to review`;
}

/** Every kind of file. The page and `quorate import` read them with the same function. */
const files: readonly [what: string, name: string, content: string | Uint8Array, kind: string][] = [
  ['a topology', 'a.json', json, 'plain design'],
  ['a topology with a byte order mark', 'a', `\uFEFF${json}`, 'plain design'],
  ['an exported zip', 'a.zip', zipBundle(buildDesignBundle(design, 'en')), 'design'],
  ['a library', 'library.zip', library, '2 to review'],
  ['a picture', 'a.svg', `<svg><metadata>${word}</metadata></svg>`, 'design'],
  ['a picture without its design', 'a.svg', '<svg/>', 'refused'],
  ['a share link', 'link.txt', link.ok ? link.url : '', 'design'],
  ['a link to Mermaid Live', 'link.txt', liveLink, '1 to review'],
  ['a diagram', 'a.txt', diagram, '1 to review'],
  [
    'a page with two diagrams',
    'a.md',
    `# One\n${fence}mermaid\n${diagram}${fence}\n# Two\n${fence}mermaid\n${diagram}${fence}\n`,
    '2 to review',
  ],
  ['a page with a config file', 'a.md', `${fence}\n${haproxy}${fence}\n`, 'config'],
  ['a page without either', 'a.md', '# Title\n', 'refused'],
  ['a config file', 'haproxy.cfg', haproxy, 'config'],
  ['a broken topology', 'a.json', '{"apiVersion": "quorate/v3", ', 'refused'],
  ['any other text', 'a.txt', 'Dear reader,\n', 'refused'],
];

describe('readAnyFile', () => {
  it.each(files)('reads %s', async (_, name, content, kind) => {
    const bytes = typeof content === 'string' ? strToU8(content) : content;
    expect(classifyResult(await readAnyFile(bytes, name))).toBe(kind);
  });

  it.each([
    ['mermaid', diagram, '1 to review'],
    ['mermaid', haproxy, 'refused'],
    ['topology', json, 'plain design'],
    ['picture', `// ${word}`, 'design'],
    ['haproxy', '# empty\n', 'config'],
  ])('reads a file as %s if it is told to', async (from, content, kind) => {
    expect(classifyResult(await readAnyFile(strToU8(content), 'a', { from }))).toBe(kind);
  });

  it.each([
    ['no topology at all', { 'a.txt': strToU8('a') }, 'does not contain any designs'],
    [
      'too many designs',
      Object.fromEntries(
        Array.from({ length: 1001 }, (_, at) => [`${at}.topology.json`, strToU8('{}')]),
      ),
      'more than 1000 designs',
    ],
  ])('names the cause for a zip with %s', async (_, contents, cause) => {
    const reading = await readAnyFile(zipSync(contents), 'all.zip');
    expect(reading.ok ? '' : renderMessage(reading.message, 'en')).toContain(cause);
  });

  const yaml = 'apiVersion: quorate/v3\nkind: Topology\nmetadata:\n  name: x\n';
  it.each([
    ['empty', 'haproxy.cfg', '\n', /^haproxy\.cfg is empty\. Save or copy it again\.$/],
    [
      'YAML with a no-break space',
      'a.yaml',
      yaml.replace('  ', '\u00A0 '),
      /line 4: .* non-breaking/,
    ],
    [
      'YAML with a wide space',
      'a.yaml',
      yaml.replace('  ', '\u3000'),
      /line 4: .* full-width space/,
    ],
    [
      'JSON with a no-break space',
      'a.json',
      json.replace('  ', '\u00A0 '),
      /line 2: .* non-breaking/,
    ],
    ['JSON with one in a line', 'a.json', json.replace(': ', ':\u00A0'), /line 2: .* non-breaking/],
  ])('names the cause for a file that is %s', async (_, name, content, cause) => {
    const reading = await readAnyFile(strToU8(content), name);
    const [result] = reading.ok
      ? (await candidatesOf(reading, name)).map((candidate) => candidate.result)
      : [];
    const reason = reading.ok ? result?.ok === false && result.failure.message : reading.message;
    expect(reason && renderMessage(reason, 'en')).toMatch(cause);
  });

  it('keeps the readable designs of a damaged library, with the errors of the others', async () => {
    const damaged = writeLibraryZip([
      { id: 'a', name: 'a', savedAt: 0, text: json, versions: [] },
      { id: 'b', name: 'b', savedAt: 0, text: '{', versions: [] },
    ]);
    const reading = await readAnyFile(damaged, 'library.zip');
    const candidates = reading.ok ? await candidatesOf(reading, 'library.zip') : [];
    expect(candidates.map(({ result }) => result.ok)).toEqual([true, false]);
  });
});

it('knows the kind of each text that it reads, and of a broken design', () => {
  const unknown = files.filter(
    ([, name, content]) =>
      typeof content === 'string' && name !== 'a.svg' && !hasKnownFormat(content, 'clipboard'),
  );
  expect(unknown.map(([what]) => what)).toEqual(['a page without either', 'any other text']);
});
