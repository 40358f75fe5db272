import { describe, expect, it } from 'vitest';
import {
  addComponentCommand,
  linksAsText,
  runCommands as run,
} from '../../../testing/edits/run-commands.ts';
import { renderMessage } from '../../model/message.ts';
import { emptyTopology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { commandLabel } from '../labels/describe-command.ts';

const empty = emptyTopology('t');

describe('adding components', () => {
  it('creates a host with the name of the component and no address', () => {
    const topology = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('control-plane'),
    );
    expect(topology.hosts).toMatchObject([
      { id: 'host-1', name: 'master-1', addresses: [] },
      { id: 'host-2', name: 'master-2', addresses: [] },
    ]);
    expect(topology.components.map(({ id, host }) => [id, host])).toEqual([
      ['master-1', 'host-1'],
      ['master-2', 'host-2'],
    ]);
  });

  it('numbers members like the masters on their hosts, in any order', () => {
    const masters = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('control-plane'),
    );
    const both = run(
      masters,
      addComponentCommand('etcd', 'host-2'),
      addComponentCommand('etcd', 'host-1'),
    );
    expect(both.components.map(({ name }) => name)).toEqual([
      'master-1',
      'master-2',
      'etcd-2',
      'etcd-1',
    ]);
  });

  it('creates a stacked cluster on a master, in any order', () => {
    const masterFirst = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('etcd', 'host-1'),
    );
    expect(masterFirst.etcdClusters).toMatchObject([
      { placement: 'stacked', members: [{ component: 'etcd-1' }] },
    ]);
    const etcdFirst = run(
      empty,
      addComponentCommand('etcd'),
      addComponentCommand('control-plane', 'host-1'),
    );
    expect(etcdFirst.etcdClusters).toMatchObject([
      { placement: 'stacked', members: [{ component: 'etcd-1' }] },
    ]);
    expect(linksAsText(etcdFirst)).toEqual([]);
  });

  it('creates an external cluster on a new host and connects the masters', () => {
    const topology = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('etcd'),
      addComponentCommand('etcd'),
      addComponentCommand('control-plane'),
    );
    expect(topology.etcdClusters).toMatchObject([
      { id: 'etcd-cluster-1', placement: 'external', members: [{}, {}] },
    ]);
    expect(linksAsText(topology)).toEqual([
      'master-1 > etcd-cluster-1',
      'master-2 > etcd-cluster-1',
    ]);
  });

  it('never creates a second cluster', () => {
    const external = run(
      empty,
      addComponentCommand('etcd'),
      addComponentCommand('control-plane'),
      addComponentCommand('etcd', 'host-2'),
    );
    expect(external.etcdClusters).toHaveLength(1);
    const stacked = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('etcd', 'host-1'),
      addComponentCommand('etcd'),
    );
    expect(stacked.etcdClusters).toMatchObject([{ placement: 'stacked', members: [{}, {}] }]);
  });

  it('completes full sets of back ends and leaves custom ones alone', () => {
    const pair = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('control-plane'),
      addComponentCommand('load-balancer'),
      addComponentCommand('load-balancer'),
    );
    const chosen = pair.links.find((link) => link.from === 'lb-2' && link.to === 'master-2');
    const topology = run(
      pair,
      { type: 'remove', ids: [chosen!.id] },
      addComponentCommand('control-plane'),
    );
    expect(linksAsText(topology)).toEqual([
      'lb-1 > master-1',
      'lb-1 > master-2',
      'lb-2 > master-1',
      'lb-1 > master-3',
    ]);
  });

  it('connects existing load balancers to the first master, once', () => {
    const topology = run(
      empty,
      addComponentCommand('load-balancer'),
      addComponentCommand('control-plane'),
      {
        type: 'add-endpoint',
        kind: 'dns',
      },
    );
    expect(linksAsText(topology)).toEqual(['lb-1 > master-1', 'dns-1 > lb-1']);
    const more = run(
      topology,
      addComponentCommand('load-balancer'),
      addComponentCommand('control-plane'),
    );
    expect(linksAsText(more).slice(2)).toEqual([
      'lb-2 > master-1',
      'dns-1 > lb-2',
      'lb-1 > master-2',
      'lb-2 > master-2',
    ]);
  });

  it('keeps standby links of a load balancer', () => {
    const one = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('load-balancer'),
    );
    const standby = run(one, {
      type: 'update-element',
      collection: 'links',
      id: 'link-1',
      patch: { mode: 'standby' },
    });
    expect(linksAsText(run(standby, addComponentCommand('control-plane')))).toEqual([
      'lb-1 > master-1 standby',
      'lb-1 > master-2 standby',
    ]);
  });

  it('uses port 8443 next to a kube-apiserver, and the settings of its VIP', () => {
    const topology = run(
      empty,
      addComponentCommand('control-plane'),
      addComponentCommand('load-balancer', 'host-1'),
      {
        type: 'update-element',
        collection: 'components',
        id: 'lb-1',
        patch: { software: 'nginx' },
      },
      { type: 'add-endpoint', kind: 'vip' },
      addComponentCommand('load-balancer'),
    );
    expect(topology.components.slice(1)).toMatchObject([
      { id: 'lb-1', port: 8443, priority: 110, software: 'nginx' },
      { id: 'lb-2', port: 8443, priority: 100, software: 'nginx' },
    ]);
    expect(topology.endpoints).toMatchObject([{ members: ['lb-1', 'lb-2'] }]);
    expect(renderMessage(commandLabel(topology, addComponentCommand('load-balancer')), 'en')).toBe(
      'Add load balancer lb-3 to VIP vip-1',
    );
  });

  it('adds an etcd member with a master if etcd is stacked, unless there is one', () => {
    const master: Command = { type: 'add-component', kind: 'control-plane', target: {} };
    const first = run(empty, { ...master, withEtcd: true });
    expect(first.components).toHaveLength(1);
    const stacked = run(first, addComponentCommand('etcd', 'host-1'), {
      ...master,
      withEtcd: true,
    });
    expect(stacked.components.map(({ name, host }) => `${name} ${host}`)).toEqual([
      'master-1 host-1',
      'etcd-1 host-1',
      'master-2 host-2',
      'etcd-2 host-2',
    ]);
    expect(stacked.etcdClusters[0]?.members).toHaveLength(2);
    expect(run(stacked, master).components).toHaveLength(5);
  });
});
