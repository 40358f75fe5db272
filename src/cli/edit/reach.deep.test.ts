/** Tests that the CLI and agents can make every edit that the canvas can. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Command, CommandType } from '../../design/commands/command.ts';
import { possibleOffers } from '../../design/commands/offers/offer.ts';
import { offerFamilies } from '../../design/commands/offers/registry.ts';
import { editRequests } from '../../design/commands/requests/registry.ts';
import { defineEditRequest } from '../../design/commands/requests/request.ts';
import { apiEndpointOf } from '../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { componentKindNames } from '../../design/model/wording/kind-names.ts';
import { properties, type PropertyOwner } from '../../design/model/properties/registry.ts';
import { endpointKinds } from '../../design/model/schema/endpoints.ts';
import { failureDomainKinds } from '../../design/model/schema/places.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { z } from '../../design/model/schema/z.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { emptyTopology, type Topology } from '../../design/model/topology.ts';
import { changeDesign } from './change-design.ts';
import {
  changesSchema,
  hostRoles,
  kindOfRole,
  type HostRole,
  type RequestedChanges,
} from './changes.ts';
import { propertyOwners } from './element-names.ts';
import { editHelpLines } from './list-options.ts';
import { listOffers } from './offers.ts';
import { editRequestsByName } from './requests.ts';
import { commandForSetting, settableParts } from './set-property.ts';
import { messageRenderer } from './voice.ts';
import { commandDefinitionOf } from '../../design/commands/registry.ts';
import { judge } from '../../verdict/judge/judge.ts';

const voice = messageRenderer('en');
const buildTemplate = (name: string): Topology => templates.find(({ id }) => id === name)!.build();
const start = buildTemplate('stacked-3-zones');
const applyRequest = (changes: RequestedChanges, design = start): Topology =>
  changeDesign(design, changesSchema.parse(changes), voice);
const applyDoLines = (...lines: string[]): Topology => applyRequest({ do: lines });

const drill = 'scenario name=Drill action=fail targets=zone-a';

/**
 * For each command type, a CLI request that uses it, or the reason why none does. A new type is a
 * compile error until it is added.
 */
const ways: Readonly<Record<CommandType, RequestedChanges | string>> = {
  'add-failure-domain': { do: ['location kind=rack name=r1 in=zone-a'] },
  'add-host': { hosts: [{ name: 'spare' }] },
  'copy-host': { do: ['another like=worker-1'] },
  'add-component': { hosts: [{ name: 'lb-1', roles: ['load-balancer', 'worker'] }] },
  'add-endpoint': { do: ['endpoint kind=dns add=true'] },
  'add-device': { do: ['endpoint kind=external-lb devices=a in zone-a,b'] },
  connect: { do: ['disconnect from=lb-1 to=master-1', 'connect from=lb-1 to=master-1'] },
  'leave-endpoint': { do: ['disconnect from=lb-1 to=api-vip'] },
  remove: { remove: ['etcd:etcd-1'] },
  rename: { set: { 'lb-1.name': 'edge' } },
  'update-element': { do: ['learner name=master-3'] },
  'set-storage': { set: { 'master-1.storage': 'san-a' } },
  'update-settings': { do: ['addresses network=10.20.0.0/24'] },
  'move-host': { do: ['move name=lb-1 to=zone-c'] },
  'move-failure-domain': { do: ['location kind=region name=eu', 'move name=zone-c to=eu'] },
  'move-component': { do: ['move name=etcd-1 to=worker-1'] },
  reorder: { do: ['reorder name=lb-2 before=lb-1'] },
  'add-scenario': { do: [drill] },
  'update-scenario': { do: [drill, drill] },
  'remove-scenario': { do: [drill, 'remove-scenario name=Drill'] },
  'add-note': { do: ['note on=lb-1 text=On loan'] },
  'update-note': { do: ['note on=lb-1 text=A'], set: { 'lb-1.note': 'B' } },
  'remove-note': { do: ['note on=lb-1 text=A'], set: { 'lb-1.note': '' } },
  'replace-addresses': {
    do: ['note on=lb-1 text=VIP 10.0.0.10', 'network from=10.0.0.0/24 to=10.7.0.0/24'],
  },
  keep: { do: ['keep-names'] },
  suggest: 'Only the page suggests values. A script states them.',
  'set-layout': 'Positions on the canvas mean nothing to the cluster.',
  paste: 'It needs a clipboard.',
  'restore-version': 'The versions of a file are in git.',
  batch: 'Every edit of a file is one.',
};

it.each(
  Object.entries(ways).flatMap(([type, way]) => (typeof way === 'string' ? [] : { type, way })),
)('reaches the command $type', ({ type, way }) => {
  const apply = vi.spyOn(commandDefinitionOf({ type } as Command), 'apply');
  onTestFinished(() => apply.mockRestore());
  applyRequest(way);
  const { calls, results } = apply.mock;
  expect(results.some((each, at) => each.type === 'return' && each.value !== calls[at]?.[0])).toBe(
    true,
  );
});

