/**
 * Forbids two forms of shell code in bundles and plans. No test can run into them, because the
 * programs of Debian accept both.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDesignBundleInSteps } from '../../bundle/design-bundle.ts';
import type { BundleFile } from '../../bundle/exporter.ts';
import { installerIds } from '../../design/model/schema/cluster.ts';
import type { Topology } from '../../design/model/topology.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import {
  designWithInstaller,
  withTcpChecks,
} from '../../testing/generators/arbitrary-installer.ts';
import { bankDesign, bankSettings } from '../../testing/designs/bank-design.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { distributionDesign } from '../../testing/designs/distribution-designs.ts';
import { externalDesign, stackedDesign } from '../../testing/plans/planned.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from '../output/plan-bundle.ts';

/** The code of the `$( )` that starts at `start`, as bash 3.2 finds its end: by counting brackets. */
function substitutionAt(text: string, start: number): string {
  const closers = [')'];
  let code = '';
  for (let at = start + 2; at < text.length && closers.length > 0; at += 1) {
    const [character, closer] = [text.charAt(at), closers.at(-1)];
    if (closer === ')') code += character;
    if (character === closer) closers.pop();
    else if (closer === "'") continue;
    else if (character === '\\') at += 1;
    else if (character === '(' && (closer === ')' || text[at - 1] === '$')) closers.push(')');
    else if (closer === ')' && `'"`.includes(character)) closers.push(character);
  }
  // A `$(` without an end is part of a quoted text.
  return closers.length === 0 ? code : '';
}

/**
 * The `sh` of macOS is bash 3.2, which ends `$( )` at a `case` pattern without an opening bracket.
 * Write `(pattern)` there.
 */
function bareCasePatterns(script: string): string[] {
  // Drops the quoted words of a quoted command for a host, whose quotes would seem unpaired.
  const text = script.replaceAll(/'\\''[^']*'\\''/g, '');
  return Array.from(text.matchAll(/\$\(/g), ({ index }) => substitutionAt(text, index)).filter(
    (code) => code.split(/\bcase\s.*?\sin\s/).length > code.split(/\besac\b/).length,
  );
}

/**
 * `install -D` of uutils 0.8, as on Ubuntu 26.04, replaces a link to a folder with a new folder.
 * Write `mkdir -p` and a plain `install`.
 */
const installsWithFolders = (text: string): string[] =>
  text.match(/\binstall(?: (?:\\\n|[^\n;&|`])*)? -[a-zA-Z]*D.*/g) ?? [];

const faultsIn = (text: string): string[] => [
  ...bareCasePatterns(text),
  ...installsWithFolders(text),
];

it.each([
  ['a=$(case $b in c) d ;; esac)', 1],
  ['a=$(case $b in (c) d ;; *) e ;; esac)', 1],
  [`a="$(b | while read -r c; do\ncase $(d "$c") in '' | "$e") f ;; esac\ndone)"`, 1],
  ['cat <<EOF\nit\'s $(case "$b" in c) d ;; esac)\nEOF', 1],
  ['a=$(case $b in (c) d ;; (*) e ")" ;; esac)', 0],
  ['case $(a) in b) c=$(d "in case $e is in use") ;; esac', 0],
  ['install -D a b', 1],
  ["./on a 'install -m 600 -vD b c'", 1],
  ['install -m 600 \\\n  -D a b', 1],
  ['mkdir -p a && install -d b && haproxy -D', 0],
])('finds in %j %i faults', (text, count) => {
  expect(faultsIn(text)).toHaveLength(count);
});

/** Reads whole files, and so also their here-documents and the blocks of Markdown. */
const faultsOfFiles = (files: readonly BundleFile[]): string[] =>
  files.flatMap(({ path, content }) =>
    content
      .split('```')
      .flatMap(faultsIn)
      .map((fault) => `${path}: ${fault}`),
  );

const bothDownloads = (design: Topology): BundleFile[] =>
  (['installer', 'configs'] as const).flatMap(
    (download) => runToEnd(buildDesignBundleInSteps(design, 'en', { download })).files,
  );

const planFiles = (from: Topology, to: Topology, dead: readonly string[] = []): BundleFile[] =>
  planBundle(checkedPlan(from, to, { dead }), { from: 'a', to: 'b' }, 'en');

it('has neither form in the scripts of typical bundles and plans', () => {
  const files = [
    ...[bankDesign(), externalDesign(3), distributionDesign({ installer: 'rke2' })].flatMap(
      bothDownloads,
    ),
    ...planFiles(stackedDesign(3), externalDesign(3)),
  ];
  expect(files.map(({ path }) => path)).toEqual(
    expect.arrayContaining(['setup.sh', 'RUNBOOK.md', 'tools/copy.sh', 'change.sh', 'PLAN.md']),
  );
  expect(faultsOfFiles(files)).toEqual([]);
});

it.each(installerIds)('has neither form in a generated bundle for %s', async (installer) => {
  await fc.assert(
    fc.property(arbitrarySoundDesign, fc.constantFrom({}, bankSettings), (drawn, settings) => {
      const design = withTcpChecks({ ...drawn, cluster: { ...drawn.cluster, ...settings } });
      expect(faultsOfFiles(bothDownloads(designWithInstaller(installer, design)))).toEqual([]);
    }),
    { numRuns: installer === 'kubeadm' ? 8 : 2, endOnFailure: true },
  );
});

it('has neither form in a generated plan', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(arbitrarySoundDesign, arbitrarySoundDesign, fc.boolean(), (from, to, hasLoss) => {
      const dead = hasLoss ? from.hosts.slice(-1).map(({ id }) => id) : [];
      const files = planFiles(from, to, dead);
      if (files.some(({ path }) => path === 'change.sh')) reached(from);
      expect(faultsOfFiles(files)).toEqual([]);
    }),
    { numRuns: 12, endOnFailure: true },
  );
});
