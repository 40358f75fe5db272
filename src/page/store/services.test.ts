import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { planServiceEdit } from '../../design/commands/elements/edit-service.ts';
import { planHostServices, planServiceRename } from '../../design/commands/moving/place-service.ts';
import { planDuplicate } from '../../design/commands/parts/plan-paste.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { servicesOf, serviceWithId, type Service } from '../../design/services/services.ts';
import { topology } from '../../testing/topology-builder.ts';
import { deletedHostsMessage } from './deleted-hosts-message.ts';
import { createDocumentStore } from './document-store.ts';
import { existingIds, removeCommand } from './membership.ts';
import type { DropPlace } from './place-item.ts';
import { planPaletteDrop } from './plan-palette-drop.ts';
import { suggestLocations } from './suggest-locations.ts';
import { topologyIndex as indexOf } from './topology-index.ts';

function edited(design: Topology, command: Command | undefined): Topology {
  const result = applyCommand(design, command!);
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  return result.topology;
}
const listed = (design: Topology): string[] =>
  servicesOf(indexOf(design)).map(
    ({ storedName, hosts }) => `${storedName}: ${hosts.map(({ name }) => name).join(' ')}`,
  );
const serviceIn = (design: Topology, name: string): Service =>
  serviceWithId(indexOf(design), `service:${name}`)!;
const dropped = (design: Topology, place: DropPlace): Topology =>
  edited(design, planPaletteDrop(indexOf(design), { make: 'service' }, place, () => true).command);

const bare = topology().zones(2).stacked(2).host('tools', 'zone-b').build();
const hosted = edited(
  bare,
  planHostServices(indexOf(bare), ['host-tools', 'host-m1'], ['DNS'], []),
);
const withProxy = { ...bare, cluster: { ...bare.cluster, httpProxy: 'http://10.9.9.9:3128' } };

describe('the palette entry', () => {
  it('runs on a host, gets a new host in a zone, and is external elsewhere', () => {
    expect(listed(dropped(bare, { host: 'host-tools', failureDomain: 'zone-b' }))).toEqual([
      'Service: tools',
    ]);
    expect(serviceIn(dropped(bare, { failureDomain: 'zone-a' }), 'service').hosts).toMatchObject([
      { name: 'host-1', failureDomain: 'zone-a' },
    ]);
    expect(listed(dropped(dropped(bare, {}), {}))).toEqual(['Service: ', 'Service 2: ']);
  });

  it('goes to a selected host on a click only if the host is unused', () => {
    const places = (design: Topology, id: string): readonly DropPlace[] =>
      suggestLocations(indexOf(design), { make: 'service' }, new Set([id]));
    expect(places(bare, 'host-tools')).toEqual([{ host: 'host-tools' }]);
    expect(places(bare, 'host-m1')).toEqual([{}]);
    expect(places(bare, 'zone-a')).toEqual([{ failureDomain: 'zone-a' }]);
  });

  it('keeps a clicked role off the host of a service', () => {
    const item = { make: 'component', kind: 'worker' } as const;
    const places = suggestLocations(indexOf(hosted), item, new Set(['host-tools']));
    expect(places.filter(({ host }) => host !== undefined)).toEqual([]);
  });
});

describe('renaming', () => {
  const rename = (design: Topology): Command =>
    planServiceRename(indexOf(design), serviceIn(design, 'service'), 'dns');

  it('adds the host to an existing service of that name', () => {
    const design = dropped(hosted, { host: 'host-m2' });
    expect(listed(edited(design, rename(design)))).toEqual(['DNS: master-1 master-2 tools']);
  });

  it('refuses a taken name for an external service', () => {
    expect(() => rename(dropped(hosted, {}))).toThrow('already called');
  });
});

describe('the services of a host', () => {
  const without = (design: Topology, hosts: string[]): string[] =>
    listed(
      edited(design, planHostServices(indexOf(design), hosts, [], [serviceIn(design, 'dns')])),
    );

  it('lose a service with its last host, unless it has more than a name', () => {
    expect(without(hosted, ['host-m1'])).toEqual(['DNS: tools']);
    expect(without(hosted, ['host-m1', 'host-tools'])).toEqual([]);
    const described = edited(hosted, planServiceEdit(indexOf(hosted), 'DNS', { to: ['ISP 53'] }));
    expect(without(described, ['host-m1', 'host-tools'])).toEqual(['DNS: ']);
  });

  it('are copied with the host, but not with one of its roles', () => {
    const count = (command: Command | undefined): number =>
      serviceIn(edited(hosted, command), 'dns').hosts.length;
    expect(count(planDuplicate(indexOf(hosted), ['host-m1']))).toBe(3);
    expect(count({ type: 'copy-host', components: ['m1'], addresses: [] })).toBe(2);
  });
});

describe('deleting', () => {
  it('removes a service from all its hosts, together with other elements', () => {
    const after = edited(hosted, removeCommand(hosted, ['service:dns', 'host-m2']));
    expect(existingIds(after, ['service:dns', 'host-m2', 'host-tools'])).toEqual(['host-tools']);
  });

  it('refuses a service from a setting, but not the rest of the selection', () => {
    expect(() => removeCommand(withProxy, ['service:http proxy'])).toThrow(
      'is defined by a cluster setting',
    );
    const after = edited(withProxy, removeCommand(withProxy, ['service:http proxy', 'host-tools']));
    expect(after.hosts).toHaveLength(2);
  });

  it('says what happens to the services of a host', () => {
    const named = edited(
      bare,
      planHostServices(indexOf(bare), ['host-tools'], ['NTP', 'Vault'], []),
    );
    const before = edited(
      named,
      planServiceEdit(indexOf(named), 'Vault', { from: ['nodes 8200'] }),
    );
    const store = createDocumentStore('a', before);
    const was = store.getState();
    was.dispatch(removeCommand(was.topology, ['host-tools']));
    expect(renderMessage(deletedHostsMessage(was, store.getState())!, 'en')).toBe(
      'Deleted host tools. Also deleted service NTP. Vault is now external.',
    );
  });
});
