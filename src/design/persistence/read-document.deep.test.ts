import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { renderMessage } from '../model/message.ts';
import { parseTopology } from '../model/parsing/parse-topology.ts';
import { emptyTopology, topologySchema, type Topology } from '../model/topology.ts';
import { readDocument } from './read-document.ts';
import { topologyHash } from './topology-hash.ts';
import { writeDocument } from './write-document.ts';

const smallDesign = (): Topology =>
  topologySchema.parse({
    ...emptyTopology('small'),
    failureDomains: [{ id: 'zone-1', kind: 'zone', name: 'a' }],
    hosts: [{ id: 'host-1', name: 'm1', addresses: ['10.0.0.1'], failureDomain: 'zone-1' }],
    components: [{ id: 'cp-1', kind: 'control-plane', host: 'host-1', name: 'master1' }],
    layout: { 'zone-1': { x: 1, y: 2 }, 'host-1': { x: 3, y: 4 } },
  });

function errorText(text: string): string {
  const result = readDocument(text, 'x.json');
  if (result.ok) throw new Error('was read');
  expect(renderMessage(result.message, 'zh')).not.toBe('');
  return renderMessage(result.message, 'en');
}

describe('readDocument', () => {
  it('reads the output of writeDocument, which then writes the same bytes', () => {
    const text = writeDocument(smallDesign());
    const result = readDocument(text, 'x.json');
    expect(result).toEqual({ ok: true, topology: smallDesign() });
    expect(result.ok && writeDocument(result.topology)).toBe(text);
    expect(text.endsWith('}\n')).toBe(true);
  });

  it('reads YAML and a byte order mark, and keeps unknown keys', () => {
    const text = stringify({ ...smallDesign(), 'x-owner': { team: 'sre' } });
    const result = readDocument(`\uFEFF${text}`, 'x.yaml');
    expect(result.ok && result.topology).toMatchObject({ 'x-owner': { team: 'sre' } });
    expect(result.ok && writeDocument(result.topology)).toContain('"team": "sre"');
  });

  it.each([
    'it\'s "quoted"',
    'two\nlines',
    '$(rm -rf /)',
    '../../etc/passwd',
    '<script>alert(1)</script>',
    'left\u202Eright',
    'x'.repeat(300),
    '👩‍💻 机房',
    '{name} {whole}',
  ])('keeps the name %j exactly', (name) => {
    const topology = smallDesign();
    const named = { ...topology, hosts: topology.hosts.map((host) => ({ ...host, name })) };
    const result = readDocument(writeDocument(named), 'x.json');
    expect(result.ok && result.topology.hosts[0]?.name).toBe(name);
  });

  it('takes a key without a value for one that is not there', () => {
    const start = 'apiVersion: quorate/v3\nkind: Topology\nmetadata:\n';
    expect(readDocument(`${start}  name: a\n  description:\nscenarios:\n`, 'a.yaml')).toMatchObject(
      {
        ok: true,
        topology: { metadata: { description: '' }, scenarios: [] },
      },
    );
    expect(readDocument(`${start}  name:\n`, 'a.yaml').ok).toBe(false);
  });

  it('names the field, the fault and the number of further ones', () => {
    const broken = { ...smallDesign(), hosts: [{ id: 'h', name: 5 }, { id: 'i' }] };
    expect(errorText(JSON.stringify(broken))).toBe(
      'x.json: hosts[0].name: Must be text. Put the value in quotes. (1 more like this.)',
    );
  });

  it('does not fill placeholders in user text', () => {
    const text = JSON.stringify({ ...smallDesign(), hosts: [{ id: '{path}', name: 'a' }] });
    expect(errorText(text)).toContain('hosts[0].id');
    expect(errorText(`{"apiVersion":"quorate/{whole}","kind":"Topology"}`)).toContain('{whole}');
  });

  it.each([
    [
      'a newer version',
      { ...smallDesign(), apiVersion: 'quorate/v9' },
      'Open it with a newer version',
    ],
    ['another kind', { ...smallDesign(), kind: 'Pod' }, 'kind must be Topology'],
    [
      'an id used twice',
      {
        ...smallDesign(),
        hosts: [
          { id: 'a', name: 'a' },
          { id: 'a', name: 'b' },
        ],
      },
      'used twice',
    ],
    [
      'a link to nothing',
      { ...smallDesign(), links: [{ id: 'l', kind: 'forwards', from: 'x', to: 'cp-1' }] },
      'links[0].from',
    ],
    [
      'a component on no host',
      { ...smallDesign(), components: [{ id: 'c', kind: 'etcd', name: 'e', host: 'none' }] },
      'components[0].host',
    ],
    [
      'a circle of domains',
      {
        ...smallDesign(),
        failureDomains: [
          { id: 'zone-1', kind: 'zone', name: 'a', parent: 'r' },
          { id: 'r', kind: 'rack', name: 'r', parent: 'zone-1' },
        ],
      },
      'is nested inside itself',
    ],
    ['a list', [], 'not a topology'],
    ['a number', 5, 'not a topology'],
  ])('refuses %s', (_, value, expected) => {
    expect(errorText(JSON.stringify(value))).toContain(expected);
  });

  it('shows where a truncated file ends', () => {
    const text = writeDocument(smallDesign());
    expect(errorText(text.slice(0, text.length / 2))).toMatch(
      /^x\.json ends unexpectedly at line \d+, column \d+\./,
    );
  });

  it.each([
    [
      '{"a": 1,\n}',
      'x.json, line 2, column 1: JSON does not allow a comma before a closing bracket.',
    ],
    ['// masters\n{}', 'x.json, line 1, column 1: JSON does not allow comments.'],
    ['{\n  // masters\n}', 'x.json, line 2, column 3: JSON does not allow comments.'],
    ['{“a”: 1}', 'x.json, line 1, column 2: JSON allows only the plain ASCII characters'],
    ['{"a"：1}', 'x.json, line 1, column 5: JSON allows only the plain ASCII characters'],
    ['{"a": TRUE}', 'x.json, line 1, column 7: syntax error.'],
  ])('explains common errors in hand-written JSON: %j', (text, expected) => {
    expect(errorText(text)).toContain(expected);
  });

  it('refuses binary, empty, oversized and deeply nested files', () => {
    expect(errorText('PNG\0\0')).toContain('not a text file');
    expect(errorText('PK\u0003\u0004')).toContain('not a text file');
    expect(errorText('\uFFFDPNG: [')).toContain('not a text file');
    expect(errorText('  \n')).toContain('is empty');
    expect(errorText('x'.repeat(20_000_001))).toContain('larger than');
    expect(errorText(`${'['.repeat(100_000)}${']'.repeat(100_000)}`)).toContain(
      'more than 100 levels deep',
    );
    expect(errorText(`a: ${'['.repeat(100_000)}`)).toContain('more than 100 levels deep');
    expect(errorText('? - '.repeat(50_000))).toContain('more than 100 levels deep');
    expect(errorText('&a !!seq '.repeat(50_000))).toContain('not a topology');
    expect(errorText('- '.repeat(100_000))).toContain('more than 100 levels deep');
    const indented = Array.from({ length: 1_500 }, (_, i) => `${' '.repeat(i)}a:`).join('\n');
    expect(errorText(indented)).toContain('more than 100 levels deep');
  });

  it('finishes within seconds for any large file', () => {
    const cut = `{"apiVersion":"quorate/v3","x":[${'{"a":1},'.repeat(500_000)}`;
    expect(errorText(cut)).toContain('ends unexpectedly at line 1');
    expect(errorText('-\n'.repeat(2_000_000))).toContain('more than 2 million');
    expect(errorText(`${' '.repeat(19_000_000)}a`)).toContain('more than 2 million');
  });

  it('shows the position of an unexpected character', () => {
    const yaml = 'apiVersion: quorate/v3\nkind: Topology\nmetadata: {name: a}\n';
    expect(errorText('{"kind": "Topology" 5}')).toContain('line 1, column 21: syntax error');
    expect(errorText(`${yaml}kind: Topology\n`)).toContain('line 4, column 1: duplicate key');
    expect(errorText(`${yaml}x: !secret y\n`)).toContain(
      'line 4, column 4: only the common YAML tags',
    );
    expect(errorText(`${yaml}x: !!binary aGk=\n`)).toContain('only the common YAML tags');
    expect(errorText(`${yaml}x: *nothing\n`)).toContain('aliases that are undefined');
    expect(errorText(`${yaml}---\na: 1\n`)).toContain('second YAML document');
    expect(errorText(`${yaml}x: {weight: [1, .nan]}\n`)).toContain('x.weight[1]: Must be a finite');
    expect(errorText(`${yaml}x: &x [*x]\n`)).toMatch(/more than 100 levels deep|aliases/);
  });

  it.each([
    ['an Ansible inventory', '[all]\nnode1 ansible_host=10.0.0.1\n'],
    ['one with variables first', 'node1 ansible_host=10.0.0.1\n\n[all:vars]\na: b: c\n'],
    ['a kubeadm config', 'kind: InitConfiguration\n---\nkind: ClusterConfiguration\n'],
    ['a HAProxy config', 'global\n  log: a\nfrontend api\n  bind *:6443\n'],
  ])('does not suggest corrections for files that are not topologies: %s', (_, text) => {
    expect(errorText(text)).toBe(
      'x.json is not a topology. Choose a topology, an exported zip, a Mermaid diagram or a cluster’s config files.',
    );
  });

  it('is not confused by brackets and unusual characters in names', () => {
    const hosts = Array.from({ length: 150 }, (_, n) => `- {id: h${n}, name: 'a " [ {'}\n`).join(
      '',
    );
    const yaml = `apiVersion: quorate/v3\nkind: Topology\nmetadata:\n  name: \uFFFD [ b\nhosts:\n`;
    const result = readDocument(yaml + hosts, 'x.yaml');
    expect(result.ok && result.topology.hosts).toHaveLength(150);
    expect(result.ok && result.topology.metadata.name).toBe('\uFFFD [ b');
  });

  it('does not expand a YAML alias bomb', () => {
    const levels = Array.from(
      { length: 9 },
      (_, i) => `l${i + 1}: &l${i + 1} [${Array(9).fill(`*l${i}`).join(', ')}]`,
    );
    expect(errorText(['l0: &l0 [x]', ...levels].join('\n'))).toContain('aliases');
  });

  it('accepts no prototype from a file', () => {
    const text = writeDocument(smallDesign()).replace('{', '{"__proto__":{"polluted":true},');
    const result = readDocument(text, 'x.json');
    expect(({} as { polluted?: boolean }).polluted).toBeUndefined();
    expect(result.ok && Object.getPrototypeOf(result.topology)).toBe(Object.prototype);
  });
});

