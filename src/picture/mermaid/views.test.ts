import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { inLanguage, renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import { drawView, views } from './registry.ts';
import { viewIds, type ViewId } from './view.ts';

function mermaidLinesOf(design: Topology, view: ViewId, language: 'en' | 'zh' = 'en'): string[] {
  const { text } = drawView(indexTopology(design), view, { language, detail: 'components' });
  return text
    .split('\n')
    .map((line) => line.trim().replace(/:::(?!dbclass)\w+$/, ''))
    .filter((line) => !/^(?:acc|%%\{|class(?!Def dbclass))/.test(line));
}

function diagramNotesOf(design: Topology, view: ViewId): string[] {
  return drawView(indexTopology(design), view, { language: 'en' }).notes.map((note) =>
    renderMessage(note, 'en'),
  );
}

it('offers every view once, in the order of their ids', () => {
  expect(views.map(({ id }) => id)).toEqual([...viewIds]);
  expect(new Set(views.map(({ title }) => inLanguage(title, 'zh'))).size).toBe(views.length);
});

it('uses the requested direction, or its own', () => {
  const index = indexTopology(topology().stacked(1).build());
  expect(drawView(index, 'traffic', { language: 'en' }).text).toMatch(/^flowchart TD\n/);
  expect(drawView(index, 'traffic', { language: 'en', direction: 'LR' }).text).toMatch(
    /^flowchart LR\n/,
  );
});

it('draws a design without etcd as an empty diagram with a note', () => {
  const diagram = drawView(indexTopology(topology().build()), 'etcd', { language: 'en' });
  expect(diagram.text).toMatch(/^flowchart TD\naccTitle: etcd\nclassDef default .*\n%%.*\n$/);
  expect(diagram.notes).toHaveLength(1);
});

it.each(viewIds)('gives the shapes and frames of %s the colours of the canvas', (view) => {
  const design = topology()
    .zones(3)
    .loadBalancers(2)
    .controlPlanes(5)
    .externalEtcd(3)
    .vip('10.0.0.100');
  const { text } = drawView(indexTopology(design.build()), view, {});
  expect(text).toMatch(/^ *[\w-]+\(.*:::master$/m);
  expect(text).not.toMatch(/^ *[\w-]+[[(].*[\])]$/m);
  const styled = [...text.matchAll(/^class (\S+) \w+$/gm)].flatMap(([, ids]) => ids!.split(','));
  expect(new Set(styled)).toEqual(new Set(text.match(/(?<=subgraph )[\w-]+/g)));
});

describe('load-balancing', () => {
  it('joins a pair by VRRP, and names each proxy with its health check', () => {
    const design = topology().loadBalancers(2).stacked(1).vip('10.0.0.100').build();
    expect(mermaidLinesOf(design, 'load-balancing')).toEqual(
      expect.arrayContaining([
        'lb-1-keepalived("keepalived: active")',
        'lb-2-keepalived("keepalived: standby")',
        'lb-1-HAProxy("HAProxy :6443<br/>checks /readyz")',
        'quorate-box-lb-1 <--->|VRRP| quorate-box-lb-2',
      ]),
    );
  });

  it('names VRRP in the title of a larger group, which is no chain', () => {
    const design = topology().loadBalancers(3).vip('10.0.0.100').build();
    expect(mermaidLinesOf(design, 'load-balancing').filter((line) => /VRRP/.test(line))).toEqual([
      'subgraph layer-balancers["Load balancers in one VRRP group: needs 1 of 3"]',
    ]);
  });

  it('is the drawing of traffic without one VRRP group', () => {
    const design = topology().loadBalancers(1, { software: 'nginx' }).stacked(1).build();
    const drawn = mermaidLinesOf(design, 'load-balancing');
    expect(drawn).toEqual(mermaidLinesOf(design, 'traffic'));
    expect(drawn).toContain('lb-1["lb-1<br/>NGINX :6443<br/>passive checks only"]');
  });

  it('shows nothing of a proxy that an import only assumed', () => {
    const design = topology().loadBalancers(2).stacked(1).vip('10.0.0.100').build();
    design.checks.unknown = [
      { fact: 'invented', element: 'lb1' },
      { fact: 'settings', element: 'lb2' },
    ];
    const drawn = mermaidLinesOf(design, 'load-balancing');
    expect(drawn.filter((line) => line.includes('HAProxy'))).toEqual(['lb-2-HAProxy(HAProxy)']);
  });
});

describe('traffic', () => {
  it('dots the way through a standby, and gives each master its port', () => {
    const design = topology().loadBalancers(2).stacked(2).vip('10.0.0.100').build();
    expect(mermaidLinesOf(design, 'traffic')).toEqual(
      expect.arrayContaining([
        'master-1("master-1<br/>API server :6443")',
        'vip -->|active| lb-1',
        'vip -.->|standby| lb-2',
        'lb-1 --> master-1 & master-2',
        'lb-2 -.-> master-1 & master-2',
      ]),
    );
  });
});

describe('failure-domains', () => {
  it('nests regions, zones, racks, hosts and components', () => {
    const design = topology()
      .domain('region', 'eu')
      .zones(1, 'eu')
      .domain('rack', 'r1', 'zone-a')
      .stacked(1, { in: ['r1'] })
      .host('spare')
      .domain('zone', 'empty')
      .build();
    const drawn = mermaidLinesOf(design, 'failure-domains');
    expect(drawn.filter((line) => line.startsWith('subgraph'))).toEqual([
      'subgraph region1[region eu]',
      'subgraph zone-a',
      'subgraph rack1[rack r1]',
      'subgraph master-1',
      'subgraph zone2[empty]',
      'subgraph quorate-sum-outside[no failure domain]',
    ]);
  });

  it('gives all columns the same rows', () => {
    const index = indexTopology(templateById('two-sites-witness')!.build());
    const columns = drawView(index, 'failure-domains', {}).text.match(/^subgraph[^]*?^end$/gm);
    expect(columns?.map((column) => column.match(/(?<=:::)\w+/g))).toEqual([
      ['balancer', 'stacked', 'stacked'],
      ['balancer', 'stacked', 'stacked'],
      ['gap', 'dbclass', 'gap'],
    ]);
  });

  it('names a sole region in the title, or else in a frame', () => {
    const index = indexTopology(
      topology().domain('region', 'eu').zones(2, 'eu').stacked(2).build(),
    );
    const caption = { heading: 'Shop', verdict: '' };
    expect(drawView(index, 'failure-domains', { caption }).text).toContain('(in region eu)"');
    expect(drawView(index, 'failure-domains', {}).text).toContain('subgraph region1[region eu]');
  });

  it('summarises racks if the design is too large', () => {
    const builder = topology().zones(2);
    for (let n = 0; n < 200; n += 1)
      builder.domain('rack', `rack-${n}`, n % 2 ? 'zone-a' : 'zone-b');
    const racks = Array.from({ length: 200 }, (_, n) => `rack-${n}`);
    const design = builder.stacked(1200, { in: racks }).build();
    const drawn = mermaidLinesOf(design, 'failure-domains');
    expect(drawn).toContain('rack-7["rack-7<br/>6 masters<br/>6 etcd members"]');
    expect(drawn).toContain('subgraph zone-a');
    expect(diagramNotesOf(design, 'failure-domains')[0]).toMatch('Each innermost failure domain');
  });
});

describe('etcd', () => {
  it('names the site of each member', () => {
    expect(mermaidLinesOf(topology().zones(3).externalEtcd(3).build(), 'etcd')).toContain(
      'etcd-2[("etcd-2<br/>in zone-b")]:::dbclass',
    );
  });

  it('counts no vote for a learner', () => {
    // Three voters need 2, but four members would need 3.
    const design = topology().stacked(4).build();
    design.etcdClusters[0]!.members[3]!.learner = true;
    expect(mermaidLinesOf(design, 'etcd')).toEqual(
      expect.arrayContaining([
        'master-4-etcd[("etcd<br/>learner")]:::dbclass',
        'master-4-etcd ---|no vote| quorate-sum-quorum',
        'quorate-sum-quorum["A write needs 2 of 3 votes<br/>Survives the loss of 1 member"]',
      ]),
    );
  });

  it('leads each master to its own member only, and none to a witness', () => {
    const drawn = mermaidLinesOf(templateById('two-sites-witness')!.build(), 'etcd');
    expect(drawn.filter((line) => / --/.test(line))).toEqual([
      ...[1, 2, 3, 4].map((n) => `master-${n} -->|same host| master-${n}-etcd`),
      'zone-a ---|2 votes| quorate-sum-quorum',
      'zone-b ---|2 votes| quorate-sum-quorum',
      'zone-c ---|1 vote| quorate-sum-quorum',
    ]);
  });
});

describe('many masters', () => {
  const many = topology().loadBalancers(2).controlPlanes(12).externalEtcd(3);

  it.each(['cluster', 'traffic'] as const)('stand in rows in %s', (view) => {
    const drawn = mermaidLinesOf(many.build(), view);
    expect(drawn.join()).toContain('subgraph layer-masters[');
    expect(drawn.some((line) => /^master-1 ~~~ master-\d/.test(line))).toBe(true);
    expect(drawn.filter((line) => line.includes('--') && line.includes('master-'))).toEqual([]);
  });

  it('stay apart if their lines differ', () => {
    const design = many.build();
    design.links = design.links.slice(1);
    expect(mermaidLinesOf(design, 'traffic').join()).not.toContain('subgraph layer-masters');
  });
});

it.each([
  ['cluster', { detail: 'roles' }],
  ['cluster', { detail: 'components' }],
  ['failure-domains', { columns: true }],
] as const)('says in %s %o that a load balancer does not cross zones', (view, options) => {
  const design = templateById('cloud-3-zones')!.build();
  Object.assign(design.endpoints[0]!, { provider: 'aws', crossZone: false });
  const { text } = drawView(indexTopology(design), view, options);
  expect(text).not.toContain('any master');
  expect(text).toContain('to masters in the same zone');
});
