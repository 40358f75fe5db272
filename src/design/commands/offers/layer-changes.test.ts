import { describe, expect, it } from 'vitest';
import { runCommands as run } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology, votersOf } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import { templateById } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { planAddSimilarHost } from '../layers/count-layer.ts';
import { planEtcdPlacement } from '../layers/etcd-placement.ts';
import type { LayerChangeId } from './layer-change-ids.ts';
import { layerChanges, type LayerChange } from './layer-changes.ts';
import { withOneRegion } from '../../../testing/designs/one-region.ts';

function buildTemplate(id: string): Topology {
  const found = templateById(id);
  if (found === undefined) throw new Error(`no template ${id}`);
  return found.build();
}

function layerChangesOf(design: Topology, ids?: Iterable<string>): readonly LayerChange[] {
  const index = indexTopology(design);
  return layerChanges(index, ids ?? index.elements.keys());
}

function applyChanges(design: Topology, ...ids: readonly LayerChangeId[]): Topology {
  return ids.reduce((before, id) => {
    const change = layerChangesOf(before).find((each) => each.id === id);
    if (change === undefined) throw new Error(`${id} is not offered`);
    return run(before, change.command);
  }, design);
}

const labels = (changes: readonly LayerChange[]): readonly string[] =>
  changes.map(({ label }) => renderMessage(label, 'en'));

/** Hosts as `zone/name address: components`. */
function describeHosts(design: Topology, pattern: RegExp): readonly string[] {
  const index = indexTopology(design);
  return design.hosts
    .filter(({ name }) => pattern.test(name))
    .map(({ id, name, addresses, failureDomain }) => {
      const zone = index.domains.get(failureDomain ?? '')?.name ?? '';
      const there = (index.componentsOnHost.get(id) ?? []).map((each) => each.name);
      return `${zone}/${name} ${addresses.join(' ')}: ${there.join(' ')}`;
    });
}

describe('changes of topology', () => {
  it('are offered where the layer is', () => {
    const design = buildTemplate('stacked-3-zones');
    expect(labels(layerChangesOf(design, ['etcd-cluster-1']))).toEqual([
      'Move etcd to its own hosts',
      'Expand to 5 masters',
    ]);
    expect(labels(layerChangesOf(design, ['master-1', 'master-2']))).toEqual([
      'Expand to 5 masters',
    ]);
    expect(labels(layerChangesOf(design, ['vip-1']))).toEqual([
      'Use a proxy on each node',
      'Use an external load balancer',
    ]);
    const rented = { ...design, cluster: { ...design.cluster, environment: 'aws' as const } };
    expect(labels(layerChangesOf(rented, ['vip-1']))).toEqual([
      'Use a proxy on each node',
      'Use a cloud load balancer',
    ]);
    expect(labels(layerChangesOf(design, ['zone-b']))).toEqual(['Add 2 zones like zone-b']);
    expect(labels(layerChangesOf(withOneRegion(design), ['region-1']))).toEqual([
      'Add 2 zones like zone-c',
    ]);
    expect(layerChangesOf(design, ['worker-1'])).toEqual([]);
  });
});

describe('etcd', () => {
  it('moves to its own hosts and back, with its names, and in its zones', () => {
    const design = buildTemplate('stacked-3-zones');
    const external = applyChanges(design, 'external-etcd');
    expect(describeHosts(external, /etcd|master/)).toEqual([
      'zone-a/master-1 10.0.0.21: master-1',
      'zone-b/master-2 10.0.0.22: master-2',
      'zone-c/master-3 10.0.0.23: master-3',
      'zone-a/etcd-1 10.0.0.24: etcd-1',
      'zone-b/etcd-2 10.0.0.25: etcd-2',
      'zone-c/etcd-3 10.0.0.26: etcd-3',
    ]);
    expect(external.links.filter(({ kind }) => kind === 'stores-in')).toHaveLength(3);
    const back = applyChanges(external, 'stacked-etcd');
    expect(back.hosts).toEqual(design.hosts);
    expect(back.components.toSorted((a, b) => a.id.localeCompare(b.id))).toEqual(
      design.components.toSorted((a, b) => a.id.localeCompare(b.id)),
    );
    expect(back.links).toEqual(design.links);
  });

  it('gets a member or a master where one is missing', () => {
    const design = topology().zones(3).controlPlanes(3).externalEtcd(5).build();
    const stacked = run(
      design,
      planEtcdPlacement(indexTopology(design), design.etcdClusters[0]!, 'stacked'),
    );
    const index = indexTopology(stacked);
    expect(index.controlPlanes).toHaveLength(5);
    expect(new Set(index.etcdMembers.map(({ host }) => host))).toEqual(
      new Set(index.controlPlanes.map(({ host }) => host)),
    );
  });

  it('only changes its placement as long as there is no master', () => {
    const design = topology().externalEtcd(3).build();
    const stacked = run(
      design,
      planEtcdPlacement(indexTopology(design), design.etcdClusters[0]!, 'stacked'),
    );
    expect(stacked.components).toEqual(design.components);
    expect(stacked.etcdClusters[0]?.placement).toBe('stacked');
  });

  it('gives new hosts no address if no other host has one', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('').build();
    for (const host of design.hosts) host.addresses = [];
    expect(describeHosts(applyChanges(design, 'external-etcd'), /^e/)).toEqual([
      '/etcd-1 : etcd-1',
      '/etcd-2 : etcd-2',
      '/etcd-3 : etcd-3',
    ]);
  });
});

