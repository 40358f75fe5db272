import { describe, expect, it } from 'vitest';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { topology } from '../../testing/topology-builder.ts';
import { drawView } from '../../picture/mermaid/registry.ts';
import type { ViewId } from '../../picture/mermaid/view.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { reconcileTextEdits, type Reconciled } from './reconcile.ts';

/** Edits the text of a view like a user, and applies it. */
async function editViewText(
  design: Topology,
  view: ViewId,
  change: (text: string) => string,
  detail: 'roles' | 'components' = 'components',
): Promise<Reconciled> {
  const index = indexTopology(design);
  const options = {
    language: 'en',
    detail,
    grouping: 'host',
    colours: true,
  } as const;
  const drawn = drawView(index, view, options);
  const known = { flowchart: await flowchartOf(drawn.text), shapes: drawn.shapes };
  const text = change(drawn.text);
  return reconcileTextEdits(design, view, known, await flowchartOf(text));
}

function textReplacer(from: string | RegExp, to: string): (text: string) => string {
  return (text) => {
    const result = text.replace(from, to);
    expect(result, `no ${String(from)} in\n${text}`).not.toBe(text);
    return result;
  };
}

function notesOf({ notes }: Reconciled): string[] {
  return notes.map((note) => renderMessage(note, 'en'));
}

const stacked = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
const external = topology().zones(3).loadBalancers(2).controlPlanes(3).externalEtcd(3).build();
const boxed = topology().zones(3).loadBalancers(1).controlPlanes(3).externalEtcd(3).build();
const boxedStacked = topology().zones(3).loadBalancers(1).stacked(3).build();

describe('an unchanged text', () => {
  it.each(['cluster', 'load-balancing', 'traffic', 'failure-domains', 'etcd'] as const)(
    'gives no commands in the view %s',
    async (view) => {
      for (const design of [stacked, external]) {
        const {
          commands,
          notes,
          topology: same,
        } = await editViewText(design, view, (text) => text);
        expect({ commands, notes }).toEqual({ commands: [], notes: [] });
        expect(same).toBe(design);
      }
    },
  );

  it('may have other spaces, comments, styles and order', async () => {
    const { commands, notes } = await editViewText(stacked, 'traffic', (text) => {
      const [head = '', ...lines] = text.trimEnd().split('\n');
      const declared = lines.filter((line) => !line.includes('->'));
      const edges = lines.filter((line) => line.includes('->'));
      return [
        head,
        '%% mine',
        ...declared.toReversed().map((line) => `   ${line}  `),
        ...edges.toReversed(),
        'style master-1 fill:#eee',
      ].join('\n\n');
    });
    expect({ commands, notes }).toEqual({ commands: [], notes: [] });
  });
});

