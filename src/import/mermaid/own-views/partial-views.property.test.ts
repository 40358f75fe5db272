import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { etcdAccessOf, indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { drawView } from '../../../picture/mermaid/registry.ts';
import type { ViewId } from '../../../picture/mermaid/view.ts';
import { flowchartOf } from '../../../testing/imports/flowchart-reader.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { readFlowchart } from '../read-flowchart.ts';

const display = fc.record({ language: fc.constantFrom('en', 'zh'), colours: fc.boolean() });
type Display = typeof display extends fc.Arbitrary<infer Value> ? Value : never;

async function reimported(design: Topology, view: ViewId, options: Display): Promise<Topology> {
  const { text } = drawView(indexTopology(design), view, options);
  const read = readFlowchart(await flowchartOf(text), 'page');
  expect(read.ok).toBe(true);
  return read.design.topology;
}

function hostNamesIn(design: Topology): (component: string) => string | undefined {
  const { components, hosts } = indexTopology(design);
  return (id) => hosts.get(components.get(id)?.host ?? '')?.name;
}

const proxy = fc.record({
  software: fc.constantFrom('haproxy', 'nginx'),
  healthCheck: fc.constantFrom('readyz', 'tcp'),
  port: fc.constantFrom(443, 8443),
});

it('reads each proxy and its backends from Load balancing and Traffic', () =>
  fc.assert(
    fc.property(
      fc.array(proxy, { minLength: 2, maxLength: 3 }),
      fc.integer({ min: 1, max: 4 }),
      fc.option(fc.nat(11), { nil: undefined }),
      fc.constantFrom('load-balancing', 'traffic'),
      display,
      async (proxies, masters, standby, view, options) => {
        const design = topology()
          .loadBalancers(proxies.length)
          .stacked(masters)
          .vip('10.0.0.100')
          .build();
        for (const [at, each] of design.components
          .filter(({ kind }) => kind === 'load-balancer')
          .entries()) {
          const own = proxies[at]!;
          Object.assign(each, own, own.software === 'nginx' && { healthCheck: 'tcp' });
        }
        Object.assign(design.links[standby ?? -1] ?? {}, { mode: 'standby' });
        const outlineOf = (of: Topology) => {
          const host = hostNamesIn(of);
          return [
            ...of.components.flatMap((each) =>
              each.kind === 'load-balancer'
                ? `${host(each.id)} ${each.software} ${each.port} ${each.healthCheck}`
                : [],
            ),
            ...of.links.flatMap((each) =>
              each.kind === 'forwards' ? `${host(each.from)} ${host(each.to)} ${each.mode}` : [],
            ),
          ].toSorted();
        };
        expect(outlineOf(await reimported(design, view, options))).toEqual(outlineOf(design));
      },
    ),
    { numRuns: 60 },
  ));

it('reads the clusters, their votes and the member of each master from the view etcd', () =>
  fc.assert(
    fc.property(
      fc.record({
        zones: fc.nat(3),
        count: fc.integer({ min: 3, max: 7 }),
        isStacked: fc.boolean(),
        hasLearner: fc.boolean(),
        splits: fc.boolean(),
      }),
      display,
      async ({ zones, count, isStacked, hasLearner, splits }, options) => {
        const builder = topology().zones(zones);
        const design = (
          isStacked ? builder.stacked(count) : builder.controlPlanes(2).externalEtcd(count)
        ).build();
        const cluster = design.etcdClusters[0]!;
        cluster.members[0]!.learner = hasLearner;
        if (splits)
          design.etcdClusters.push({
            ...cluster,
            id: 'events',
            name: 'events',
            members: cluster.members.splice(2),
          });
        const outlineOf = (of: Topology) => {
          const [index, host] = [indexTopology(of), hostNamesIn(of)];
          const clusters = of.etcdClusters.map(({ placement, members }) => {
            const votes = members.map((each) => `${host(each.component)} ${each.learner}`);
            return `${placement} ${votes.toSorted().join()}`;
          });
          // Masters that all use the same members are only counted.
          const users = (isStacked ? index.controlPlanes : []).map(
            (each) =>
              `${host(each.id)} ${etcdAccessOf(index, each)
                ?.members.map(({ id }) => host(id))
                .join()}`,
          );
          return [...clusters, ...users].toSorted();
        };
        expect(outlineOf(await reimported(design, 'etcd', options))).toEqual(outlineOf(design));
      },
    ),
    { numRuns: 60 },
  ));
