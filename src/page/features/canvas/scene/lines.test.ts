import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { drawnLines } from './lines.ts';

it.each([
  ['its row', topology()],
  ['its zone', topology().zones(3)],
])('joins the etcd member of a card that has left %s', (_what, begun) => {
  const design = begun.stacked(3).build();
  const hosts = design.hosts.map((host) =>
    host.id === 'host-m3' ? { ...host, failureDomain: undefined } : host,
  );
  const index = indexTopology({ ...design, hosts, layout: { 'host-m3': { x: 700, y: 500 } } });
  const joins = drawnLines(index, layoutTopology(index)).lines.filter(
    ({ kind }) => kind === 'member',
  );
  expect(joins.map(({ from, to }) => `${from} ${to}`)).toEqual(['e1 e2', 'e2 e3']);
});
