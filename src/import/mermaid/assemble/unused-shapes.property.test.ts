import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withDrawingConfirmed } from '../../../testing/imports/opened-text.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import type { Flowchart } from '../../flowchart.ts';
import { readFlowchart } from '../read-flowchart.ts';

const names = fc.oneof(
  fc.constantFrom('Big Bertha', 'Dell R740', 'ESXi', 'Proxmox node 1', 'Physical node 2', '大机器'),
  // Without vowels, a name is no word such as “master” or “backup”.
  fc.stringMatching(/^[QXZ][qxz]{2,6}(?: [1-9])?$/),
);
const layouts = fc.record({
  masters: fc.constantFrom(3, 5),
  isStacked: fc.boolean(),
  names: fc.array(names, { minLength: 2, maxLength: 5 }),
  places: fc.array(fc.nat(4), { minLength: 10, maxLength: 10 }),
});

/** A flowchart with the labels as IDs, and a shape `h0`, `h1` … for each of `hypervisors`. */
function flowchartWith(lines: readonly string[][], hypervisors: readonly string[]): Flowchart {
  const labelOf = (id: string): string => (/^h\d$/.test(id) ? hypervisors[Number(id[1])]! : id);
  return {
    direction: 'TD',
    subgraphs: [],
    vertices: Array.from(new Set(lines.flat()), (id) => ({
      id,
      label: labelOf(id),
      shape: 'rect',
      classes: [],
    })),
    edges: lines.map(([from = '', to = '']) => ({ from, to, stroke: 'normal', arrows: 'to' })),
  };
}

it('is never green if a red design has its hypervisors drawn as shapes with lines', async () => {
  await fc.assert(
    fc.property(layouts, ({ masters, isStacked, names: labels, places }) => {
      const builder = isStacked
        ? topology().stacked(masters)
        : topology().controlPlanes(masters).externalEtcd(3);
      const placeOf = (at: number): string => `h${places[at]! % labels.length}`;
      const design = builder
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(({ failureDomains, hosts }) => {
          for (const at of labels.keys())
            failureDomains.push({ id: `h${at}`, kind: 'hypervisor', name: `h${at}` });
          for (const [at, host] of hosts.entries()) host.failureDomain = placeOf(at);
        })
        .build();
      const index = indexTopology(design);
      const hostOf = ({ host }: { readonly host: string }) => index.hosts.get(host)!;
      const used = new Set(index.controlPlanes.map((each) => hostOf(each).failureDomain));
      fc.pre(judge(index).colour === 'red' && used.size > 1);

      const shapesOf = (layer: readonly { readonly host: string }[], role: string) =>
        layer.map((each, at) => ({
          id: role.replace('N', String(at + 1)),
          place: hostOf(each).failureDomain ?? '',
        }));
      const balancers = shapesOf(index.loadBalancers, 'haproxy-N');
      const servers = shapesOf(index.controlPlanes, isStacked ? 'master-N + etcd' : 'master-N');
      const members = isStacked ? [] : shapesOf(index.etcdMembers, 'etcd-N');
      const lines = [
        ...balancers.map(({ id }) => ['VIP 10.0.0.100', id]),
        ...balancers.flatMap((from) => servers.map((to) => [from.id, to.id])),
        ...servers.flatMap((from) => members.map((to) => [from.id, to.id])),
      ];
      const guests = [...balancers, ...servers, ...members].map(({ id, place }) => [place, id]);
      const colourOf = (drawn: readonly string[][]) =>
        judge(
          indexTopology(
            withDrawingConfirmed(
              readFlowchart(flowchartWith(drawn, labels), 'test').design.topology,
            ),
          ),
        ).colour;
      expect(colourOf(lines)).toBe('green');
      expect(colourOf([...lines, ...guests])).not.toBe('green');
    }),
  );
});