describe('masters', () => {
  it('grow from one to three, with load balancers, and to five', () => {
    const three = applyChanges(buildTemplate('single-master'), 'more-masters');
    expect(describeHosts(three, /./)).toEqual([
      '/master-1 10.0.0.21: master-1 etcd-1',
      '/master-2 10.0.0.22: master-2 etcd-2',
      '/master-3 10.0.0.23: master-3 etcd-3',
      '/lb-1 10.0.0.24: lb-1',
      '/lb-2 10.0.0.25: lb-2',
    ]);
    expect(three.endpoints.map(({ kind }) => kind)).toEqual(['vip']);
    const index = indexTopology(applyChanges(three, 'more-masters'));
    expect(index.controlPlanes).toHaveLength(5);
    expect(votersOf(index, index.topology.etcdClusters[0]!)).toHaveLength(5);
  });

  it('keep a load balancer on each if all have one', () => {
    const five = applyChanges(buildTemplate('lb-on-masters'), 'more-masters');
    expect(describeHosts(five, /master-5/)).toEqual([
      'zone-b/master-5 10.0.0.25: lb-5 master-5 etcd-5',
    ]);
  });
});

describe('load balancers', () => {
  it('are replaced by an external load balancer and back', () => {
    const design = buildTemplate('stacked-3-zones');
    const external = applyChanges(design, 'external-load-balancer');
    expect(describeHosts(external, /lb/)).toEqual([]);
    expect(external.endpoints.map(({ kind }) => kind)).toEqual(['external-lb']);
    expect(external.endpoints).toMatchObject([{ devices: [{ name: 'lb-1' }, { name: 'lb-2' }] }]);
    expect(external.links).toHaveLength(3);
    const back = applyChanges(external, 'vip');
    expect(back.endpoints).toMatchObject([{ kind: 'vip', address: '10.0.0.10' }]);
    expect(back.links).toHaveLength(6);
  });

  it('are replaced by a proxy on each node and back', () => {
    const design = buildTemplate('stacked-3-zones');
    const proxies = applyChanges(design, 'node-proxy');
    expect(describeHosts(proxies, /lb/)).toEqual([]);
    expect(proxies.endpoints.map(({ kind }) => kind)).toEqual(['node-proxy']);
    expect(proxies.cluster.endpoint).toBe(design.cluster.endpoint);
    expect(applyChanges(proxies, 'vip').endpoints.map(({ kind }) => kind)).toEqual(['vip']);
  });

  it('give the API a name if nodes use an address', () => {
    const design = topology()
      .workers(1)
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .cluster({ endpoint: '10.0.0.100' });
    const proxies = applyChanges(design.build(), 'node-proxy');
    expect(proxies.cluster.endpoint).toBe('api.kubernetes.internal');
  });

  it('keep the address that nodes know', () => {
    const design = topology()
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .cluster({ endpoint: '10.0.0.100' });
    const external = applyChanges(design.build(), 'external-load-balancer');
    expect(external.endpoints).toMatchObject([{ kind: 'external-lb', address: '10.0.0.100' }]);
    expect(applyChanges(external, 'vip').endpoints).toMatchObject([
      { kind: 'vip', address: '10.0.0.100' },
    ]);
  });

  it('get a second one and a VIP', () => {
    const pair = applyChanges(buildTemplate('stacked'), 'vip');
    expect(pair.endpoints).toMatchObject([{ kind: 'vip', members: ['LB', 'lb-1'] }]);
  });
});

describe('zones', () => {
  it('are added with everything in them', () => {
    const five = applyChanges(withOneRegion(buildTemplate('stacked-3-zones')), 'zone-like');
    expect(describeHosts(five, /[45]$/)).toEqual([
      'zone-d/master-4 10.0.0.24: master-4 etcd-4',
      'zone-d/worker-4 10.0.0.44: worker-4',
      'zone-e/master-5 10.0.0.25: master-5 etcd-5',
      'zone-e/worker-5 10.0.0.45: worker-5',
    ]);
    expect(five.etcdClusters[0]?.members).toHaveLength(5);
  });

  it('share all hosts evenly', () => {
    const spread = applyChanges(buildTemplate('stacked'), 'vip', 'spread');
    expect(describeHosts(spread, /./).map((host) => host.split(' ')[0])).toEqual([
      'zone-a/lb',
      'zone-a/node1',
      'zone-b/node2',
      'zone-c/node3',
      'zone-b/lb-1',
    ]);
  });
});

it('another load balancer joins the VIP and goes into the emptiest zone', () => {
  const design = buildTemplate('stacked-3-zones');
  const index = indexTopology(design);
  const command = planAddSimilarHost(index, index.loadBalancers[0]!);
  const after = run(design, command!);
  expect(describeHosts(after, /^lb/).at(-1)).toBe('zone-c/lb-3 10.0.0.13: lb-3');
  expect(indexTopology(after).vipsOf.size).toBe(3);
});
