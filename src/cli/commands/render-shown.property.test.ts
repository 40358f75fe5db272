import { readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import {
  drawnMermaidLabels,
  drawnSvgTexts,
  hiddenValuesIn,
  withTracedValues,
} from '../../testing/outputs/hidden-values.ts';
import { messageRenderer } from '../edit/voice.ts';
import { exportView } from '../mcp/export-view.ts';
import { tableViewOf, viewNames } from '../render/view-arguments.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const designs = ordinaryDesign.map(withTracedValues);
const mermaidViews = viewNames.filter((view) => view !== 'canvas' && !tableViewOf({ view }));

async function rendered(options: string, file: string): Promise<Buffer> {
  const { status, err } = await runCli(`render a.json ${options} -o ${file} --force`);
  expect(status === 0 || err).toBe(true);
  return readFileSync(file);
}

async function forAgent(design: Topology, to: string): Promise<Buffer> {
  const quiet = { print: () => undefined, log: () => undefined };
  const environment = { ...quiet, readStandardInput: async () => new Uint8Array() };
  const asked = { to, view: undefined, format: undefined, options: {} };
  await exportView(design, asked, {
    environment,
    voice: messageRenderer('en'),
    written: new Map(),
  });
  return readFileSync(to);
}

it('puts no value into a Mermaid text that the diagram does not show', async () => {
  await fc.assert(
    fc.property(designs, async (design) => {
      writeFileSync('a.json', writeDocument(design));
      for (const view of mermaidViews) {
        const { out } = await runCli(`render a.json --view ${view}`);
        const shown = drawnMermaidLabels(out);
        expect(hiddenValuesIn(out, shown)).toEqual([]);
        for (const file of ['b.md', 'b.mdx', 'b.adoc'])
          expect(hiddenValuesIn(await rendered(`--view ${view}`, file), shown)).toEqual([]);
        writeFileSync('page.md', `<!-- quorate: a.json view=${view} -->\n<!-- /quorate -->\n`);
        await runCli('render --update page.md');
        expect(hiddenValuesIn(readFileSync('page.md'), shown), 'block').toEqual([]);
      }
      const text = await forAgent(design, 'agent.mmd');
      expect(hiddenValuesIn(text, drawnMermaidLabels(text.toString()))).toEqual([]);
    }),
    { numRuns: 2, endOnFailure: true },
  );
});

it.each([
  ['canvas', ['svg', 'html', 'png', 'pdf', 'drawio', 'md'], 2],
  ['canvas --no-title --no-legend', ['svg', 'html', 'png', 'pdf', 'drawio', 'md'], 1],
  ['cluster', ['svg', 'html', 'png', 'pdf'], 1],
  ['load-balancing', ['svg', 'html', 'pdf'], 1],
  ['cluster --no-title', ['svg', 'html', 'pdf'], 1],
])(
  'puts no value into a picture of %s that it does not show',
  async (view, formats, numRuns) => {
    await fc.assert(
      fc.property(designs, async (design) => {
        writeFileSync('a.json', writeDocument(design));
        const shown = drawnSvgTexts((await rendered(`--view ${view}`, 'b.svg')).toString());
        for (const format of formats) {
          const file = await rendered(`--view ${view}`, `b.${format}`);
          expect(hiddenValuesIn(file, shown)).toEqual([]);
          if (view !== 'canvas' || format === 'md') continue;
          expect(hiddenValuesIn(await forAgent(design, `agent.${format}`), shown)).toEqual([]);
        }
      }),
      { numRuns, endOnFailure: true },
    );
  },
  120_000,
);

it.each(['mmd', 'md', 'adoc', 'svg', 'html', 'png', 'pdf', 'drawio'])(
  'finds the ssh user in a %s file with --design',
  async (format) => {
    const design = (await fc.sample(designs, { numRuns: 1 }))[0]!;
    writeFileSync('a.json', writeDocument(design));
    const view = ['mmd', 'md', 'adoc'].includes(format) ? 'cluster' : 'canvas';
    const file = await rendered(`--view ${view} --design`, `c.${format}`);
    expect(hiddenValuesIn(file, '')).toContain(design.cluster.sshUser);
  },
);
