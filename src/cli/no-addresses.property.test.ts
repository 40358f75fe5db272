import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { withDesignNotes } from '../design/model/notes.ts';
import type { Topology } from '../design/model/topology.ts';
import { writeDocument } from '../design/persistence/write-document.ts';
import { drawViewWithPanelOptions } from '../picture/mermaid/short-view.ts';
import { viewIds } from '../picture/mermaid/view.ts';
import { arbitrarySoundDesign } from '../testing/generators/arbitrary-design.ts';
import { runCli, workInEmptyFolder } from './testing/run-here.ts';

workInEmptyFolder();

const address = fc.constantFrom('172.22.9.77', '172.22.9.0/24', 'fd77:9::77', '172.22.9.777');
/** The addresses above, also in the form of a Mermaid id. */
const typedAddress = /172\D22\D9\D|fd77/;
const kept = '1.34.9 at 12:30:45';

/** The design with `typed` in each kind of text, and as the address of a host if `isMistyped`. */
function withAddressInTexts(design: Topology, typed: string, isMistyped: boolean): Topology {
  const rename = <Named extends { readonly name: string }>(all: readonly Named[]): Named[] =>
    all.map((each, at) => (at === 0 ? { ...each, name: `${each.name} ${typed}` } : each));
  const hosts = design.hosts.map((each, at) => ({
    ...each,
    ...(at % 2 === 0 && { name: `172.22.9.${at}` }),
    ...(at === 1 && isMistyped && { addresses: ['172.22.9.300'] }),
  }));
  return withDesignNotes(
    {
      ...design,
      metadata: { name: `Cluster ${typed}`, description: `${kept} on ${typed}` },
      hosts,
      components: rename(design.components),
      endpoints: rename(design.endpoints),
      etcdClusters: rename(design.etcdClusters),
      failureDomains: rename(design.failureDomains),
    },
    [...hosts.slice(0, 2), ...design.failureDomains.slice(0, 1)].map(({ id }, at) => ({
      id: `note-${at}`,
      on: id,
      text: `iLO at ${typed}`,
    })),
  );
}

const choices = [
  ...viewIds.map((view) => `--view ${view}`),
  '--format markdown',
  '--view canvas',
  '--view canvas --format html',
  '--view canvas --format drawio',
  '--view canvas --fail 172.22.9.0',
];

it('shows no address in any text of an output without addresses', async () => {
  await fc.assert(
    fc.property(arbitrarySoundDesign, address, fc.boolean(), async (plain, typed, isMistyped) => {
      const design = withAddressInTexts(plain, typed, isMistyped);
      writeFileSync('design.json', writeDocument(design));
      const render = async (choice: string): Promise<string> => {
        const { out, err } = await runCli(`render design.json --no-addresses ${choice}`);
        expect(out, `${choice}: ${err}`).not.toBe('');
        return out;
      };
      const panel = { language: 'zh', components: false, addresses: 'none' } as const;
      const outputs = viewIds.map(
        (view) => drawViewWithPanelOptions(indexTopology(design), view, panel).text,
      );
      for (const choice of choices) outputs.push(await render(`${choice} --no-design`));
      for (const format of ['csv', 'markdown'])
        outputs.push(await render(`--view connections --format ${format}`));
      const stored = design.hosts.flatMap(({ addresses }) => addresses);
      const leaks = outputs
        .flatMap((text) => text.split('\n'))
        .filter((line) => typedAddress.test(line) || stored.some((each) => line.includes(each)));
      expect(leaks).toEqual([]);
      expect(await render('--view canvas --no-design')).toContain(kept);
    }),
    { numRuns: 12, endOnFailure: true },
  );
});
