import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { planGrowLayer } from '../../design/commands/layers/count-layer.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { vipMemberIds } from '../../design/model/schema/endpoint-traits.ts';
import {
  componentSchema,
  hostSchema,
  type ComponentKind,
  type Topology,
} from '../../design/model/topology.ts';
import { SwitchingUser } from '../../testing/edits/switching-user.ts';
import { topology } from '../../testing/topology-builder.ts';
import { withLostHosts } from './recall-lost-hosts.ts';
import { withoutFields } from './recall-settings.ts';

/** Two values for each field of a host or component. */
const samples: Readonly<Record<string, readonly unknown[]>> = {
  interface: ['bond0', 'ens5'],
  ownMachine: [true, false],
  availability: [0.9, 0.999],
  cpus: [4, 16],
  memoryGiB: [8, 64],
  diskGiB: [40, 200],
  vlan: [120, 130],
  disk: ['ssd', 'nvme'],
  fsyncP99: [2, 30],
  etcdDisk: ['dedicated', 'shared'],
  timeSync: [true, false],
  services: [['Ingress'], ['Harbor', 'Monitoring']],
  software: ['haproxy', 'nginx'],
  port: [8443, 9443],
  healthCheck: ['tcp', 'readyz'],
  mode: ['tcp', 'http'],
  bindTo: ['any', 'vip'],
  nonlocalBind: [true, false],
  maxConnections: [500, 9000],
  fileLimit: [1024, 65_536],
  idleTimeout: [60, 3600],
  checkInterval: [1, 5],
  checkFall: [2, 4],
  metrics: ['off', 'any'],
  version: ['1.35.0', '1.36.1'],
};
/** Every host has its own value for these. */
const identity = ['id', 'kind', 'host', 'name', 'addresses', 'failureDomain', 'priority'];
/** Only an import writes these. */
const imported = ['faults', 'kubeadm'];
/** These have a command of their own. */
const references = ['storage', 'placeholders'];

const fieldsOf = ({ shape }: { shape: object }): string[] =>
  Object.keys(shape).filter((each) => ![...identity, ...imported, ...references].includes(each));
const schemaOf = (kind: ComponentKind) =>
  componentSchema.def.options.find(({ shape }) => shape.kind.def.values[0] === kind)!;

it('has values for every field', () => {
  const fields = [hostSchema, ...componentSchema.def.options].flatMap(fieldsOf);
  expect(fields.filter((each) => !(each in samples))).toEqual([]);
});

/** Everything about a host, without ids. */
function everythingAbout(design: Topology, name: string) {
  const index = indexTopology(design);
  const host = design.hosts.find((each) => each.name === name)!;
  const nameOf = (id = ''): string => {
    const component = index.components.get(id);
    return component ? `${component.kind} ${index.hosts.get(component.host)?.name}` : id;
  };
  const components = index.componentsOnHost.get(host.id)!;
  const ids = new Set([host, ...components].map(({ id }) => id));
  return {
    host: withoutFields(host, ['id']),
    storage: index.domains.get(host.storage ?? ''),
    components: new Set(components.map((each) => withoutFields(each, ['id', 'host']))),
    links: new Set(
      design.links
        .filter(({ from, to }) => ids.has(from) || ids.has(to))
        .map((link) => ({ ...link, id: '', from: nameOf(link.from), to: nameOf(link.to) })),
    ),
    holders: design.endpoints.map((vip) => vipMemberIds(vip).map(nameOf)),
    learners: design.etcdClusters.flatMap(({ members }) =>
      members.flatMap(({ component, learner }) => (learner ? nameOf(component) : [])),
    ),
    notes: design.notes?.flatMap(({ on, text }) => (on === host.id ? text : [])),
    waivers: design.checks.waivers.map((each) => ({ ...each, element: nameOf(each.element) })),
  };
}

it('gives a returning host everything that was typed for it', async () => {
  const kinds = fc.constantFrom<ComponentKind>('load-balancer', 'control-plane', 'etcd', 'worker');
  await fc.assert(
    fc.property(kinds, fc.boolean(), fc.gen(), (kind, isStacked, draw) => {
      const front = topology().zones(3).loadBalancers(3).workers(3);
      const masters = isStacked ? front.stacked(3) : front.controlPlanes(3).externalEtcd(3);
      const user = new SwitchingUser(masters.vip('10.0.0.100').build());
      const layer = () => user.design.components.filter((each) => each.kind === kind);
      const lost = draw(fc.constantFrom, ...layer());
      const happens = (): boolean => draw(fc.boolean);
      const valuesFor = (schema: { shape: object }) =>
        Object.fromEntries(
          fieldsOf(schema).flatMap((field) =>
            happens() ? [[field, draw(fc.constantFrom, ...samples[field]!)]] : [],
          ),
        );
      // The peers get values too, because a new host is a copy of one.
      user.edit((draft) => {
        for (const { id, host } of layer()) {
          draft.patch('hosts', host, valuesFor(hostSchema));
          draft.patch('components', id, valuesFor(schemaOf(kind)));
          const name = draw(fc.constantFrom, undefined, 'san-1', 'san-2');
          draft.run({ type: 'set-storage', hosts: [host], name });
          if (name)
            draft.patch('failureDomains', draft.index.hosts.get(host)!.storage!, {
              redundant: happens(),
            });
        }
        if (kind === 'load-balancer') draft.patch('components', lost.id, { priority: 150 });
        if (kind === 'control-plane' && happens())
          draft.run({ type: 'add-component', kind: 'worker', target: { host: lost.host } });
        if (happens()) draft.run({ type: 'add-note', text: 'On loan', on: lost.host });
        const [link, other] = draft.index.topology.links.filter(
          (each) => each.kind === 'forwards' && [each.from, each.to].includes(lost.id),
        );
        if (link && happens()) draft.patch('links', link.id, { mode: 'standby' });
        if (other && happens()) draft.run({ type: 'remove', ids: [other.id] });
        const cluster = draft.index.clusterOfMember.get(lost.id);
        const members = cluster?.members.map((it) => ({
          ...it,
          learner: it.component === lost.id,
        }));
        if (cluster && happens()) draft.patch('etcdClusters', cluster.id, { members });
        const waivers = [{ rule: 'lb/idle', element: lost.id, severity: 'off', reason: 'Known' }];
        if (happens()) draft.run({ type: 'update-settings', part: 'checks', patch: { waivers } });
      });
      expect(user.past).toHaveLength(1);
      const { name } = user.index.hosts.get(lost.host)!;
      const before = everythingAbout(user.design, name);
      user.edit({ type: 'remove', ids: [lost.host] });
      const ids = layer().map(({ id }) => id);
      user.edit(withLostHosts(user.index, user.past, planGrowLayer(user.index, ids)!).command);
      expect(everythingAbout(user.design, name)).toEqual(before);
    }),
  );
});
