import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { domainChain, indexTopology } from '../../design/graph/topology-index.ts';
import { shortHostName, withShortNames } from '../../design/layout/short-names.ts';
import { detailLevels, groupings, type Host, type Topology } from '../../design/model/topology.ts';
import { readFlowchart } from '../../import/mermaid/read-flowchart.ts';
import { arbitraryDesign } from '../../testing/generators/arbitrary-design.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { hasManyWorkers, isWorkerOnlyHost } from './hosts.ts';
import { drawView } from './registry.ts';
import { drawViewWithPanelOptions } from './short-view.ts';
import { viewIds } from './view.ts';

/** Designs whose names map to the same Mermaid id, or to the id of another shape. */
const clashing = fc
  .tuple(
    arbitraryDesign,
    fc.shuffledSubarray(['a.b', 'a-b', 'A-B', 'etcd', 'a1', 'workers', 'end']),
  )
  .map(([design, names]) => ({
    ...design,
    hosts: design.hosts.map((host, at) => ({ ...host, name: names[at] ?? host.name })),
  }));

it('gives a host one id, and its name as label, in all views', async () => {
  await fc.assert(
    fc.property(fc.oneof(ordinaryDesign, clashing), (design) => {
      const index = indexTopology(design);
      const ids = new Map<string, string>();
      for (const view of viewIds) {
        for (const [at, detail] of detailLevels.entries()) {
          const { text, shapes } = drawView(index, view, { detail, grouping: groupings[at % 2]! });
          for (const [id, { elements }] of shapes) {
            const host = index.hosts.get(elements[0] ?? '');
            if (host === undefined) continue;
            expect(id).toBe(ids.get(host.id) ?? id);
            ids.set(host.id, id);
            const label = new RegExp(`^ *(?:subgraph )?${id}(?:[[("]+([\\w.-]+)|:::|$)`, 'm').exec(
              text,
            );
            expect([host.name, shortHostName(index, host.name)]).toContain(label?.[1] ?? id);
          }
        }
      }
      const masters = index.controlPlanes.map(({ host }) => host);
      expect([...ids.keys()]).toEqual(expect.arrayContaining(masters));
    }),
    { numRuns: 40 },
  );
});

it('lists the masters in the order of their hosts', async () => {
  const views = fc.constantFrom('cluster', 'traffic');
  await fc.assert(
    fc.property(ordinaryDesign, views, (built, view) => {
      const index = indexTopology({ ...built, components: built.components.toReversed() });
      const { text } = drawView(index, view, { grouping: 'host' });
      const places = built.hosts
        .filter(({ id }) => index.controlPlanes.some(({ host }) => host === id))
        .map(({ name }) => text.search(new RegExp(`^ *${shortHostName(index, name)}[[(]`, 'm')));
      expect(places).not.toContain(-1);
      expect(places).toEqual(places.toSorted((a, b) => a - b));
    }),
    { numRuns: 40 },
  );
});

/** Each host with its roles and its zone or rack, and the links. Hosts have no shared domain, and many workers are only counted. */
function describeHostsAndLinks(design: Topology, addresses: boolean): string[] {
  const index = withDeviceCards(withShortNames(indexTopology(design)).index);
  const { hosts, links, etcdClusters, endpoints } = index.topology;
  const nameOf = (id: string): string =>
    index.hosts.get(index.components.get(id)?.host ?? '')?.name ?? '';
  return [
    ...hosts.map(({ id, name, failureDomain, addresses: own }) => {
      const roles = (index.componentsOnHost.get(id) ?? []).map(({ kind }) => kind).toSorted();
      const where = domainChain(index, failureDomain)
        .filter(({ kind }) => kind === 'zone' || kind === 'rack')
        .map((each) => `${each.kind} ${each.name}`);
      if (roles.join() === 'worker' && hasManyWorkers(index)) return 'worker';
      return `${name} ${addresses ? own.join() : ''} ${roles.join()} ${where.join()}`;
    }),
    ...links.map(({ kind, from, to }) => `${nameOf(from)} ${kind} ${nameOf(to)}`),
    ...etcdClusters.map(({ placement, members }) => `${placement} ${members.length}`),
    ...endpoints.map(({ kind }) => kind),
  ].toSorted();
}

it('imports the text of the cluster as the design that it shows', async () => {
  const options = fc.record({
    language: fc.constantFrom('en', 'zh'),
    components: fc.boolean(),
    addresses: fc.constantFrom('none', 'api', 'all'),
  });
  await fc.assert(
    fc.property(ordinaryDesign, options, async (design, asked) => {
      const { text } = drawViewWithPanelOptions(indexTopology(design), 'cluster', asked);
      const read = readFlowchart(await flowchartOf(text), 'page');
      expect(read.ok).toBe(true);
      const [back, shown] = [read.design.topology, design].map((each) =>
        describeHostsAndLinks(each, asked.addresses === 'all'),
      );
      expect(back).toEqual(shown);
      const [zones, ownZones] = [read.design.topology, design].map((each) => {
        const index = withDeviceCards(indexTopology(each));
        const isCounted = (host: Host) => hasManyWorkers(index) && isWorkerOnlyHost(index, host);
        const drawn = index.topology.hosts.flatMap((host) =>
          isCounted(host) ? [] : domainChain(index, host.failureDomain),
        );
        return each.failureDomains
          .filter((domain) => domain.kind === 'zone' && drawn.includes(domain))
          .map(({ name }) => name);
      });
      expect(zones).toEqual(ownZones);
    }),
    { numRuns: 40 },
  );
});
