import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { inLanguage, renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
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
  expect(diagram.text).toMatch(/^flowchart LR\naccTitle: etcd\nclassDef default .*\n%%.*\n$/);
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
  expect(text).toMatch(/^ *master-1\(.*:::master$/m);
  expect(text).not.toMatch(/^ *[\w-]+[[(].*[\])]$/m);
  expect(/class (\S+) layer/.exec(text)?.[1]?.split(',')).toEqual(
    text.match(/(?<=subgraph )[\w-]+/g),
  );
});

describe('cluster with the boxes of hosts', () => {
  it('shows the VIP in front of its load balancer', () => {
    const design = topology().loadBalancers(1).stacked(1).vip('10.0.0.100').build();
    expect(mermaidLinesOf(design, 'cluster')).toEqual(
      expect.arrayContaining([
        'vip("vip<br/>10.0.0.100")',
        'vip --> lb-1',
        'lb-1 ---> master-1-master',
      ]),
    );
  });

  it('uses one box for a host whose only component has the same name', () => {
    expect(mermaidLinesOf(topology().controlPlanes(1).externalEtcd(1).build(), 'cluster')).toEqual([
      'flowchart TD',
      'subgraph master-1',
      'direction LR',
      'a1([api server])',
      'c1(controller-manager)',
      's1(scheduler)',
      'end',
      'subgraph etcd',
      'subgraph etcd-1',
      'd1[(etcd)]:::dbclass',
      'end',
      'end',
      'master-1 --- etcd',
      'classDef dbclass fill:#f96,stroke:#d9692e',
      '',
    ]);
  });

  it('connects masters to single members if they use only some', () => {
    const design = topology()
      .controlPlanes(1)
      .externalEtcd(2)
      .with((document) => {
        document.links = [{ kind: 'stores-in', id: 'l', from: 'm1', to: 'e2' }];
      })
      .build();
    expect(mermaidLinesOf(design, 'cluster')).toContain('master-1 --- etcd-2');
  });

  it('draws an external member on the host of a master in the box of its cluster', () => {
    const design = topology()
      .controlPlanes(2)
      .externalEtcd(2)
      .with((document) => {
        document.components = document.components.map((each) =>
          each.id === 'e1' ? { ...each, host: 'host-m1' } : each,
        );
      })
      .build();
    expect(mermaidLinesOf(design, 'cluster')).toEqual(
      expect.arrayContaining([
        'master-1-etcd[("etcd<br/>on host master-1")]:::dbclass',
        'master-1 & master-2 --- etcd',
      ]),
    );
  });

  it('draws a load balancer before the master whose host it shares', () => {
    const drawn = mermaidLinesOf(topology().stacked(1).loadBalancersOnMasters().build(), 'cluster');
    expect(drawn.slice(1, 4)).toEqual([
      'lb-1["lb-1<br/>on host master-1"]',
      'subgraph master-1',
      'subgraph master-1-master[master]',
    ]);
    expect(drawn).toContain('lb-1 ---> master-1-master');
  });

  it('shows many workers as a number', () => {
    const design = topology().stacked(1).workers(30).build();
    expect(mermaidLinesOf(design, 'cluster')).toContain('workers(30 workers)');
    expect(mermaidLinesOf(design, 'cluster', 'zh')).toContain('workers(30 个工作节点)');
    expect(diagramNotesOf(design, 'cluster')[0]).toMatch('30 workers');
    expect(mermaidLinesOf(topology().stacked(1).workers(2).build(), 'cluster')).toContain(
      'worker-2(worker-2)',
    );
  });
});

