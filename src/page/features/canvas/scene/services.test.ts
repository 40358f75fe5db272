import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutInColumn } from '../../../../design/layout/column-layout.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { elementsShownBy, visibleShapeOf, type Layout } from '../../../../design/layout/layout.ts';
import { boundsOf, rectsOverlap } from '../../../../design/layout/rect.ts';
import { servicesOf } from '../../../../design/services/services.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { PlayedShape } from '../../../../verdict/analysis/scenario/played-scene.ts';
import { createCachedLayouter } from './keep-layout.ts';
import { buildCanvasNodes } from './nodes.ts';
import { playedService } from './services.ts';

const plain = topology().zones(2).stacked(2).workers(20).host('tools', 'zone-b').build();
const index = indexTopology({
  ...plain,
  cluster: { ...plain.cluster, httpProxy: 'http://secret.corp:3128' },
  hosts: plain.hosts.map((host) => ({
    ...host,
    services: host.name === 'tools' ? ['bastion', 'DNS'] : ['ingress'],
  })),
  network: {
    ...plain.network,
    services: Array.from({ length: 9 }, (_, at) => ({
      name: `Tool ${at}`,
      addresses: [`10.1.1.${at}`],
    })),
  },
});
const nodesOf = (layout: Layout) =>
  buildCanvasNodes({
    index,
    layout,
    language: 'en',
    labels: [],
    selection: new Set(['service:ingress']),
    severities: new Map(),
    counts: new Map(),
    marks: new Map(),
    played: undefined,
  });

describe.each([layoutTopology, layoutInColumn])('services in %o', (layOut) => {
  const layout = layOut(index);
  const shapes = [...layout.shapes.values()].filter(({ kind }) => kind === 'service');

  it('shows each service on the card of each of its hosts, or else outside', () => {
    expect(layout.stackOf.size).toBeGreaterThan(0);
    for (const { id, hosts } of servicesOf(index)) {
      const cards = new Set(hosts.map((host) => visibleShapeOf(layout, host.id)?.id));
      const own = shapes.filter((shape) => elementsShownBy(layout, [shape.id]).includes(id));
      expect(new Set(own.map(({ parent }) => parent))).toEqual(
        hosts[0] ? cards : new Set([undefined]),
      );
      expect(own[0]?.id).toBe(id);
    }
  });

  it('keeps them inside their card and the bounds, and off other shapes', () => {
    for (const { id, rect, parent } of shapes) {
      const around = layout.shapes.get(parent ?? '')?.rect ?? layout.bounds;
      expect(boundsOf([around, rect])).toEqual(around);
      const covered = [...layout.shapes.values()].filter(
        (other) => other.id !== id && other.parent === parent && rectsOverlap(other.rect, rect),
      );
      expect(covered).toEqual([]);
    }
  });
});

describe('the nodes', () => {
  const layout = layoutTopology(index);
  const nodes = nodesOf(layout);

  it('never have the server of a setting', () => {
    expect(JSON.stringify(nodes)).toContain('HTTP proxy');
    expect(JSON.stringify(nodes)).not.toContain('secret.corp');
  });

  it('do not call the host of a service empty', () => {
    expect(nodes.find(({ id }) => id === 'host-tools')?.data['empty']).toBe(false);
  });

  it('are down only if all their hosts on the card are', () => {
    const shape = [...layout.shapes.values()].find(({ service }) => service?.hosts[1])!;
    const failed = (hosts: readonly string[]): Map<string, PlayedShape> =>
      new Map(hosts.map((id) => [id, { fate: 'failed', why: 'failed' }]));
    expect(playedService(shape, failed(shape.service!.hosts))?.fate).toBe('failed');
    expect(playedService(shape, failed(shape.service!.hosts.slice(1)))).toBeUndefined();
  });
});

it('lays the design out again if only a service changes', () => {
  const layOut = createCachedLayouter();
  layOut(indexTopology(plain));
  const network = { ...plain.network, services: [{ name: 'NTP' }] };
  expect(layOut(indexTopology({ ...plain, network })).shapes.has('service:ntp')).toBe(true);
});
