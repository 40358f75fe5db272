import { readdirSync, readFileSync } from 'node:fs';
import { mermaidBlocks } from '../../import/markdown-blocks.ts';
import type { Topology } from '../../design/model/topology.ts';

/** A drawing with the expected interpretation, from `__fixtures__/<set>/<name>.md`. */
export interface ReadingFixture {
  readonly name: string;
  readonly text: string;
  /**
   * The role that the import should give each shape or subgraph, by id: `ROLE`, `ROLE+ROLE` or
   * `ROLE ×n`.
   */
  readonly expected: ReadonlyMap<string, string>;
  /**
   * Set if the import should refuse the diagram for having no control plane: the kind of diagram
   * that it is, or `any`.
   */
  readonly refused: string | undefined;
}

export type FixtureSet = 'tuned' | 'held-out';

/** The fixtures of a set, sorted by file name. */
export function loadMermaidFixtures(set: FixtureSet): readonly ReadingFixture[] {
  const folder = new URL(`../../import/mermaid/__fixtures__/${set}/`, import.meta.url);
  return readdirSync(folder)
    .toSorted()
    .map((file) => {
      const page = readFileSync(new URL(file, folder), 'utf8');
      const lines = /```expected\n([^`]*)```/.exec(page)?.[1]?.trim().split('\n') ?? [];
      const expected = new Map(
        lines.map((line) => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 2)]),
      );
      const refused = expected.get('refused');
      if (refused !== undefined) expected.clear();
      return {
        name: file.replace(/\.md$/, ''),
        text: mermaidBlocks(page)[0]?.text ?? '',
        expected,
        refused,
      };
    });
}

/** Element counts of a topology, in the format of `totals` in a fixture. */
export function elementCountsText(topology: Topology): string {
  const kinds = ['load-balancer', 'control-plane', 'etcd', 'worker'] as const;
  return [
    ...kinds.map(
      (kind) => `${kind} ${topology.components.filter((each) => each.kind === kind).length}`,
    ),
    `endpoint ${topology.endpoints.length}`,
    `domain ${topology.failureDomains.length}`,
    `host ${topology.hosts.length}`,
    `forwards ${topology.links.filter(({ kind }) => kind === 'forwards').length}`,
  ].join(', ');
}
