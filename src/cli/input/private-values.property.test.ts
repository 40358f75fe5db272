import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { buildDesignBundle } from '../../bundle/design-bundle.ts';
import { describeDiff } from '../../design/diff/describe-diff.ts';
import { diffTopologies } from '../../design/diff/diff-topologies.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import {
  unusedCellFact,
  withoutPrivateValues,
} from '../../design/model/provenance/private-values.ts';
import { parseStoredDesign } from '../../design/persistence/own-text.ts';
import { topologyHash } from '../../design/persistence/topology-hash.ts';
import { shareLink } from '../../design/share/share-link.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { arbitraryV1Design } from '../../testing/generators/arbitrary-v1-design.ts';
import { hiddenValuesIn } from '../../testing/outputs/hidden-values.ts';
import { lostStrings } from '../../testing/outputs/lost-strings.ts';
import { fullVerdictText } from '../../verdict/statement/statement.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { messageRenderer } from '../edit/voice.ts';
import { designTool } from '../mcp/design-tool.ts';
import { reviewTool, whatIfTool } from '../mcp/reading-tools.ts';
import type { ToolContext } from '../mcp/tool.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

function startWith(name: string, stored: object): void {
  for (const each of readdirSync('.')) rmSync(each, { recursive: true });
  writeFileSync(name, name.endsWith('.yaml') ? stringify(stored) : JSON.stringify(stored, null, 2));
}

/** Runs a command that must understand its input, and returns all that it prints. */
async function printedBy(line: string): Promise<string> {
  const { status, out, err } = await runCli(line);
  expect(status < 2 || `${line}: ${err}`).toBe(true);
  return out + err;
}

const change = '--set cluster.sshUser=ops';

it.each([
  [`edit a.json ${change}`, 'a.json', 'a.json'],
  [`edit a.yaml ${change}`, 'a.yaml', 'a.yaml'],
  [`edit a.json ${change} -o b.yaml`, 'a.json', 'b.yaml'],
  ['check a.yaml --fix -o b.json', 'a.yaml', 'b.json'],
  ['import a.json -o b.json', 'a.json', 'b.json'],
])('“%s” keeps every string of quorate/v1', async (line, source, target) => {
  await fc.assert(
    fc.asyncProperty(arbitraryV1Design(), async (stored) => {
      startWith(source, stored);
      expect(hiddenValuesIn(await printedBy(line), '')).toEqual([]);
      const saved: unknown = parse(readFileSync(target, 'utf8'));
      expect(saved).toMatchObject({ apiVersion: 'quorate/v3' });
      expect(lostStrings(stored, saved)).toEqual([]);
    }),
    { numRuns: 5 },
  );
});

const printing = [
  ...['text', 'json', 'sarif', 'markdown'].map((each) => `check a.json --format ${each}`),
  'check a.json --verbose',
  'check a.json b.json',
  'check a.json --fix --dry-run',
  ...['text', 'json', 'markdown'].map((each) => `diff a.json b.json --format ${each}`),
  'analyze a.json --changes',
  'analyze a.json --format json',
  'compare a.json b.json',
  'simulate a.json --fail cp1',
  'simulate a.json --fail cp1 --format json',
  'share a.json',
  'render a.json --design',
  'edit a.json --list offers',
  'edit a.json --list checks',
  `edit a.json ${change} --dry-run`,
  'edit a.json --apply confirm --dry-run',
  'edit a.json --apply confirm -o c.json --force --format json',
  ...['svg', 'png', 'pdf', 'drawio', 'html'].map(
    (each) => `render a.json --view canvas --design -o out/a.${each}`,
  ),
  'export a.json -o out/a.zip',
  'plan a.json b.json -o out/plan',
];

function writtenFiles(): Uint8Array[] {
  return readdirSync('out', { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .flatMap(({ parentPath, name }) => {
      const bytes = readFileSync(join(parentPath, name));
      return name.endsWith('.zip') ? Object.values(unzipSync(bytes)) : [bytes];
    });
}

it.each([false, true])(
  'no command and no tool for agents publishes a private value (converted: %s)',
  async (isConverted) => {
    const context: ToolContext = {
      environment: { readStandardInput: async () => new Uint8Array(), print() {}, log() {} },
      voice: messageRenderer('en'),
      written: new Map(),
    };
    await fc.assert(
      fc.asyncProperty(arbitraryV1Design(), async (stored) => {
        startWith('a.json', stored);
        mkdirSync('out');
        if (isConverted) await printedBy('edit a.json --set cluster.sshUser=admin');
        await printedBy('edit a.json --apply confirm --set cluster.auditLog=true -o b.json');
        for (const line of printing)
          expect([line, hiddenValuesIn(await printedBy(line), '')]).toEqual([line, []]);
        const answers = [
          await reviewTool.run({ path: 'a.json', notes: true }, context),
          await reviewTool.run({ path: 'a.json', list: 'offers' }, context),
          await whatIfTool.run({ file: 'a.json', fail: ['cp1'] }, context),
          await designTool.run({ file: 'a.json', apply: ['confirm'] }, context),
        ];
        for (const output of [...writtenFiles(), answers.join()])
          expect(hiddenValuesIn(output, '')).toEqual([]);
      }),
      { numRuns: 1 },
    );
  },
);

it('what the designer makes from its own design does not depend on a private value', async () => {
  await fc.assert(
    fc.property(arbitraryV1Design(), (stored) => {
      const own = parseStoredDesign(JSON.stringify(stored))!;
      const published = withoutPrivateValues(own);
      const outputsOf = (design: typeof own) => [
        topologyHash(design),
        shareLink(design, 'https://quorate.example/'),
        fullVerdictText(judge(indexTopology(design))),
        buildDesignBundle(design, 'en').files,
      ];
      expect(outputsOf(own)).toEqual(outputsOf(published));
      const changes = describeDiff(diffTopologies(own, published), own, published);
      const texts = [published, changes];
      expect(hiddenValuesIn(JSON.stringify(texts), '')).toEqual([]);
    }),
    { numRuns: 5 },
  );
});

it('deleting a host deletes its cells', async () => {
  await fc.assert(
    fc.property(arbitraryV1Design(), (stored) => {
      const own = parseStoredDesign(JSON.stringify(stored))!;
      const { id } = own.hosts.at(-1)!;
      const { unknown = [] } = own.checks;
      fc.pre(unknown.some(({ fact, element }) => fact === unusedCellFact && element === id));
      const left = runCommands(own, { type: 'remove', ids: [id] }).checks.unknown ?? [];
      expect(left).toEqual(unknown.filter(({ element }) => element !== id));
    }),
    { numRuns: 10 },
  );
});

it('an export into the folder of the user’s topology.json keeps that file', async () => {
  await fc.assert(
    fc.asyncProperty(arbitraryV1Design(), async (stored) => {
      startWith('topology.json', stored);
      await printedBy('export topology.json -o .');
      expect(JSON.parse(readFileSync('topology.json', 'utf8'))).toEqual(stored);
    }),
    { numRuns: 2 },
  );
});