describe('load-balancing', () => {
  it('draws the VIP of a pair, with or without masters', () => {
    const pair = topology().loadBalancers(2).vip('10.0.0.100');
    const bare = pair.build();
    expect(mermaidLinesOf(bare, 'load-balancing')).toEqual([
      'flowchart LR',
      'subgraph lb-1',
      'k1(keepalived)',
      'f1(haproxy)',
      'k1 --> f1',
      'end',
      'subgraph lb-2',
      'k2(keepalived)',
      'f2(haproxy)',
      'k2 --> f2',
      'end',
      'vip("vip<br/>10.0.0.100")',
      'vip --> lb-1',
      'vip -.-> lb-2',
      'lb-1 <-->|vrrp| lb-2',
      '',
    ]);
    const served = topology().loadBalancers(2).stacked(1).vip('10.0.0.100').build();
    expect(mermaidLinesOf(served, 'load-balancing')).toEqual(
      expect.arrayContaining([
        'vip -->|"VRRP: active"| lb-1',
        'vip -.->|"VRRP: standby"| lb-2',
        'lb-1 & lb-2 --> master-1',
      ]),
    );
  });

  it('shows no keepalived without a VIP', () => {
    const design = topology().loadBalancers(1, { software: 'nginx' }).stacked(1).build();
    expect(mermaidLinesOf(design, 'load-balancing').slice(1, 4)).toEqual([
      'subgraph lb-1',
      'f1("nginx :6443")',
      'end',
    ]);
  });

  it('shows masters that an endpoint uses directly', () => {
    const design = topology().stacked(2).kubeVip('10.0.0.5').build();
    expect(mermaidLinesOf(design, 'load-balancing')).toEqual(
      expect.arrayContaining([
        'master-1(master-1)',
        'master-2(master-2)',
        'kube-vip --> master-1',
        'kube-vip -.-> master-2',
      ]),
    );
  });

  it('draws VRRP once between the holder and each other member', () => {
    const design = topology().loadBalancers(3).vip('10.0.0.100').vip('10.0.0.101').build();
    const vrrp = mermaidLinesOf(design, 'load-balancing').filter((line) => line.includes('vrrp'));
    expect(vrrp).toEqual(['lb-1 <-->|vrrp| lb-2 & lb-3']);
  });
});

describe('traffic', () => {
  it('shows the VIP even without standby links', () => {
    const design = topology().loadBalancers(2).stacked(2).vip('10.0.0.100').build();
    expect(mermaidLinesOf(design, 'traffic')).toEqual(
      expect.arrayContaining([
        'vip --> lb-1',
        'vip -.-> lb-2',
        'lb-1 & lb-2 --> master-1 & master-2',
      ]),
    );
    const standby = topology()
      .loadBalancers(2)
      .stacked(2)
      .vip('10.0.0.100')
      .with((document) => {
        document.links = document.links.map((link) =>
          link.kind === 'forwards' && link.from === 'lb2' ? { ...link, mode: 'standby' } : link,
        );
      })
      .build();
    expect(mermaidLinesOf(standby, 'traffic').filter((line) => line.includes('->'))).toEqual([
      'lb-1 --> master-1 & master-2',
      'lb-2 -.-> master-1 & master-2',
    ]);
    expect(diagramNotesOf(standby, 'traffic')[0]).toMatch('The VIP vip has no separate shape');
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
    expect(mermaidLinesOf(design, 'failure-domains')).toEqual([
      'flowchart TD',
      'subgraph region1[eu]',
      'direction TB',
      'subgraph zone-a',
      'direction TB',
      'subgraph rack1[r1]',
      'direction TB',
      'subgraph master-1',
      'direction LR',
      'm1([master])',
      'd1[(etcd)]:::dbclass',
      'end',
      'end',
      'end',
      'end',
      'zone2[empty]',
      'region1 ~~~ zone2',
      'spare',
      'zone2 ~~~ spare',
      'classDef dbclass fill:#f96,stroke:#d9692e',
      '',
    ]);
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
    expect(mermaidLinesOf(topology().zones(2).externalEtcd(3).build(), 'etcd')).toContain(
      'etcd-2[("etcd-2<br/>in zone-b")]:::dbclass',
    );
  });

  it('shows members, peers, quorum, learners and the masters that use them', () => {
    // Three voters need 2, but four members would need 3.
    const design = topology()
      .stacked(4)
      .with((document) => {
        const member = document.etcdClusters[0]?.members[3];
        if (member !== undefined) member.learner = true;
      })
      .build();
    expect(mermaidLinesOf(design, 'etcd')).toEqual(
      expect.arrayContaining([
        'subgraph etcd["etcd (3 voters, quorum 2)"]',
        'master-1[("master-1<br/>master, etcd")]:::dbclass',
        'master-4[("master-4<br/>master, etcd<br/>learner")]:::dbclass',
        'master-1 <--> master-2 & master-3 & master-4',
        'master-2 <--> master-3 & master-4',
      ]),
    );
    expect(mermaidLinesOf(design, 'etcd', 'zh').join('\n')).toMatch('法定人数 2');
  });
});

describe('many masters', () => {
  const many = topology().loadBalancers(2).controlPlanes(12).externalEtcd(3);

  it.each(['cluster', 'traffic', 'etcd'] as const)('stand in rows in %s', (view) => {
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
