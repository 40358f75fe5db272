import { describe, expect, it } from 'vitest';
import { renderMessage } from '../model/message.ts';
import { emptyTopology, topologySchema, type Topology } from '../model/topology.ts';
import {
  addComponentCommand,
  linksAsText,
  runCommands as run,
} from '../../testing/edits/run-commands.ts';
import { applyCommand } from './apply.ts';
import type { Command } from './command.ts';
import { checkConnection } from './wiring/plan-connection.ts';
import { commandLabel } from './labels/describe-command.ts';

function refusalText(topology: Topology, command: Command): string {
  const result = applyCommand(topology, command);
  return result.ok ? 'applied' : renderMessage(result.reason, 'en');
}

const empty = emptyTopology('t');

describe('failure domains', () => {
  const nested = run(
    empty,
    { type: 'add-failure-domain', kind: 'region' },
    { type: 'add-failure-domain', kind: 'zone', parent: 'region-1' },
    { type: 'add-failure-domain', kind: 'zone', parent: 'region-1' },
    { type: 'add-failure-domain', kind: 'rack', parent: 'zone-1' },
  );

  it('are named by letter or number', () => {
    expect(nested.failureDomains.map(({ name }) => name)).toEqual([
      'region-1',
      'zone-a',
      'zone-b',
      'rack-1',
    ]);
  });

  it('cannot contain a larger kind', () => {
    expect(
      refusalText(nested, { type: 'add-failure-domain', kind: 'zone', parent: 'rack-1' }),
    ).toBe('A zone cannot be inside the rack rack-1. It can be inside: region.');
    expect(
      refusalText(nested, { type: 'move-failure-domain', domain: 'region-1', parent: 'zone-1' }),
    ).toBe('region-1 cannot be moved into itself. Choose a failure domain outside it.');
    expect(
      refusalText(nested, { type: 'move-failure-domain', domain: 'zone-1', parent: 'zone-2' }),
    ).toContain('A zone cannot be inside the zone zone-b.');
    expect(
      refusalText(nested, {
        type: 'update-element',
        collection: 'failureDomains',
        id: 'zone-2',
        patch: { parent: 'rack-1' },
      }),
    ).toContain('cannot be inside');
  });

  it('cannot put a rack into a rack through a switch', () => {
    const topology = run(
      nested,
      { type: 'add-failure-domain', kind: 'switch', parent: 'rack-1' },
      { type: 'add-failure-domain', kind: 'rack' },
    );
    expect(
      refusalText(topology, { type: 'move-failure-domain', domain: 'rack-2', parent: 'switch-1' }),
    ).toContain('A rack cannot be inside the rack rack-1.');
  });

  it('pass their contents to the parent when removed, at the same position', () => {
    const topology = run(
      nested,
      { type: 'add-host', failureDomain: 'rack-1' },
      { type: 'add-host', failureDomain: 'zone-1' },
      {
        type: 'set-layout',
        placements: {
          'host-1': { x: 5, y: 6 },
          'rack-1': { x: 10, y: 20 },
          'zone-2': { x: 9, y: 9 },
        },
      },
      {
        type: 'update-settings',
        part: 'network',
        patch: {
          roundTripTimes: [{ from: 'zone-1', to: 'zone-2', milliseconds: 1 }],
          hostSubnets: [{ cidr: '10.0.0.0/24', failureDomain: 'rack-1' }],
        },
      },
      { type: 'add-endpoint', kind: 'cloud-lb' },
      {
        type: 'update-element',
        collection: 'endpoints',
        id: 'cloud-lb-1',
        patch: { zones: ['zone-1', 'zone-2'] },
      },
      { type: 'remove', ids: ['rack-1', 'zone-1'] },
    );
    expect(topology.hosts.map(({ failureDomain }) => failureDomain)).toEqual([
      'region-1',
      'region-1',
    ]);
    expect(topology.network).toMatchObject({
      roundTripTimes: [],
      hostSubnets: [{ failureDomain: 'region-1' }],
    });
    expect(topology.endpoints).toMatchObject([{ zones: ['zone-2'] }]);
    expect(topology.layout['zone-2']).toEqual({ x: 9, y: 9 });
    const rackGone = run(
      nested,
      { type: 'add-host', failureDomain: 'rack-1' },
      { type: 'set-layout', placements: { 'host-1': { x: 5, y: 6 }, 'rack-1': { x: 10, y: 20 } } },
      { type: 'remove', ids: ['rack-1'] },
    );
    expect(rackGone.layout['host-1']).toMatchObject({ x: 15, y: 26 });
  });
});

