import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { drawView } from './registry.ts';

function template(id: string): Topology {
  const topology = templateById(id)?.build();
  if (topology === undefined) throw new Error(`no template ${id}`);
  return topology;
}

function inDocument(topology: Topology): string {
  return drawView(indexTopology(topology), 'cluster', { forDocument: true }).text;
}

describe('the cluster in a document', () => {
  const stacked = template('stacked-3-zones');

  it('has its zones, last first, because Mermaid draws them backwards', () => {
    expect(inDocument(stacked).match(/(?<=subgraph )zone-./g)).toEqual([
      'zone-c',
      'zone-b',
      'zone-a',
    ]);
  });

  it('joins the workers to the API endpoint', () => {
    expect(inDocument(stacked)).toContain('w1 & w2 & w3 --> api-vip');
  });

  it('joins them to a load balancer if there is no endpoint', () => {
    const cluster = { ...stacked.cluster, endpoint: '' };
    expect(inDocument({ ...stacked, cluster, endpoints: [] })).toContain('w1 & w2 & w3 --> lb-1');
  });

  it('joins them without zones, too', () => {
    const hosts = stacked.hosts.map((host) => ({ ...host, failureDomain: undefined }));
    expect(inDocument({ ...stacked, hosts })).toContain('w1 & w2 & w3 --> api-vip');
  });

  it('keeps the grouping that the design stores', () => {
    const views = { cluster: { grouping: 'host' } } as const;
    expect(inDocument({ ...stacked, views })).not.toContain('zone-a');
  });
});
