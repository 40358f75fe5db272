import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { captionOf } from '../../../picture/files/drawn/caption.ts';
import { drawView } from '../../../picture/mermaid/registry.ts';
import type { ViewId, ViewOptions } from '../../../picture/mermaid/view.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { importMermaidFile } from '../mermaid-file.ts';

function textOf(design: Topology, view: ViewId, options: Partial<ViewOptions> = {}): string {
  const index = indexTopology(design);
  const caption = captionOf(index, { language: options.language ?? 'en' });
  return drawView(index, view, { caption, ...options }).text;
}

async function imported(text: string): Promise<Topology> {
  const [read] = await importMermaidFile(text, 'a.mmd');
  return read!.result.design!.topology;
}

const verdictOf = (design: Topology) => judge(indexTopology(design));

describe('storage that the masters share, which no view draws', () => {
  const racks = ['r1', 'r2', 'r3'];
  const built = topology();
  for (const rack of racks) built.domain('rack', rack);
  const design = built.stacked(3, { in: racks }).kubeVip('10.0.0.100').build();
  const onOneArray: Topology = {
    ...design,
    failureDomains: [
      ...design.failureDomains,
      { id: 'san', kind: 'storage', name: 'san', redundant: false },
    ],
    hosts: design.hosts.map((each) => ({ ...each, storage: 'san' })),
  };

  it('is ruled out by a green caption', async () => {
    expect(verdictOf(await imported(textOf(design, 'cluster'))).colour).toBe('green');
  });

  it.each([
    ['as it is', textOf(onOneArray, 'cluster')],
    ['without colours', textOf(onOneArray, 'cluster', { colours: false })],
    ['without a title', textOf(onOneArray, 'cluster', { caption: undefined })],
    [
      'with its front matter and caption deleted',
      textOf(onOneArray, 'cluster', { detail: 'components' })
        .replace(/^---[^]*?\n---\n/, '')
        .replaceAll(/.*quorate-verdict.*\n/g, ''),
    ],
  ])('keeps the import of Cluster amber %s', async (_, text) => {
    expect(verdictOf(await imported(text))).toMatchObject({
      colour: 'amber',
      facts: [{ fact: 'left-out' }],
    });
  });

  it.each([
    ['etcd', {}],
    ['failure-domains', {}],
    ['failure-domains', { columns: true }],
  ] as const)('needs a confirmation besides the open questions of %s %o', async (view, options) => {
    const { checks } = await imported(textOf(onOneArray, view, options));
    expect(checks.leftOut).toContainEqual(expect.objectContaining({ kind: 'drawn-verdict' }));
  });
});

describe('a request path that the import does not read', () => {
  const pair = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const appliances = topology()
    .zones(3)
    .stacked(3)
    .externalLoadBalancer(['zone-a', 'zone-b'])
    .build();

  it.each([
    ['load balancers', 'Zones', pair],
    ['load balancers', 'Failure domains', pair],
    ['appliances', 'Zones', appliances],
    ['appliances', 'Failure domains', appliances],
  ])('is an open question for %s in %s', async (_, view, design) => {
    const read = await imported(textOf(design, 'failure-domains', { columns: view === 'Zones' }));
    expect(verdictOf(read)).toMatchObject({ colour: 'amber', state: 'depends' });
    expect(read.checks.unknown).toContainEqual(expect.objectContaining({ fact: 'invented' }));
  });
});

it.each([
  ['en', 0],
  ['zh', 2],
] as const)(
  'reads the API servers that etcd only counts (%s, %i zones)',
  async (language, zones) => {
    const design = topology().zones(zones).controlPlanes(3).externalEtcd(5).build();
    const read = await imported(textOf(design, 'etcd', { language }));
    const { controlPlanes, etcdMembers } = indexTopology(read);
    expect([controlPlanes.length, etcdMembers.length]).toEqual([3, 5]);
    expect(read.links.map(({ to }) => to)).toEqual(Array(3).fill(read.etcdClusters[0]!.id));
  },
);
