import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { drawView } from './registry.ts';

function labels(design: Topology): string[] {
  const { text } = drawView(indexTopology(design), 'traffic', {});
  return [...text.matchAll(/^ *[\w-]+\("?(.*?)(?:<br\/>.*)?"?\):::master$/gm)].map(
    ([, label = '']) => label,
  );
}

describe('names in a diagram', () => {
  it.each([
    ['end', (n: number) => `control-plane.payments.production.eu-central-one.k${n}.example.org`],
    ['beginning', (n: number) => `k${n}.${'payments-and-billing.'.repeat(4)}example.org`],
    ['middle', (n: number) => `${'a'.repeat(40)}${n}${'b'.repeat(40)}`],
    ['a place that no cut shows', (n: number) => `${'a'.repeat(99)}${n}${'b'.repeat(99)}`],
  ])('stay different if they are long and differ only at the %s', (_, name) => {
    const design = topology().stacked(3).build();
    design.hosts.forEach((each, at) => {
      each.name = name(at);
    });
    const found = labels(design);
    expect(found).toHaveLength(3);
    expect(new Set(found).size).toBe(3);
    for (const label of found) expect(label.length).toBeLessThanOrEqual(60);
  });

  it('give ids that stay when another host is removed', () => {
    const design = topology().stacked(4).build();
    for (const [at, host] of design.hosts.entries()) host.name = `主机${'甲乙丙丁'[at] ?? ''}`;
    const fewer: Topology = {
      ...design,
      hosts: design.hosts.slice(1),
      etcdClusters: design.etcdClusters.map((each) => ({
        ...each,
        members: each.members.slice(1),
      })),
      components: design.components.filter(({ host }) => host !== design.hosts[0]?.id),
    };
    const [all, rest] = [design, fewer].map((each) =>
      drawView(indexTopology(each), 'cluster', {}).text.split('\n'),
    );
    const added = rest?.filter((line) => all?.includes(line) !== true);
    expect(added?.filter((line) => line.includes(':::'))).toEqual([]);
  });
});