describe('labels', () => {
  it('rename their elements', async () => {
    const result = await editViewText(stacked, 'traffic', textReplacer('"master-1<', '"api-one<'));
    expect(result.commands).toEqual([
      { type: 'rename', id: 'host-m1', name: 'api-one' },
      { type: 'rename', id: 'm1', name: 'api-one' },
    ]);
  });

  it('rename host and master if they share a box', async () => {
    const result = await editViewText(boxed, 'cluster', (text) =>
      text.replaceAll('master-1', 'alpha'),
    );
    expect(result.commands).toEqual([
      { type: 'rename', id: 'host-m1', name: 'alpha' },
      { type: 'rename', id: 'm1', name: 'alpha' },
    ]);
    expect(result.notes).toEqual([]);
  });

  it('keep the stored name of an etcd member that is drawn with the name of its host', async () => {
    const result = await editViewText(topology().stacked(3).build(), 'cluster', (text) =>
      text.replaceAll('master-1', 'alpha'),
    );
    expect(result.commands).toEqual([
      { type: 'rename', id: 'host-m1', name: 'alpha' },
      { type: 'rename', id: 'm1', name: 'alpha' },
    ]);
  });

  it('rename a host even if the lines to its box still have the old id', async () => {
    const result = await editViewText(
      boxed,
      'cluster',
      textReplacer('master-1(master-1)', 'alpha(alpha)'),
    );
    expect(result.commands.map(({ type }) => type)).toEqual(['rename', 'rename']);
    expect(result.notes).toEqual([]);
  });

  it('change the address of an endpoint, and the name before it', async () => {
    const result = await editViewText(
      stacked,
      'traffic',
      textReplacer('"vip (VIP)<br/>10.0.0.100', '"front (VIP)<br/>10.0.0.99'),
    );
    expect(result.topology.endpoints[0]).toMatchObject({ name: 'front', address: '10.0.0.99' });
  });

  it('keep text that the view adds to a name', async () => {
    const result = await editViewText(
      external,
      'cluster',
      textReplacer('"etcd (external)', '"store (external)'),
    );
    expect(result.commands).toEqual([{ type: 'rename', id: 'etcd', name: 'store' }]);
    const wrong = await editViewText(
      boxedStacked,
      'cluster',
      textReplacer('(api server)', '(mine)'),
    );
    expect(wrong.commands).toEqual([]);
    expect(notesOf(wrong)[0]).toMatch('“mine” has no effect');
  });

  it('add workers if their number increases, in the emptiest location', async () => {
    const many = topology().zones(3).stacked(3).workers(20).build();
    const more = await editViewText(many, 'cluster', textReplacer('(20 workers', '(22 workers'));
    expect(more.notes).toEqual([]);
    const index = indexTopology(more.topology);
    expect(index.workers).toHaveLength(22);
    const places = index.workers.map(({ host }) => index.hosts.get(host)?.failureDomain);
    const counts = ['zone-a', 'zone-b', 'zone-c'].map(
      (zone) => places.filter((place) => place === zone).length,
    );
    expect(counts.toSorted()).toEqual([7, 7, 8]);
    const here = await editViewText(
      many,
      'failure-domains',
      textReplacer(/\(\d workers/, '(9 workers'),
    );
    const placed = indexTopology(here.topology);
    expect(
      placed.workers.filter(({ host }) => placed.hosts.get(host)?.failureDomain === 'zone-a'),
    ).toHaveLength(9);
  });

  it('never remove workers by number, which may be incomplete, or add thousands', async () => {
    const many = topology().zones(3).stacked(3).workers(20).build();
    for (const [count, why] of [
      ['2', 'which of the 20 to delete'],
      ['200000', 'at most 200'],
    ] as const) {
      const result = await editViewText(
        many,
        'cluster',
        textReplacer('(20 workers', `(${count} workers`),
      );
      expect(result.commands).toEqual([]);
      expect(notesOf(result)[0]).toContain(why);
    }
  });

  it('set the load balancer software', async () => {
    const result = await editViewText(
      stacked,
      'load-balancing',
      textReplacer('"HAProxy', '"nginx'),
    );
    expect(result.topology.components.find(({ id }) => id === 'lb1')).toMatchObject({
      software: 'nginx',
    });
  });

  it('ignore the id of a shape without a declaration', async () => {
    const named = topology().loadBalancers(1).stacked(1).build();
    named.hosts[1]!.name = 'cp.corp';
    const result = await editViewText(named, 'traffic', textReplacer(/cp-corp\(.*\n/, ''));
    expect(result.commands).toEqual([]);
    expect(notesOf(result)[0]).toMatch('cp-corp no longer has a label');
  });
});

describe('new shapes', () => {
  it('become the element that their name suggests, with the usual links', async () => {
    const result = await editViewText(stacked, 'traffic', (text) => `${text}m4(master-4)\n`);
    expect(result.commands).toEqual([
      {
        type: 'add-component',
        kind: 'control-plane',
        target: {},
        name: 'master-4',
      },
    ]);
    expect(result.notes).toEqual([]);
    expect(result.topology.links.filter(({ to }) => to === 'master-1')).toHaveLength(2);
  });

  it('have only the drawn links', async () => {
    const result = await editViewText(
      stacked,
      'traffic',
      (text) => `${text}lb-2 --> m4(master-4)\n`,
    );
    const links = result.topology.links.filter(({ to }) => to === 'master-1');
    expect(links.map(({ from }) => from)).toEqual(['lb2']);
  });

  it('are identified by their links if the name is unclear', async () => {
    const result = await editViewText(
      stacked,
      'traffic',
      (text) => `${text}lb-1 & lb-2 --> fourth\n`,
    );
    expect(result.topology.components.at(-1)).toMatchObject({
      kind: 'control-plane',
      name: 'fourth',
    });
  });

  it('are created at their location in the text', async () => {
    const result = await editViewText(
      stacked,
      'failure-domains',
      textReplacer(
        'subgraph zone-b\n',
        'subgraph zone-b\nsubgraph node-9\nw9(worker)\nend\nspare[spare host]\n',
      ),
    );
    const host = result.topology.hosts.find(({ name }) => name === 'node-9');
    expect(host?.failureDomain).toBe('zone-b');
    expect(result.topology.components.at(-1)).toMatchObject({ kind: 'worker', name: 'node-9' });
    expect(result.topology.hosts.at(-1)).toMatchObject({
      name: 'spare host',
      failureDomain: 'zone-b',
    });
  });

  it('become masters with an etcd member if a box contains both', async () => {
    const result = await editViewText(
      boxedStacked,
      'cluster',
      (text) =>
        `${text}subgraph node-4\nsubgraph master-4\na4([api server])\nc4(controller-manager)\ns4(scheduler)\nend\nsubgraph etcd-4\nd4[(etcd)]\nend\nend\nmaster-4 --- etcd-4\n`,
    );
    expect(result.notes).toEqual([]);
    const added = result.topology.components.slice(boxedStacked.components.length);
    expect(added.map(({ kind, name }) => [kind, name])).toEqual([
      ['control-plane', 'master-4'],
      ['etcd', 'etcd-4'],
    ]);
    expect(new Set(added.map(({ host }) => host)).size).toBe(1);
    expect(result.topology.hosts.at(-1)?.name).toBe('node-4');
  });

  it('become failure domains if hosts move into them', async () => {
    const result = await editViewText(topology().stacked(2).build(), 'failure-domains', (text) =>
      text
        .replace('flowchart TD\n', 'flowchart TD\nsubgraph north\n')
        .replace(/\nclassDef/, '\nend\nclassDef'),
    );
    expect(result.topology.failureDomains).toMatchObject([{ kind: 'zone', name: 'north' }]);
    expect(result.topology.hosts.every(({ failureDomain }) => failureDomain !== undefined)).toBe(
      true,
    );
  });

  it('with an unclear meaning are noted, not dropped', async () => {
    const result = await editViewText(
      stacked,
      'traffic',
      (text) => `${text}thing\nthing --> other\n`,
    );
    expect(result.commands).toEqual([]);
    expect(notesOf(result).join('\n')).toMatch(/thing was not added[^]*other was not added/);
  });
});

describe('moves', () => {
  it('put a host in another zone', async () => {
    const design = topology()
      .zones(2)
      .stacked(1, { in: ['zone-a'] })
      .host('spare')
      .build();
    const result = await editViewText(design, 'failure-domains', (text) => {
      const without = text.replace('spare:::plain\n', '');
      return without.replace('subgraph zone-b\n', '$&spare\n');
    });
    expect(result.commands).toMatchObject([{ type: 'move-host', failureDomain: 'zone-b' }]);
    expect(result.notes).toEqual([]);
  });

  it('cannot separate the parts of a master', async () => {
    const result = await editViewText(boxed, 'cluster', (text) =>
      text.replace(/( +master-1-scheduler.*\n)([^]*?)( +master-2-api)/, '$2$1$3'),
    );
    expect(result.commands).toEqual([]);
    expect(notesOf(result)[0]).toMatch('scheduler is part of master-1');
  });
});

describe('removed shapes', () => {
  it('remove their elements and links', async () => {
    const result = await editViewText(stacked, 'traffic', (text) =>
      text.replace(/master-3\(.*\n/, '').replaceAll(' & master-3', ''),
    );
    expect(result.commands).toEqual([{ type: 'remove', ids: ['host-m3', 'm3'] }]);
    expect(result.notes).toEqual([]);
  });

  it('remove the host too if they share a shape', async () => {
    const result = await editViewText(boxed, 'cluster', (text) =>
      text.replace(/subgraph quorate-box-master-3[^]*?end\n/, ''),
    );
    expect(result.topology.hosts.some(({ id }) => id === 'host-m3')).toBe(false);
    expect(result.notes).toEqual([]);
  });

  it('move the hosts of a removed zone to its parent', async () => {
    const design = topology().zones(1).stacked(1).build();
    const result = await editViewText(design, 'failure-domains', (text) =>
      text.replace(/subgraph zone-a\n/, '').replace(/end\n(classDef)/, '$1'),
    );
    expect(result.commands).toEqual([{ type: 'remove', ids: ['zone-a'] }]);
  });

  it('cannot be part of a remaining element', async () => {
    const result = await editViewText(
      boxed,
      'cluster',
      textReplacer(/ +master-1-scheduler.*\n/, ''),
    );
    expect(result.commands).toEqual([]);
    expect(notesOf(result)[0]).toMatch('scheduler is part of master-1');
  });
});

describe('lines', () => {
  it('become links, dotted ones standby', async () => {
    const bare = topology().loadBalancers(1).controlPlanes(2).unlinked().build();
    const result = await editViewText(
      bare,
      'traffic',
      (text) => `${text}lb-1 --> master-1\nlb-1 -.-> master-2\n`,
    );
    expect(result.topology.links).toMatchObject([
      { from: 'lb1', to: 'm1', mode: 'active' },
      { from: 'lb1', to: 'm2', mode: 'standby' },
    ]);
  });

  it('that are removed delete their link', async () => {
    const result = await editViewText(
      stacked,
      'traffic',
      textReplacer(/(?<=lb-1 -->.*)master-1 & /, ''),
    );
    const erased = stacked.links.find(({ from, to }) => from === 'lb1' && to === 'm1');
    expect(result.commands).toEqual([{ type: 'remove', ids: [erased?.id] }]);
  });

  it('that become dotted make a link standby', async () => {
    const result = await editViewText(
      boxed,
      'cluster',
      textReplacer('layer-balancers -->', 'layer-balancers -.->'),
    );
    expect(result.commands).toHaveLength(3);
    expect(
      result.topology.links.filter((link) => link.kind === 'forwards' && link.mode === 'standby'),
    ).toHaveLength(3);
  });

  it('of a VIP are memberships', async () => {
    const result = await editViewText(stacked, 'traffic', textReplacer(/vip -\.->.* lb-2\n/, ''));
    expect(result.commands).toEqual([{ type: 'leave-endpoint', endpoint: 'vip', member: 'lb2' }]);
  });

  it('that follow from a location cannot be removed', async () => {
    const result = await editViewText(
      stacked,
      'cluster',
      textReplacer(/ --- (?=master-1-etcd)/, '\n'),
      'roles',
    );
    expect(result.commands).toEqual([]);
    expect(notesOf(result)[0]).toMatch('is drawn automatically because of where they run');
  });

  it('without a meaning are noted', async () => {
    const result = await editViewText(
      external,
      'traffic',
      (text) => `${text}master-1 --> master-2\n`,
    );
    expect(result.commands).toEqual([]);
    expect(notesOf(result)).toHaveLength(1);
  });
});

it('keeps a new direction as an option of the view', async () => {
  const result = await editViewText(
    stacked,
    'traffic',
    textReplacer('flowchart TD', 'flowchart LR'),
  );
  expect(result.notes).toEqual([]);
  expect(result.topology).toEqual({ ...stacked, views: { traffic: { direction: 'LR' } } });
});
