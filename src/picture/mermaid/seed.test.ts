// @vitest-environment jsdom
import { describe, expect, it } from 'vitest';
import { mermaidGraph } from '../../testing/imports/mermaid-graph.ts';
import { sampleDocumentDiagrams, readSampleDocument } from '../../testing/imports/seed-page.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';

import { importMermaidFile } from '../../import/mermaid/mermaid-file.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import { drawView } from './registry.ts';
import type { ViewId } from './view.ts';

/**
 * Normalises a label, so that our diagrams can be compared with the seed document. That document
 * has two names for the controller manager, leaves the proxy open, names programs instead of hosts,
 * and numbers keepalived.
 */
function normaliseLabel(label: string): string {
  if (label === 'controller-mgr') return 'controller-manager';
  if (label === 'haproxy/nginx' || label === 'nginx') return 'haproxy';
  return label
    .replace(/^(?:LB|loadbalancer)/, 'lb')
    .replace(/<br>(?:LB|master)$/, '')
    .replace(/^m(\d)$/, 'master$1')
    .replace(/^keepalived\d$/, 'keepalived');
}

/**
 * Parses our Mermaid text without the parts that the seed document lacks: all colours but the fill
 * of etcd, and the VIP's shape.
 */
function parseComparableGraph(text: string): ReturnType<typeof mermaidGraph> {
  return mermaidGraph(
    text
      .replace(',stroke:#d9692e', '')
      .replaceAll(/:::(?!dbclass)\w+|^class(?!Def dbclass).*/gm, '')
      .replaceAll(/^(?:api-vip|vip-1)\b.*\n/gm, ''),
    normaliseLabel,
  );
}

const drawings: readonly [template: string, view: ViewId][] = [
  ['vrrp-pair', 'load-balancing'],
  ['load-balanced-masters', 'traffic'],
  ['stacked', 'cluster'],
  ['external-etcd', 'cluster'],
];

describe('reference diagrams', () => {
  it.each(drawings.map(([template, view], at) => ({ template, view, at })))(
    'draws $template like the reference',
    async ({ template, view, at }) => {
      const topology = templateById(template)?.build();
      if (topology === undefined) throw new Error('no such starter');
      const seed = await mermaidGraph(sampleDocumentDiagrams()[at] ?? '', normaliseLabel);
      expect(seed.edges.length).toBeGreaterThan(2);
      for (const language of ['en', 'zh'] as const) {
        const { text } = drawView(indexTopology(topology), view, {
          language,
          detail: 'components',
        });
        expect(await parseComparableGraph(text)).toEqual(seed);
      }
    },
  );

  it('draws the same diagrams again after opening them', async () => {
    const candidates = await importMermaidFile(readSampleDocument(), 'ha-design.zh.md');
    expect(candidates).toHaveLength(drawings.length);
    for (const [at, { result }] of candidates.entries()) {
      if (!result.ok) throw new Error('was not read');
      const view = drawings[at]?.[1] ?? 'cluster';
      const { text } = drawView(indexTopology(result.design.topology), view, {
        language: 'zh',
        detail: 'components',
      });
      const seed = await mermaidGraph(sampleDocumentDiagrams()[at] ?? '', normaliseLabel);
      expect(await parseComparableGraph(text)).toEqual(seed);
    }
  });

  it('prints the stacked design as a person would write it', () => {
    const topology = templateById('stacked')?.build();
    if (topology === undefined) throw new Error('no such starter');
    const { text, notes } = drawView(indexTopology(topology), 'cluster', {
      language: 'en',
      detail: 'components',
    });
    expect(notes).toEqual([]);
    expect(text.split('classDef')[0]).toBe(
      [
        'flowchart LR',
        'accTitle: Cluster',
        'accDescr: 1 load balancer, 3 masters, 3 etcd members',
        'lb:::balancer',
        ...[3, 2, 1].flatMap((n) => [
          `subgraph node${n}`,
          `  subgraph master${n}`,
          '    direction LR',
          `    a${n}([api server]):::master`,
          `    c${n}(controller-manager):::master`,
          `    s${n}(scheduler):::master`,
          '  end',
          `  subgraph etcd-node${n}`,
          `    d${n}[(etcd)]:::dbclass`,
          '  end',
          'end',
        ]),
        'lb ---> master1 & master2 & master3',
        'master1 --- etcd-node1',
        'master2 --- etcd-node2',
        'master3 --- etcd-node3',
        '',
      ].join('\n'),
    );
  });
});
