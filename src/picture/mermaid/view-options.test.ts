import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { drawView } from './registry.ts';
import type { AskedOptions } from './view-options.ts';
import type { ViewId } from './view.ts';

function mermaidLinesOf(design: Topology, view: ViewId, asked: AskedOptions = {}): string[] {
  const { text } = drawView(indexTopology(design), view, asked);
  return text.split('\n').map((line) => line.trim());
}

function withSavedOptions(
  design: Topology,
  view: ViewId,
  saved: NonNullable<Topology['views']>[ViewId] & {},
): Topology {
  return { ...design, views: { ...design.views, [view]: saved } };
}

const external = topology()
  .zones(2)
  .loadBalancers(2)
  .controlPlanes(2)
  .externalEtcd(2)
  .vip('10.0.0.100')
  .build();

describe('view options', () => {
  it('come from the request, or the design, or the view itself', () => {
    const kept = withSavedOptions(external, 'traffic', { direction: 'LR', language: 'zh' });
    expect(mermaidLinesOf(external, 'traffic')[0]).toBe('flowchart TD');
    expect(mermaidLinesOf(kept, 'traffic')[0]).toBe('flowchart LR');
    expect(mermaidLinesOf(kept, 'traffic', { direction: 'TD' })[0]).toBe('flowchart TD');
    expect(mermaidLinesOf(kept, 'cluster')[0]).toBe('flowchart TD');

    const workers = topology().stacked(1).workers(30).build();
    const chinese = withSavedOptions(workers, 'cluster', { language: 'zh' });
    expect(mermaidLinesOf(chinese, 'cluster', { reader: 'en' })).toContain(
      'workers(30 个工作节点):::worker',
    );
    expect(mermaidLinesOf(chinese, 'cluster', { language: 'en' })).toContain(
      'workers(30 workers):::worker',
    );
    expect(mermaidLinesOf(workers, 'cluster', { reader: 'zh' })).toContain(
      'workers(30 个工作节点):::worker',
    );
  });

  it('are ignored if the view does not support them', () => {
    expect(mermaidLinesOf(external, 'etcd', { grouping: 'zone', detail: 'roles' })).toEqual(
      mermaidLinesOf(external, 'etcd'),
    );
  });

  it('draw each component of a cluster as one shape', () => {
    const drawn = mermaidLinesOf(external, 'cluster', { detail: 'roles', grouping: 'host' });
    expect(drawn).toContain('master-1(master-1):::master');
    expect(drawn).toContain('etcd-1[(etcd-1)]:::dbclass');
    expect(drawn.join('\n')).not.toContain('scheduler');
  });

  it('show the addresses of hosts', () => {
    const address = external.hosts.find(({ name }) => name === 'master-1')?.addresses[0] ?? '';
    expect(address).not.toBe('');
    expect(mermaidLinesOf(external, 'cluster', { detail: 'addresses' })).toContain(
      `master-1("master-1<br/>${address}<br/>in zone-a"):::heading`,
    );
    expect(mermaidLinesOf(external, 'traffic', { detail: 'addresses' })).toContain(
      `master-1("master-1<br/>API server :6443<br/>${address}"):::master`,
    );
    for (const view of ['load-balancing', 'failure-domains', 'etcd'] as const) {
      const text = mermaidLinesOf(external, view, { detail: 'addresses' }).join('\n');
      const shown = external.hosts.flatMap(({ addresses }) => addresses);
      expect(shown.filter((each) => text.includes(each)).length).toBeGreaterThan(0);
    }
  });

  it.each(['cluster', 'load-balancing', 'traffic'] as const)('name the zones in %s', (view) => {
    expect(mermaidLinesOf(external, view, { grouping: 'zone' }).join()).toMatch(
      /lb-2<br\/>in zone-b.*master-1<br\/>(?:API server :6443<br\/>)?in zone-a/,
    );
    expect(mermaidLinesOf(external, view, { grouping: 'host' }).join()).not.toContain('zone-a');
  });

  it('turn colours off', () => {
    for (const view of ['cluster', 'etcd', 'failure-domains'] as const) {
      expect(mermaidLinesOf(external, view).join('\n')).toContain('dbclass');
      expect(mermaidLinesOf(external, view, { colours: false }).join('\n')).not.toContain(
        'dbclass',
      );
    }
  });
});

it('leaves out no host of a large cluster', () => {
  const design = topology()
    .stacked(120)
    .with(({ hosts }) => {
      for (const host of hosts) host.name = `a-machine-with-a-long-name-${host.name}`;
    })
    .build();
  const { text, notes } = drawView(indexTopology(design), 'cluster', {});
  expect(text).toContain('master-120');
  expect(text).not.toContain('scheduler');
  expect(notes).toEqual([]);
});
