// @vitest-environment jsdom
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import {
  withoutServices,
  withServiceEntries,
  withServiceHosts,
  withServices,
} from '../../testing/designs/with-services.ts';
import { awkwardText } from '../../testing/generators/awkward-text.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { mermaidDb } from '../../testing/imports/mermaid-db.ts';
import { diagramLimits } from './drawing.ts';
import { drawView } from './registry.ts';
import { offeredPanelViews } from './short-view.ts';
import type { AskedOptions } from './view-options.ts';

const draw = (design: Topology, options: AskedOptions = {}) =>
  drawView(indexTopology(design), 'context', options);

async function arrowsOf(design: Topology, options?: AskedOptions): Promise<string[]> {
  const { vertices, edges } = await flowchartOf(draw(design, options).text);
  const nameOf = (id: string) => vertices.find((each) => each.id === id)?.label.split('\n')[0];
  return edges.map(
    ({ from, to, label = '' }) => `${nameOf(from)} > ${nameOf(to)}: ${label.replaceAll('\n', ' ')}`,
  );
}

it('is offered only for a design with services', () => {
  expect(offeredPanelViews(indexTopology(withServices))).toContain('context');
  expect(offeredPanelViews(indexTopology(withoutServices))).not.toContain('context');
});

it('gives each arrow its role and ports, and marks the assumed ones', async () => {
  expect((await arrowsOf(withServices)).toSorted()).toEqual([
    'API clients > Kubernetes cluster: to the API TCP 6443',
    'Administrators > Bastion: TCP 22 (assumed)',
    'Bastion > Kubernetes cluster: to all hosts TCP 22 to the API TCP 6443',
    'Customers > Ingress: TCP 443',
    'Ingress > Kubernetes cluster: to all workers TCP 80, 443 (assumed)',
    'Kubernetes cluster > Harbor: from all nodes TCP 443 (assumed)',
  ]);
});

it('joins services by their stored names, and never translates a word of the user', async () => {
  const design = withServiceEntries(withoutServices, [
    { name: 'Vault', from: ['Workers of the port udp/1-2', 'Clients'], to: ['backup 9000'] },
    { name: 'Backup', from: [] },
  ]);
  expect((await arrowsOf(design, { language: 'zh' })).slice(1)).toEqual([
    'Workers of the port > Vault: UDP 1-2',
    'Clients > Vault: ',
    expect.stringMatching(/^Vault > .+: TCP 9000$/),
  ]);
});

it('keeps services apart whose names are hidden addresses', async () => {
  const design = withServiceEntries(withoutServices, [
    { name: '10.8.0.1', from: ['10.7.0.0/16 80'], to: ['10.8.0.2 81'] },
    { name: '10.8.0.2', to: ['harbor.corp.de 82'] },
    { name: 'harbor.corp.de', from: [] },
  ]);
  expect((await arrowsOf(design, { addresses: 'none' })).slice(1)).toEqual([
    'Address not shown > Service: TCP 80',
    'Service > Service 2: TCP 81',
    'Service 2 > Image registry: TCP 82',
  ]);
});

it('Mermaid reads one shape for each service, whatever it is called', () =>
  fc.assert(
    fc.property(fc.array(awkwardText(), { minLength: 1, maxLength: 4 }), async (texts) => {
      const entries = texts.map((text, at) => ({
        name: `${at} ${text.slice(0, 200)} s`,
        addresses: [text.slice(0, 200)],
        from: [`a ${texts[0]!.slice(0, 200)} b 443`],
        to: [],
      }));
      const { text } = draw(withServiceEntries(withoutServices, entries), { addresses: 'all' });
      const db = await mermaidDb(text);
      expect([db.getVertices().size, db.getEdges().length]).toEqual([
        texts.length + 3,
        texts.length + 1,
      ]);
      expect(text).not.toMatch(/<(?!br\/>)/);
    }),
    { numRuns: 20 },
  ));

it('counts services by kind if they exceed the limits of Mermaid', () => {
  const lists = Array.from({ length: 600 }, (_, at) => [`registry ${at}`]);
  const { text, notes } = draw(withServiceHosts(withoutServices, lists));
  expect(text.length).toBeLessThan(diagramLimits.characters);
  expect([text.includes('Image registry (600)'), notes.length]).toEqual([true, 1]);
});

it('joins an ingress on the workers to the cluster', async () => {
  const hosts = withoutServices.hosts.with(-1, {
    ...withoutServices.hosts.at(-1)!,
    services: ['Ingress'],
  });
  expect(await arrowsOf({ ...withoutServices, hosts })).toContain(
    'Ingress > Kubernetes cluster: runs on its hosts',
  );
});
