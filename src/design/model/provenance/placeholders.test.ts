import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { printedVerdict } from '../../../testing/verdict/printed-verdict.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { buildGoalDesign } from '../../../advice/goal/build.ts';
import { usualGoal } from '../../../advice/goal/goal.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { vipWithPrefix } from '../../graph/vip-prefix.ts';
import { typeAddress } from '../../../testing/designs/sketch.ts';
import { blankTopology } from '../blank-topology.ts';
import { templateById, templates } from '../templates/registry.ts';
import type { Topology, ComponentKind } from '../topology.ts';
import { unfilledValuesOf, groupUnfilledValues } from '../../site/open-values.ts';
import type { Command } from '../../commands/command.ts';
import { DesignDraft } from '../../commands/draft.ts';
import { pairLoadBalancers, switchLoadBalancing } from '../../commands/layers/front.ts';
import { growLayer } from '../../commands/layers/grow.ts';
import { planConfirmValue } from '../../commands/document/confirm-value.ts';
import { isPlaceholder } from './placeholders.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { listedPlaceholders, withOnlyPlaceholders } from '../../../testing/designs/placeholders.ts';

const template = (): Topology => templateById('stacked-3-zones')!.build();
const listOpenValues = (design: Topology): string[] =>
  unfilledValuesOf(indexTopology(design)).map(
    ({ what, element = '', example = '?' }) => `${what} ${element} ${example}`,
  );
const patchCommand = (
  collection: 'hosts' | 'endpoints',
  id: string,
  patch: Record<string, unknown>,
): Command => ({ type: 'update-element', collection, id, patch });
const designWithRealValues = (): Topology =>
  topology()
    .stacked(3)
    .loadBalancers(2)
    .oneSegment()
    .cluster({ endpoint: '' })
    .with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, { backupTarget: 's3://backup' }))
    .build();

it('counts a row for each host and endpoint of a template, its name and its backup target', () => {
  expect(groupUnfilledValues(unfilledValuesOf(indexTopology(template())))).toHaveLength(8 + 1 + 2);
  expect(listOpenValues(template()).filter((each) => each.startsWith('interface'))).toEqual([]);
});

it('asks for the interface only if another installer sets up kube-vip', () => {
  const interfaces = (installer: 'kubeadm' | 'kubespray'): string[] => {
    const design = topology().stacked(3).kubeVip('10.0.0.100').cluster({ installer }).build();
    const marked = withOnlyPlaceholders(design, ['eth0']);
    return listOpenValues(marked).filter((each) => each.startsWith('interface'));
  };
  expect(interfaces('kubeadm')).toEqual([]);
  expect(interfaces('kubespray')).toHaveLength(3);
});

it('counts six rows for a sketch of five hosts with a VIP', () => {
  const add = (kind: ComponentKind): Command => ({ type: 'add-component', kind, target: {} });
  const hosts = runCommands(
    blankTopology(),
    ...(
      ['load-balancer', 'load-balancer', 'control-plane', 'control-plane', 'control-plane'] as const
    ).map(add),
  );
  const values = unfilledValuesOf(
    indexTopology(runCommands(hosts, { type: 'add-endpoint', kind: 'vip' })),
  );
  expect([groupUnfilledValues(values).length, values.length]).toEqual([6, 6]);
});

it('takes a value as stated when somebody enters it, even the same one', () => {
  const edited = runCommands(
    template(),
    patchCommand('hosts', 'host-lb-1', { addresses: ['10.0.0.11'] }),
    patchCommand('endpoints', 'vip-1', { address: '172.16.0.10' }),
  );
  expect(
    listOpenValues(edited).filter((each) => /^address (?:host-lb-1|vip-1)/.test(each)),
  ).toEqual([]);
  expect(listedPlaceholders(edited)).not.toContain('10.0.0.10');
  expect(listedPlaceholders(edited)).not.toContain('10.0.0.0/24');
});

it('gives the VIP no prefix length for an address typed inside the example subnet', () => {
  const edited = runCommands(
    template(),
    patchCommand('endpoints', 'vip-1', { address: '10.0.0.9' }),
  );
  expect(edited.network.hostSubnets).toEqual([]);
  expect(vipWithPrefix(edited, { address: '10.0.0.9' })).toBe('10.0.0.9/32');
  const prefixed = typeAddress(template(), 'host-lb-1', '10.0.0.11/24');
  expect(vipWithPrefix(prefixed, { address: '10.0.0.9' })).toBe('10.0.0.9/24');
});

it('takes a value that a text editor replaced as stated', () => {
  const design = template();
  design.hosts[0]!.addresses = ['172.16.0.11'];
  expect(listOpenValues(design)).not.toContainEqual(expect.stringContaining('address host-lb-1'));
});

