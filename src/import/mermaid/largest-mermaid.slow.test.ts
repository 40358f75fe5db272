import { expect, it } from 'vitest';
import { importMermaidFile } from './mermaid-file.ts';

/** Wraps the lines of `part` in `count` nested subgraphs. */
const nestInSubgraphs = (count: number, part: readonly string[]): string[] => [
  ...Array.from({ length: count }, (_, n) => `subgraph s${n}["Control plane etcd ${n} x3"]`),
  ...part,
  ...Array.from({ length: count }, () => 'end'),
];

it.each([
  [
    'deep',
    [
      ...nestInSubgraphs(
        60,
        Array.from({ length: 500 }, (_, n) => `v${n}[node-${n}<br/>10.0.0.1 x4]`),
      ),
      ...Array.from({ length: 999 }, (_, n) => `v${n % 500} -->|6443| v${(n * 7) % 500}`),
    ],
  ],
  [
    'wide',
    [
      ...Array.from({ length: 1_900 }, (_, n) => `v${n}[etcd]`),
      ...Array.from({ length: 1_900 }, (_, n) => `v${n} --> v${(n * 3) % 1_900}`),
    ],
  ],
])('reads the largest allowed drawing that is %s', async (_, lines) => {
  const text = ['flowchart LR', ...lines].join('\n');
  const [candidate] = await importMermaidFile(text, 'large.mmd');
  expect(candidate?.result).toMatchObject({ ok: true });
});
