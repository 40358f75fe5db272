import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { withDesignNotes } from '../design/model/notes.ts';
import type { Topology } from '../design/model/topology.ts';
import { writeDocument } from '../design/persistence/write-document.ts';
import { drawViewWithPanelOptions } from '../picture/mermaid/short-view.ts';
import { viewIds } from '../picture/mermaid/view.ts';
import { tableViewIds } from '../report/table-view-names.ts';
import { designFromPastedHosts } from '../testing/edits/pasted-rows.ts';
import { arbitrarySoundDesign } from '../testing/generators/arbitrary-design.ts';
import { runCli, workInEmptyFolder } from './testing/run-here.ts';

workInEmptyFolder();

const address = fc.constantFrom('172.22.9.77', '172.22.9.0/24', 'fd77:9::77', '172.22.9.777');
/** Host names that are an address or spell one out. `#` stands for a number. */
const hostName = fc.constantFrom(
  '172.22.9.#',
  'ip-172-22-9-#',
  'ip-172-22-9-#.eu-west-1.compute.internal',
  'ec2-172-22-9-#.compute-1.amazonaws.com',
  '节点-172-22-9-#',
  '172_22_9_#',
  'node-fd77-9--#',
);
/** The addresses above, also in the form of a Mermaid id. */
const typedAddress = /172\D22\D9\D|fd77/;
const kept = '1.34.9 at 12:30:45';

/** The design with `typed` in each kind of text, and as the address of a host if `isMistyped`. */
function withAddressInTexts(
  design: Topology,
  typed: string,
  name: string,
  isMistyped: boolean,
): Topology {
  const rename = <Named extends { readonly name: string }>(all: readonly Named[]): Named[] =>
    all.map((each, at) => (at === 0 ? { ...each, name: `${each.name} ${typed}` } : each));
  const hosts = design.hosts.map((each, at) => ({
    ...each,
    ...(at % 2 === 0 && { name: name.replace('#', `${at}`) }),
    ...(at === 1 && isMistyped && { addresses: ['172.22.9.300'] }),
  }));
  return withDesignNotes(
    {
      ...design,
      metadata: { name: `Cluster ${typed}`, description: `${kept} on ${typed}` },
      hosts,
      network: {
        ...design.network,
        services: [{ name: `Vault ${typed}`, addresses: [typed], from: [`${typed} 8200`] }],
      },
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

/** Gives the hosts ids that repeat their names, as a design file that a person wrote has them. */
function withIdsOfNames(design: Topology): Topology {
  const json = design.hosts.reduce(
    (text, { id, name }, at) =>
      at % 2 === 0 ? text.replaceAll(`"${id}"`, `"h${name.replaceAll(/[^a-z\d]+/g, '-')}"`) : text,
    JSON.stringify(design),
  );
  return JSON.parse(json) as Topology;
}

const choices = [
  ...viewIds.map((view) => `--view ${view}`),
  '--format markdown',
  '--view canvas',
  '--view canvas --format html',
  '--view canvas --format drawio',
  '--view zones',
  '--view cluster --detail components',
];

it('shows no address in any text of an output without addresses', async () => {
  await fc.assert(
    fc.property(
      arbitrarySoundDesign,
      address,
      hostName,
      fc.boolean(),
      async (plain, typed, name, isMistyped) => {
        const design = withIdsOfNames(withAddressInTexts(plain, typed, name, isMistyped));
        writeFileSync('design.json', writeDocument(design));
        const render = async (choice: string): Promise<string> => {
          const { out, err } = await runCli(`render design.json --no-addresses ${choice}`);
          // The CSV of an empty section is empty.
          const isEmpty = /no failures to list|design has no/.test(err);
          expect(isEmpty || out, `${choice}: ${err}`).not.toBe('');
          return out;
        };
        const panel = { language: 'zh', components: false, addresses: 'none' } as const;
        const outputs = viewIds.map(
          (view) => drawViewWithPanelOptions(indexTopology(design), view, panel).text,
        );
        for (const choice of [...choices, `--view canvas --fail ${design.hosts[0]!.name}`])
          outputs.push(await render(`${choice} --no-design`));
        for (const format of ['csv', 'markdown'])
          for (const view of [...tableViewIds, 'connections --group zone'])
            outputs.push(await render(`--view ${view} --format ${format}`));
        const stored = design.hosts.flatMap(({ addresses }) => addresses);
        const leaks = outputs
          .flatMap((text) => text.split('\n'))
          .filter((line) => typedAddress.test(line) || stored.some((each) => line.includes(each)));
        expect(leaks).toEqual([]);
        expect(await render('--view canvas --no-design')).toContain(kept);
      },
    ),
    { numRuns: 10, endOnFailure: true },
  );
});

it('keeps ordinary names, and numbers the hosts whose names it hides', async () => {
  const names = ['cp-1', 'k8s-1-2-3', 'ip-10-50-0-10', 'ip-10-50-0-11'];
  const rows = names.map((name, at) => `${name},10.50.0.${at + 8},master`);
  writeFileSync(
    'design.json',
    writeDocument(designFromPastedHosts(['name,ip,role', ...rows].join('\n'))),
  );
  for (const view of ['cluster', 'canvas']) {
    const { out } = await runCli(`render design.json --no-addresses --view ${view}`);
    for (const name of ['cp-1', 'k8s-1-2-3', 'host-1', 'host-2']) expect(out).toContain(name);
    expect(out).not.toContain('10-50');
  }
});