it('marks each address that it takes from a real network', () => {
  const draft = new DesignDraft(indexTopology(designWithRealValues()));
  growLayer(draft, 'control-plane');
  pairLoadBalancers(draft);
  const dropped = runCommands(draft.index.topology, {
    type: 'add-component',
    kind: 'worker',
    target: {},
  });
  expect(listOpenValues(dropped).map((each) => each.split(' ')[2])).toEqual([
    '10.0.0.10',
    '10.0.0.16',
    '10.0.0.17',
    'master-4',
    'worker-1',
  ]);
});

it('keeps an example an example when the VIP becomes kube-vip', () => {
  const draft = new DesignDraft(
    indexTopology(
      runCommands(template(), {
        type: 'update-settings',
        part: 'cluster',
        patch: { endpoint: '' },
      }),
    ),
  );
  switchLoadBalancing(draft, 'kubeVip');
  expect(listOpenValues(draft.index.topology)[0]).toMatch(/^address kube-vip\S* 10\.0\.0\.10$/);
});

it('calls no example wrong', () => {
  const moved = runCommands(
    template(),
    patchCommand('hosts', 'host-lb-1', { addresses: ['172.16.0.11'] }),
    {
      type: 'update-settings',
      part: 'cluster',
      patch: { podSubnets: ['10.0.0.0/16'] },
    },
  );
  expect(
    runDiagnostics(indexTopology(moved)).filter(({ severity }) => severity !== 'info'),
  ).toEqual([]);
  expect(printedVerdict(moved)).toMatch(
    /^Survives the loss of any one host or zone\. Needs one VLAN/,
  );
});

it('still sees that a VIP cannot move between the example subnets of two zones', () => {
  const draft = new DesignDraft(
    indexTopology(
      buildGoalDesign(
        { ...usualGoal, sharedNetwork: false },
        { front: 'node-proxy', masters: [1, 1, 1], etcd: [0, 0, 0], balancers: [0, 0, 0] },
      ),
    ),
  );
  switchLoadBalancing(draft, 'kubeVip');
  expect(judge(draft.index).state).toBe('fails');
});

it('can accept every value that has one to offer', () => {
  let design = template();
  // The names are asked for after the first address.
  for (const _round of ['addresses', 'names'])
    for (const value of unfilledValuesOf(indexTopology(design))) {
      const command = planConfirmValue(design, value);
      if (command !== undefined) design = runCommands(design, command);
    }
  expect(listOpenValues(design).map((each) => each.split(' ')[0])).toEqual(['api-name', 'backup']);
});

it('only suggests the interface that a new holder of the VIP takes from another host', () => {
  const typed = template();
  const hosts = typed.hosts.map((host) => ({ ...host, interface: 'ens224' }));
  const openInterfacesAfter = (kind: ComponentKind): string[] => {
    const draft = new DesignDraft(indexTopology({ ...typed, hosts }));
    growLayer(draft, kind);
    return listOpenValues(draft.index.topology).filter((each) => each.startsWith('interface'));
  };
  expect(openInterfacesAfter('load-balancer')).toEqual([expect.stringMatching(/ ens224$/)]);
  expect(openInterfacesAfter('control-plane')).toEqual([]);
});

it('confirms no other host, if its address is typed by mistake and then corrected', () => {
  const edited = runCommands(
    template(),
    patchCommand('hosts', 'host-master-1', { addresses: ['10.0.0.22'] }),
    patchCommand('hosts', 'host-master-1', { addresses: ['10.0.0.25'] }),
  );
  expect(listOpenValues(edited)).toContain('address host-master-2 10.0.0.22');
});

it('confirms eth0 only for the host that it is typed for', () => {
  const { hosts } = runCommands(
    template(),
    patchCommand('hosts', 'host-lb-1', { interface: 'eth0' }),
  );
  expect(hosts.filter((host) => !isPlaceholder(host, 'eth0')).map(({ name }) => name)).toEqual([
    'lb-1',
  ]);
});

it('asks for the names of a template once a host has a real address', () => {
  const namesIn = (design: Topology) =>
    listOpenValues(design).filter((each) => each.startsWith('name'));
  expect(namesIn(template())).toEqual([]);
  expect(namesIn(typeAddress(template(), 'host-lb-1', '10.4.0.11'))).toEqual(
    expect.arrayContaining(['name zone-a zone-a', 'name host-lb-1 lb-1']),
  );
});

it.each(templates)('guesses no region, round trip or cloud address in $id', ({ build }) => {
  const { failureDomains, network, endpoints } = build();
  expect(failureDomains.filter(({ kind }) => kind === 'region')).toEqual([]);
  expect(network.roundTripTimes).toEqual([]);
  expect(endpoints.filter((each) => each.kind === 'cloud-lb' && each.address)).toEqual([]);
  expect(runDiagnostics(indexTopology(build())).map(({ rule }) => rule)).not.toContain(
    'etcd/rtt-missing',
  );
});