describe('removing', () => {
  it('also removes components, links, memberships and empty clusters', () => {
    const topology = run(
      empty,
      addComponentCommand('etcd'),
      addComponentCommand('control-plane'),
      addComponentCommand('load-balancer'),
      {
        type: 'add-endpoint',
        kind: 'vip',
      },
    );
    const left = run(topology, { type: 'remove', ids: ['host-1', 'host-3'] });
    expect(left).toMatchObject({
      hosts: [{ id: 'host-2' }],
      components: [{ id: 'master-1' }],
      etcdClusters: [],
      links: [],
      endpoints: [{ id: 'vip-1', members: [] }],
    });
  });

  it('takes the members of a removed cluster along', () => {
    const topology = run(empty, addComponentCommand('etcd'), addComponentCommand('etcd'), {
      type: 'remove',
      ids: ['etcd-cluster-1'],
    });
    expect(topology.components).toEqual([]);
    expect(topology.hosts).toHaveLength(2);
  });
});

describe('changing an element', () => {
  const topology = run(empty, addComponentCommand('load-balancer'));
  const change = (patch: Record<string, unknown>): Command => ({
    type: 'update-element',
    collection: 'components',
    id: 'lb-1',
    patch,
  });

  it('names the invalid field', () => {
    expect(refusalText(topology, change({ port: 70_000 }))).toBe('port: Must be at most 65535.');
    expect(refusalText(topology, change({ host: 'gone' }))).toBe(
      'components[0].host: Refers to “gone”, but there is no such host. Add it, or correct the ID.',
    );
    expect(refusalText(topology, change({ priority: Number.NaN }))).toContain('cannot be stored');
  });

  it('refuses changes of id and kind', () => {
    expect(refusalText(topology, change({ id: 'lb-9' }))).toContain('id');
    expect(refusalText(topology, change({ kind: 'etcd' }))).toContain('kind');
  });

  it('accepts values that are valid but bad design', () => {
    expect(run(topology, change({ priority: 999 })).components).toMatchObject([{ priority: 999 }]);
  });

  it('removes optional properties, restores defaults, and can change nothing', () => {
    const zone = run(
      empty,
      { type: 'add-failure-domain', kind: 'zone' },
      {
        type: 'update-element',
        collection: 'failureDomains',
        id: 'zone-1',
        patch: { availability: 0.9 },
      },
    );
    const without = run(zone, {
      type: 'update-element',
      collection: 'failureDomains',
      id: 'zone-1',
      patch: { availability: undefined },
    });
    expect(without.failureDomains).toEqual([
      { id: 'zone-1', kind: 'zone', name: 'zone-a', placeholders: ['zone-a'] },
    ]);
    expect(run(topology, change({ software: undefined })).components).toMatchObject([
      { software: 'haproxy' },
    ]);
    const same = applyCommand(topology, change({ software: 'haproxy' }));
    expect(same.ok && same.topology).toBe(topology);
  });
});

