import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { languages } from '../../design/model/message.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { buildDesignBundle } from '../design-bundle.ts';

const designs = [
  ...templates.map(({ build }) => build()),
  topology().zones(3).stacked(3).kubeVip('fd00::9').build(),
];

/**
 * All shell blocks in the bundles' Markdown files. Blocks that differ only in numbers count
 * once.
 */
const blocks = new Map(
  designs
    .flatMap((design) => languages.flatMap((each) => buildDesignBundle(design, each).files))
    .filter(({ path }) => path.endsWith('.md'))
    .flatMap(({ content }) =>
      Array.from(content.matchAll(/^```sh\n(.*?)^```$/gms), ([, block = '']) => block),
    )
    .map((block) => [block.replace(/\d+/g, '0'), block]),
);

it('contains only commands that a shell can parse', () => {
  expect(blocks.size).toBeGreaterThan(100);
  const check = 'while IFS= read -r -d "" block; do bash -n <<<"$block" || echo "$block"; done';
  const { stdout, stderr, status } = spawnSync('bash', ['-c', check], {
    input: `${[...blocks.values()].join('\0')}\0`,
    encoding: 'utf8',
  });
  expect({ status, stdout, stderr }).toEqual({ status: 0, stdout: '', stderr: '' });
});

it('never hides with an echo that nothing has answered', () => {
  const lines = [...blocks.values()].flatMap((block) => block.split('\n'));
  expect(lines.filter((line) => /\bcurl [^|&]*; echo\b/.test(line))).toEqual([]);
});
