/** PyYAML, with which Ansible and many scripts read YAML, gets the same data from a design as from its JSON. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { templates } from '../../src/design/model/templates/registry.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { readDocument } from '../../src/design/persistence/read-document.ts';
import { designFileText, rewriteDocument } from '../../src/design/persistence/rewrite-document.ts';
import { arbitraryTopology } from '../../src/testing/generators/arbitrary-topology.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { ansiblePython, describeWith, runProgram } from './tools.ts';

const LOAD_ALL = `
import json, sys, yaml
json.dump([yaml.safe_load(text) for text in json.load(sys.stdin)], sys.stdout)
`;

const dataOf = (design: Topology): unknown => JSON.parse(designFileText('a.json', design));
const asNewFile = (design: Topology): string => designFileText('a.yaml', design);

async function readWithPyYaml(texts: readonly string[]): Promise<unknown> {
  const stdin = JSON.stringify(texts);
  const { stdout, stderr } = await runProgram(ansiblePython(), ['-c', LOAD_ALL], { stdin });
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

const awkwardTexts = [
  ...'::1 fd00:: fd00::1 why? ?a a?b a,b [a] {a} a: - -a #a a#b *a &a !a %a @a "a no 1:30 = << 机房'.split(
    ' ',
  ),
  'a: b',
  'a #b',
  'two\nlines',
];

describeWith(['ansible-inventory'], 'PyYAML', () => {
  it('reads the design of the tutorial, which has at most 85 lines', async () => {
    const file = new URL('../lab/whole/tutorial.topology.yaml', import.meta.url);
    const read = readDocument(readFileSync(file, 'utf8'), 'tutorial');
    if (!read.ok) throw new Error(read.message.text.en);
    expect(asNewFile(read.topology).trimEnd().split('\n').length).toBeLessThanOrEqual(85);
    expect(await readWithPyYaml([asNewFile(read.topology)])).toEqual([dataOf(read.topology)]);
  });

  it('reads templates and generated designs', async () => {
    const generated = await fc.sample(arbitraryTopology(), { seed: 1, numRuns: 40 });
    const designs = [...templates.map(({ build }) => build()), ...generated];
    expect(await readWithPyYaml(designs.map(asNewFile))).toEqual(designs.map(dataOf));
  });

  it('reads awkward texts in a new file, a new element and a changed value', async () => {
    const withFlags = (...values: string[]): Topology =>
      topology()
        .stacked(1)
        .cluster({ apiServerOptions: values.map((value) => ({ name: 'own', value })) })
        .build();
    const designs = awkwardTexts.map((text) => withFlags(text));
    expect(await readWithPyYaml(designs.map(asNewFile))).toEqual(designs.map(dataOf));
    for (const before of [withFlags(), withFlags('plain')]) {
      const edited = designs.map((after) => rewriteDocument(asNewFile(before), before, after));
      expect(await readWithPyYaml(edited)).toEqual(designs.map(dataOf));
    }
  });
});
