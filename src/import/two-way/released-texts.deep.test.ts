import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { domainChain, indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { stripDesignComments } from '../../testing/imports/strip-design-comments.ts';
import { renderMessage } from '../../design/model/message.ts';
import { readDesignComment } from '../../picture/mermaid/design-comment.ts';
import type { DiagramChoice } from '../import-candidate.ts';
import { importMermaidFile } from '../mermaid/mermaid-file.ts';
import { restoreEmbeddedDesigns } from './read-back.ts';

/**
 * Texts that `quorate render` of each version wrote. A version lacks the views that it drew like an
 * earlier one. Never update these files.
 */
const folder = join(import.meta.dirname, '__fixtures__');
const files = globSync('*/*.mmd', { cwd: folder }).map((file) => file.replace('\\', '/'));
const releasedText = (file: string): string => readFileSync(join(folder, file), 'utf8');
const hasChecksums = (file: string): boolean => releasedText(file).includes('quorate1-drawn:');

function embeddedDesignOf(file: string) {
  const { design } = readDesignComment(releasedText(file), file)!;
  if (!design.ok) throw new Error(file);
  return design.topology;
}

async function openText(text: string, choice?: DiagramChoice) {
  const read = await importMermaidFile(text, 'a.mmd');
  const [first] = await restoreEmbeddedDesigns(text, read, choice);
  const { topology, notes = [] } = first?.result.ok ? first.result.design : {};
  return {
    topology,
    hosts: topology?.hosts.map(({ name }) => name),
    notes: notes.map((note) => renderMessage(note, 'en')),
    refusal: first?.needsChoice && renderMessage(first.needsChoice, 'en'),
  };
}

const notApplied = [expect.stringContaining('manual edits to the diagram were not applied')];
const renamed = (text: string): string =>
  text.replaceAll(/(?<=["([]|subgraph |on )(?:master|cp)-1(?=[<")\]\n])/g, 'athos');

it.each(files)('opens the unedited text %s as its design', async (file) => {
  const { topology, notes } = await openText(releasedText(file));
  expect(topology).toEqual(embeddedDesignOf(file));
  expect(notes).toEqual(hasChecksums(file) ? [] : notApplied);
});

it.each(files.filter((file) => renamed(releasedText(file)) !== releasedText(file)))(
  'offers the embedded design or the drawing for a renamed master in %s',
  async (file) => {
    const text = renamed(releasedText(file));
    const { topology, refusal } = await openText(text);
    expect(topology).toBeUndefined();
    expect(refusal).toMatch(hasChecksums(file) ? /edited manually/ : /in: .*(?:athos|master-1)/);
    expect(await openText(text, 'design')).toMatchObject({
      topology: embeddedDesignOf(file),
      notes: notApplied,
    });
  },
);

describe('a text without checksums', () => {
  it.each([
    ['an added master', /( +)master-3\(.*\n/, '$&$1master-4(master-4)\n', 'master-4'],
    ['a removed master', / +master-3\(.*\n/, '', 'master-3'],
    ['a renamed etcd member', '"etcd-2<', '"store<', 'store'],
    ['a removed load balancer', / +lb-2\[.*\n/, '', 'lb-2'],
    ['a moved load balancer', 'lb-2<br/>in zone-b', 'lb-2<br/>in zone-c', 'zone-c'],
    ['a renamed zone', /in zone-b/g, 'in Paris', 'Paris'],
    ['another VIP', '10.0.0.10:', '10.0.0.99:', '10.0.0.99'],
    ['the address of another host', 'lb-2<br/>', 'lb-2<br/>10.0.0.21<br/>', '10.0.0.21'],
  ])('is refused with %s', async (_, from, to, named) => {
    const { refusal } = await openText(releasedText('0.6.0/cluster.mmd').replace(from, to));
    expect(refusal).toContain(named);
  });

  it('opens as the drawing if the user chooses that', async () => {
    const text = renamed(releasedText('0.6.0/cluster.mmd'));
    expect((await openText(text, 'drawing')).hosts).toContain('athos');
  });
});

/** Each host as its name, its roles and its locations. */
function hostLinesOf(design: Topology): string[] {
  const index = indexTopology(design);
  return design.hosts.map(({ id, name, failureDomain }) => {
    const roles = design.components.filter(({ host }) => host === id).map(({ kind }) => kind);
    const locations = domainChain(index, failureDomain).map((each) => each.name);
    return [name, ...roles.toSorted(), ...locations].join(' ');
  });
}

it('reads the hosts, roles and locations of 0.14.0 texts without their design', async () => {
  let lines = '';
  for (const file of files.filter(hasChecksums).toSorted()) {
    const { topology } = await openText(stripDesignComments(releasedText(file)));
    const hosts = topology ? hostLinesOf(topology).toSorted() : [];
    lines += [file, ...hosts].join('\n  ') + '\n';
  }
  // What 0.14.0 itself reads. Never update it.
  expect(lines).toBe(readFileSync(join(folder, 'hosts-of-0.14.0.txt'), 'utf8'));
});
