import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { notesInDesign } from '../../design/model/notes.ts';
import type { Topology } from '../../design/model/topology.ts';
import { extractNoteShapes } from '../../import/mermaid/simplify/flowchart-notes.ts';
import { readFlowchart } from '../../import/mermaid/read-flowchart.ts';
import { awkwardText } from '../../testing/generators/awkward-text.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { topology } from '../../testing/topology-builder.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import {
  drawViewWithPanelOptions,
  defaultViewOf,
  offeredPanelViews,
  type PanelView,
} from './short-view.ts';
import { viewIds } from './view.ts';

function textOf(design: Topology, view: PanelView, components = false): string {
  return drawViewWithPanelOptions(indexTopology(design), view, { language: 'en', components }).text;
}

/** What a text says about a design, by names. */
function outlineOfDesign(design: Topology): string[] {
  const index = withDeviceCards(indexTopology(design));
  const name = (id = ''): string => {
    const element = index.hosts.get(id) ?? index.domains.get(id);
    return element?.name ?? '';
  };
  return [
    ...design.failureDomains.map(({ kind, name: own }) => `${kind} ${own}`),
    ...design.components.map(({ kind, host }) => `${kind} on ${name(host)}`),
    ...index.topology.hosts.map(({ id, failureDomain }) => `${name(id)} in ${name(failureDomain)}`),
    ...design.etcdClusters.map(({ placement, members }) => `${placement} ${members.length}`),
    ...notesInDesign(design).map(({ text, on }) => `“${text}” on ${name(on)}`),
  ].toSorted();
}

async function importMermaidText(text: string): Promise<Topology> {
  const read = readFlowchart(await flowchartOf(text), 'page');
  expect(read.ok).toBe(true);
  return read.design.topology;
}

const vip = { name: 'api-vip' };
const pair = topology().loadBalancers(2).vip('', vip).build();
const balanced = topology().loadBalancers(2).controlPlanes(3).vip('', vip).build();
const stacked = topology().loadBalancers(2).stacked(3).vip('', vip).build();
const external = topology().loadBalancers(2).controlPlanes(3).externalEtcd(3).vip('', vip).build();
const shop = topology()
  .zones(3)
  .loadBalancers(2)
  .stacked(3)
  .vip('10.0.0.100', vip)
  .cluster({ endpoint: 'k8s.shop.de' })
  .with((design) => {
    for (const [at, zone] of design.failureDomains.entries()) zone.name = `FRA-${at + 1}`;
    design.notes = [
      { id: 'loan', text: 'On loan until May', on: design.hosts.at(-1)?.id ?? '' },
      { id: 'fibre', text: 'etcd over dark fibre', on: 'zone-a' },
      { id: 'phase', text: 'Phase 2' },
    ];
  })
  .build();
const bank = topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();

it('opens on the view that shows the design', () => {
  const designs = [pair, stacked, topology().zones(2).build(), topology().externalEtcd(3).build()];
  expect(designs.map((design) => defaultViewOf(indexTopology(design)))).toEqual([
    'load-balancing',
    'cluster',
    'failure-domains',
    'cluster',
  ]);
});

it('offers each view that has something of its own to show', () => {
  const inRacks = topology().zones(12).stacked(12).build();
  const designs = [topology().build(), pair, stacked, shop, bank, inRacks];
  expect(designs.map((design) => offeredPanelViews(indexTopology(design)).join(' '))).toEqual([
    'cluster',
    'cluster load-balancing',
    'cluster load-balancing traffic etcd',
    'cluster load-balancing traffic failure-domains etcd zones',
    'cluster load-balancing failure-domains etcd zones',
    'cluster failure-domains etcd',
  ]);
});

it.each(viewIds)('shows the addresses of hosts in the view %s if they are asked for', (view) => {
  const options = { language: 'en', components: false, addresses: 'all' } as const;
  const address = shop.hosts[view === 'etcd' ? 2 : 0]?.addresses[0] ?? '';
  expect(drawViewWithPanelOptions(indexTopology(shop), view, options).text).toContain(address);
  expect(textOf(shop, view)).not.toContain(address);
});