describe('connecting', () => {
  const base = run(
    empty,
    addComponentCommand('control-plane'),
    addComponentCommand('control-plane'),
    addComponentCommand('etcd'),
    addComponentCommand('load-balancer'),
    addComponentCommand('load-balancer'),
    addComponentCommand('worker'),
    { type: 'add-endpoint', kind: 'direct' },
    { type: 'add-endpoint', kind: 'kube-vip' },
  );
  const bare = { ...base, links: [] };
  const reason = (topology: Topology, from: string, to: string): string => {
    const check = checkConnection(topology, from, to);
    return check.ok ? 'ok' : renderMessage(check.reason, 'en');
  };
  const linked = (topology: Topology, from: string, to: string): string[] => {
    const check = checkConnection(topology, from, to);
    return check.ok
      ? linksAsText(run(topology, check.command)).slice(topology.links.length)
      : ['refused'];
  };

  it('creates the right link in both directions, and accepts hosts for components', () => {
    expect(linked(bare, 'lb-1', 'master-1')).toEqual(['lb-1 > master-1']);
    expect(linked(bare, 'master-1', 'lb-1')).toEqual(['lb-1 > master-1']);
    expect(linked(bare, 'host-1', 'host-4')).toEqual(['lb-1 > master-1']);
    expect(linked(bare, 'host-3', 'master-1')).toEqual(['master-1 > etcd-1']);
    expect(linked(bare, 'master-1', 'etcd-cluster-1')).toEqual(['master-1 > etcd-cluster-1']);
    expect(linked(bare, 'direct-1', 'master-2')).toEqual(['direct-1 > master-2']);
  });

  it('creates a membership of one VIP for VRRP', () => {
    const founded = run(bare, { type: 'connect', from: 'lb-1', to: 'lb-2' });
    expect(founded.endpoints.at(-1)).toMatchObject({ kind: 'vip', members: ['lb-1', 'lb-2'] });
    const third = run(founded, { type: 'leave-endpoint', endpoint: 'vip-1', member: 'lb-2' });
    const again = run(third, { type: 'connect', from: 'host-5', to: 'host-4' });
    expect(again.endpoints.at(-1)).toMatchObject({ members: ['lb-1', 'lb-2'] });
    expect(reason(again, 'lb-2', 'lb-1')).toBe('lb-2 and lb-1 are already connected.');
    expect(reason(again, 'vip-1', 'lb-1')).toContain('already connected');
  });

  it('explains a refusal and suggests an alternative', () => {
    expect(reason(base, 'lb-1', 'master-1')).toBe('lb-1 and master-1 are already connected.');
    expect(reason(bare, 'lb-1', 'etcd-1')).toContain(
      'Connect the master directly to the etcd cluster',
    );
    expect(reason(bare, 'master-1', 'master-2')).toContain('Masters do not talk');
    expect(reason(bare, 'worker-1', 'lb-1')).toContain('do not need a link');
    expect(reason(bare, 'kube-vip-1', 'lb-1')).toContain('kube-vip runs on masters');
    expect(reason(bare, 'kube-vip-1', 'master-1')).toContain('already connected');
    expect(reason(bare, 'lb-1', 'lb-1')).toContain('itself');
    expect(reason(bare, 'lb-1', 'nowhere')).toContain('no longer exists');
    expect(reason(run(base, { type: 'add-host' }), 'lb-1', 'host-7')).toContain('add a note to it');
    const direct = run(bare, { type: 'connect', from: 'direct-1', to: 'master-1' });
    expect(reason(direct, 'direct-1', 'master-2')).toContain('only one target');
    const stacked = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('etcd', 'host-1'),
      addComponentCommand('control-plane'),
    );
    expect(reason(stacked, 'master-2', 'etcd-1')).toContain(
      'Drop an etcd member on the master’s host',
    );
  });
});

describe('batch', () => {
  it('is refused completely if one part is', () => {
    const result = applyCommand(empty, {
      type: 'batch',
      label: { text: { en: 'Two' } },
      commands: [{ type: 'add-host' }, { type: 'remove', ids: ['gone'] }],
    });
    expect(result).toMatchObject({ ok: false });
  });
});

describe('labels', () => {
  it('name the step in both languages', () => {
    const topology = topologySchema.parse({
      ...empty,
      failureDomains: [{ id: 'z', kind: 'zone', name: 'zone-b' }],
      hosts: [{ id: 'h', name: 'm-2' }],
    });
    const label = commandLabel(topology, { type: 'move-host', host: 'h', failureDomain: 'z' });
    expect(renderMessage(label, 'en')).toBe('Move host m-2 to zone-b');
    expect(renderMessage(label, 'zh')).toBe('将主机 m-2 移到 zone-b');
  });
});