it('takes and lists an edit that only the core has got', () => {
  const table = editRequests as Record<string, unknown>;
  table['retire'] = defineEditRequest({
    about: { en: 'Retires a host.' },
    needs: { name: 'element' },
    may: {},
    edit: (editor, { name }) => editor.run({ type: 'remove', ids: [name] }),
  });
  try {
    expect(applyDoLines('retire name=worker-1').hosts).toHaveLength(start.hosts.length - 1);
    expect(editHelpLines(indexTopology(start), 'edits', voice)).toContain('retire name=NAME');
  } finally {
    delete table['retire'];
  }
});

it('names every edit in the description for agents', () => {
  const described = JSON.stringify(z.toJSONSchema(changesSchema.shape.do));
  for (const name of editRequestsByName().keys()) expect(described).toContain(name);
});

it('has a role for every kind of component', () => {
  expect(hostRoles.map(kindOfRole).toSorted()).toEqual(Object.keys(componentKindNames).toSorted());
});

it.each(failureDomainKinds)('puts a host into a %s', (kind) => {
  const { hosts, failureDomains } = applyRequest(
    { hosts: [{ name: 'new', [kind]: 'there' }] },
    buildTemplate('single-master'),
  );
  expect(failureDomains.at(-1)).toMatchObject({ kind, id: hosts.at(-1)?.failureDomain });
});

describe.each(endpointKinds)('an endpoint of the kind %s', (kind) => {
  const hosts = [1, 2, 3].map((n) => ({
    name: `m${n}`,
    roles: ['master' as const, 'etcd' as const],
  }));
  const bare = applyRequest({ hosts }, emptyTopology(''));

  it.each<readonly [string, Topology]>([
    ['no endpoint', bare],
    ...endpointKinds.map((old) => [old, applyDoLines(`endpoint kind=${old}`)] as const),
  ])('replaces %s, and the API works', (_, design) => {
    const index = indexTopology(applyRequest({ do: [`endpoint kind=${kind}`] }, design));
    expect(index.topology.endpoints).toEqual([apiEndpointOf(index)]);
    expect(apiEndpointOf(index)?.kind).toBe(kind);
    expect(judge(index).likely).not.toBe('down');
  });
});

it('sets and lists every property of the table', () => {
  const designs = [
    buildTemplate('external-5-5-3-zones'),
    ...endpointKinds.map((kind) => applyDoLines(`endpoint kind=${kind}`)),
  ];
  const reached = new Set<PropertyOwner>();
  for (const index of designs.map((design) => indexTopology(design))) {
    const names = [...index.elements.keys()].flatMap((id) =>
      propertyOwners(index, id).map(({ owner }) => [id, owner] as const),
    );
    for (const [name, owner] of [...settableParts.map((part) => [part, part] as const), ...names]) {
      if (reached.has(owner)) continue;
      reached.add(owner);
      const listed = editHelpLines(index, name, voice).map((line) => line.split(' ')[0]);
      for (const key of Object.keys(properties[owner].rows)) {
        expect(commandForSetting(index, `${name}.${key}`, '', voice)).toMatchObject({
          type: expect.any(String),
        });
      }
      const settable = Object.keys(properties[owner].rows).filter(
        (key) => key !== 'faults' && key !== 'placeholders' && key in properties[owner].shape,
      );
      expect(listed).toEqual(expect.arrayContaining(settable.map((key) => `${name}.${key}`)));
    }
  }
  expect([...reached].toSorted()).toEqual(Object.keys(properties).toSorted());
});

it.each(['single-master', 'bad-two-zones-2-1'])('applies and lists the offers of %s', (name) => {
  const design = buildTemplate(name);
  const index = indexTopology(design);
  const listed = listOffers(index).map(({ id }) => applyRequest({ apply: [id] }, design));
  for (const family of offerFamilies) {
    const [first] = possibleOffers(index, family(index));
    if (first === undefined) continue;
    expect(listed).toContainEqual(applyRequest({ apply: [first.id] }, design));
    expect(applyRequest({ apply: [first.id] }, design)).not.toEqual(design);
  }
});

describe('the placement of etcd', () => {
  const placement = ({ etcdClusters }: Topology) => etcdClusters.map((each) => each.placement);
  const roles = (prefix: string, ...list: HostRole[]) =>
    [1, 2, 3].map((n) => ({ name: `${prefix}-${n}`, roles: list }));

  it('follows the roles, there and back', () => {
    const apart = applyRequest({ hosts: [...roles('own', 'etcd'), ...roles('master', 'master')] });
    const remove = roles('own').map(({ name }) => name);
    const back = applyRequest({ hosts: roles('master', 'master', 'etcd'), remove }, apart);
    expect([apart, back].flatMap(placement)).toEqual(['external', 'stacked']);
    for (const design of [apart, back])
      expect(judge(indexTopology(design)).likely).toBe('survives');
  });

  it('moves the members when it is set', () => {
    const design = applyRequest({ set: { 'etcd-cluster.placement': 'external' } });
    expect(design.hosts).toHaveLength(start.hosts.length + 3);
  });
});