it.each(viewIds)('shows no address and no DNS name in the view %s if they are off', (view) => {
  for (const components of [false, true]) {
    const { text } = drawViewWithPanelOptions(indexTopology(shop), view, {
      language: 'en',
      components,
      addresses: 'none',
      caption: { heading: 'Shop', verdict: '“10.0.0.300” is not the address of k8s.shop.de.' },
    });
    expect(text).not.toMatch(/10\.0\.|shop\.de/);
  }
});

it('shows the DNS name of the API', () => {
  expect(textOf(shop, 'traffic')).toContain('(VIP)<br/>k8s.shop.de<br/>10.0.0.100:6443');
});

describe.each([false, true])('without the encoded design (components: %s)', (components) => {
  it.each(Object.entries({ pair, balanced, stacked, external, shop, bank }))(
    'the first view of “%s” is imported as what it shows',
    async (_, design) => {
      const view = defaultViewOf(indexTopology(design));
      const text = textOf(design, view, components);
      const back = await importMermaidText(text);
      // Only plain Cluster has notes.
      const shown = components ? { ...design, notes: [] } : design;
      expect(outlineOfDesign(back)).toEqual(outlineOfDesign(shown));
      expect(back.links).toHaveLength(design.links.length);
      const masters = indexTopology(back).controlPlanes.map(({ name }) => name);
      expect(masters).toEqual(masters.toSorted());
    },
  );

  it.each(Object.entries({ shop, bank }))('so are the zones of “%s”', async (_, design) => {
    for (const view of ['failure-domains', 'zones'] as const) {
      const back = await importMermaidText(textOf(design, view, components));
      expect(outlineOfDesign(back)).toEqual(outlineOfDesign({ ...design, notes: [] }));
    }
  });
});

it('draws devices between their address and the masters, without programs', () => {
  expect(devicesIn(bank).size).toBe(2);
  expect(textOf(bank, 'traffic')).toContain('f5-1 --> master-1 & master-2 & master-3');
  const text = textOf(bank, 'load-balancing');
  expect(text).toContain('f5-2["f5-2<br/>appliance"]');
  expect(text).not.toMatch(/haproxy|keepalived/i);
});

it('gives a title that an import does not see, whatever it says', async () => {
  const words = fc.oneof(
    awkwardText(),
    fc.constantFrom('etcd on master-1', 'a direction LR', '%%{init: {}}%%'),
  );
  await fc.assert(
    fc.property(
      fc.record({ heading: words, verdict: words }),
      fc.constantFrom(...viewIds),
      async (caption, view) => {
        const { text } = drawViewWithPanelOptions(indexTopology(stacked), view, {
          language: 'en',
          components: false,
          caption,
        });
        expect(text).toMatch(/^---\ntitle: ".*"\n---\nflowchart /);
        expect(text.match(/%%\{|<(?!br\/>|-)/g)).toEqual(['%%{']);
        const [titled, plain] = [await flowchartOf(text), await flowchartOf(textOf(stacked, view))];
        expect({ ...titled, vertices: new Set(titled.vertices) }).toEqual({
          ...plain,
          vertices: new Set(plain.vertices),
        });
      },
    ),
    { numRuns: 20 },
  );
});

describe('notes', () => {
  it.each(['load-balancing', 'traffic', 'etcd', 'failure-domains', 'zones'] as const)(
    'are not in the view %s',
    (view) => expect(textOf(shop, view)).toBe(textOf({ ...shop, notes: [] }, view)),
  );

  it('add one shape and nothing else, whatever they say', async () => {
    const on = stacked.hosts[0]?.id ?? '';
    const texts = fc
      .oneof(awkwardText(), fc.constant('$'.repeat(1_000)))
      .map((text) => `a ${text}`);
    await fc.assert(
      fc.property(texts, async (text) => {
        const view = 'cluster';
        const design = { ...stacked, notes: [{ id: 'note', text, on }] };
        const { rest, notes } = extractNoteShapes(await flowchartOf(textOf(design, view)));
        expect(rest).toEqual(await flowchartOf(textOf(stacked, view)));
        expect(notes).toHaveLength(notesInDesign(design).length);
      }),
      { numRuns: 40 },
    );
  });
});