describe('writeDocument', () => {
  it('gives equal designs the same bytes, in any order of keys', () => {
    const known = { id: 'h', name: 'n', failureDomain: 'zone-1', addresses: ['10.0.0.9'] };
    const unknown = { zeta: { b: [{ y: 1, x: 2 }], a: null }, alpha: 1 };
    const backwards = (object: object): object =>
      Object.fromEntries(Object.entries(object).toReversed());
    const one = topologySchema.parse({ ...smallDesign(), hosts: [{ ...known, ...unknown }] });
    const other = topologySchema.parse(
      backwards({
        ...smallDesign(),
        layout: backwards(smallDesign().layout),
        hosts: [backwards({ ...known, ...unknown, zeta: { a: null, b: [{ x: 2, y: 1 }] } })],
      }),
    );
    expect(writeDocument(other)).toBe(writeDocument(one));
    expect(writeDocument(one)).toContain('"interface": "eth0",\n      "failureDomain": "zone-1"');
    expect(JSON.parse(writeDocument(one))).toEqual(one);
  });

  it('restores every valid design exactly', async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: 'binary', maxLength: 40 }),
        fc.jsonValue({ maxDepth: 4 }),
        fc.dictionary(fc.string({ unit: 'binary', maxLength: 6 }), fc.jsonValue({ maxDepth: 2 })),
        (name, extra, more) => {
          const parsed = parseTopology(
            JSON.parse(
              JSON.stringify({
                ...more,
                ...smallDesign(),
                metadata: { name, description: '' },
                extra,
                hosts: [{ id: 'host-1', name, extra }],
              }),
            ),
          );
          expect(parsed.ok).toBe(true);
          const topology = (parsed as { topology: Topology }).topology;
          const text = writeDocument(topology);
          const again = readDocument(text, 'x.json');
          expect(again).toEqual({ ok: true, topology });
          expect(writeDocument((again as { topology: Topology }).topology)).toBe(text);
        },
      ),
    );
  });
});

describe('topologyHash', () => {
  it('depends on the design, but not on positions', () => {
    const topology = smallDesign();
    expect(topologyHash({ ...topology, layout: {} })).toBe(topologyHash(topology));
    expect(topologyHash({ ...topology, metadata: { ...topology.metadata, name: 'b' } })).not.toBe(
      topologyHash(topology),
    );
  });
});
