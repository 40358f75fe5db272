import { expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { FileNotes } from './notes.ts';
import { readYamlFile, type ConfigValue } from './yaml-file.ts';

function readYaml(text: string): { documents: readonly ConfigValue[]; notes: string[] } {
  const notes = new FileNotes('file');
  const file = readYamlFile(text, notes);
  if (!file.ok) throw new Error(`${file.line ?? ''} ${renderMessage(file.message, 'en')}`);
  return {
    documents: file.documents,
    notes: notes.all.map(({ at, message }) => `${at.line} ${renderMessage(message, 'en')}`),
  };
}

it('returns texts as written, with their line numbers', () => {
  const { documents, notes } = readYaml(
    'a:\n  version: 1.30\n  on: yes\n  list:\n    - x\n---\n---\nb: 2\n',
  );
  expect(documents).toHaveLength(2);
  const [first, second] = documents;
  expect(first?.at('a', 'version')?.text()).toBe('1.30');
  expect(first?.at('a', 'list')).toMatchObject({ line: 4 });
  expect(first?.at('a', 'list')?.items()).toMatchObject([{ line: 5 }]);
  expect(first?.at('a', 'nowhere', 'at all')).toBeUndefined();
  expect(second?.at('b')).toMatchObject({ line: 8 });
  expect(notes).toEqual([]);
});

it('uses the later one of two equal keys and reports it', () => {
  const { documents, notes } = readYaml('a: 1\nb: 2\na: 3\n');
  expect(documents[0]?.at('a')?.text()).toBe('3');
  expect(notes).toEqual([expect.stringMatching(/^3 duplicate key “a”/)]);
});

it('treats no-break spaces as spaces and reports them', () => {
  const { documents, notes } = readYaml('# a\u00A0comment\na:\n\u00A0 b:\u00A0 1\n');
  expect(documents[0]?.at('a', 'b')?.text()).toBe('1');
  expect(notes).toEqual([
    expect.stringMatching(/^3 from here on, the file contains non-breaking spaces/),
  ]);
});

it('reports the line of a tab and of a syntax error', () => {
  expect(() => readYaml('a:\n\tb: 1\n')).toThrow(/^2 YAML does not allow tabs/);
  expect(() => readYaml('a: 1\nb: "open\n')).toThrow(/Invalid YAML/);
  expect(() => readYaml(`a: ${'['.repeat(200)}`)).toThrow(/100 levels deep/);
});

it('resolves aliases, even recursive ones', () => {
  const { documents } = readYaml('a: &a\n  b: 1\n  self: *a\nc: *a\n');
  expect(documents[0]?.at('c', 'self', 'self', 'b')?.text()).toBe('1');
});

it('reads JSON with its lines', () => {
  const { documents } = readYaml('{\n  "a": [\n    { "b": true }\n  ]\n}\n');
  const [item] = documents[0]?.at('a')?.items() ?? [];
  expect(item?.at('b')).toMatchObject({ line: 3 });
  expect(item?.at('b')?.text()).toBe('true');
  expect(() => readYaml('{ "a": ')).toThrow(/Invalid YAML/);
  expect(readYaml("{'a': b}").documents[0]?.at('a')?.text()).toBe('b');
});