it.each<RequestedChanges>([
  { hosts: [{ name: 'm4', roles: ['master', 'etcd'] }] },
  { hosts: [{ name: 'm4', roles: ['master', 'etcd'], zone: 'zone-d' }] },
  { do: ['location kind=zone name=zone-d', 'move name=master-3 to=zone-d'] },
])('keeps %j in the only region, which the caller does not see', (changes) => {
  expect(judge(indexTopology(applyRequest(changes))).likely).toBe('survives');
});

it('removes a location with its hosts, as the page does', () => {
  const names = applyDoLines('remove-all in=zone-c').hosts.map(({ name }) => name);
  expect(names).toEqual(['lb-1', 'lb-2', 'master-1', 'master-2', 'worker-1', 'worker-2']);
});

it('waives a rule or one of its problems, and removes the waiver', () => {
  const weak = applyRequest({ set: { 'master-1.cpus': 1 } });
  const rule = checkDesign(indexTopology(weak)).diagnostics.find(
    ({ severity }) => severity !== 'info',
  )!.rule;
  const waived = applyRequest(
    { do: [`waive rule=${rule} on=master-1 reason="A test, cpus=1"`] },
    weak,
  );
  expect(waived.checks.waivers).toEqual([
    { rule, element: expect.any(String), severity: 'off', reason: 'A test, cpus=1' },
  ]);
  expect(checkDesign(indexTopology(waived)).waived).toHaveLength(1);
  expect(applyRequest({ do: [`unwaive rule=${rule}`] }, waived).checks.waivers).toEqual([]);
  expect(() => applyRequest({ do: [`waive rule=${rule} on=lb-1 reason=x`] }, weak)).toThrow(
    'does not report a problem on that element',
  );
});

it('names, notes and removes a device, and finds the only endpoint and etcd cluster', () => {
  const design = applyRequest(
    { set: { 'etcd-cluster.name': 'etcd' } },
    applyDoLines('endpoint kind=external-lb'),
  );
  const set = {
    'lb-1.note': 'Rented',
    'lb-1.name': 'f5',
    'endpoint.takeover': 3,
    'etcd-cluster.backupTarget': 'x',
  };
  expect(applyRequest({ remove: ['lb-2'], set }, design)).toMatchObject({
    endpoints: [{ devices: [{ name: 'f5' }], takeover: 3 }],
    etcdClusters: [{ backupTarget: 'x' }],
    notes: [{ text: 'Rented' }],
  });
});

it.each<[RequestedChanges, string]>([
  [{ do: ['fly'] }, 'Valid edits: endpoint, location'],
  [{ do: ['constructor'] }, 'Unknown edit'],
  [{ do: ['move name=lb-1 into=zone-c'] }, 'Unknown field “into”'],
  [{ do: ['move to=zone-c'] }, '“name” is missing. Usage: move name=NAME [to=NAME]'],
  [{ do: ['endpoint kind=f5'] }, '[add=true]'],
  [{ do: ['endpoint kind=vip devices=a'] }, 'only if the kind is external-lb'],
  [{ do: ['endpoint kind=external-lb devices=a in dmz'] }, 'with the “location”'],
  [{ do: ['endpoint kind=vip address=api'] }, 'not an IP address'],
  [{ do: ['waive rule=audit reason=x'] }, 'security/audit-log-off'],
  [{ do: ['disconnect from=lb-1 to=worker-1'] }, 'not connected'],
  [
    { set: { 'network.hostSubnets': [{ cidr: '10.0.0.0/24', zone: 'zone-a' }] } },
    'failureDomain: string',
  ],
])('says what %j must be instead', (changes, reason) => {
  expect(() => applyRequest(changes)).toThrow(reason);
});

it('sets a field of kubeadm that the design lacks, and keeps the others', () => {
  const host = start.hosts[0]!.name;
  const { cluster, hosts } = applyRequest({
    set: {
      [`${host}.kubeadm.InitConfiguration.patches.directory`]: '/etc/patches',
      'cluster.kubeadm.ClusterConfiguration.etcd.local.dataDir': '/data',
      'cluster.kubeadm.ClusterConfiguration.dns.disabled': 'true',
    },
  });
  expect([hosts[0]?.kubeadm, cluster.kubeadm]).toEqual([
    { InitConfiguration: { patches: { directory: '/etc/patches' } } },
    { ClusterConfiguration: { etcd: { local: { dataDir: '/data' } }, dns: { disabled: true } } },
  ]);
});
