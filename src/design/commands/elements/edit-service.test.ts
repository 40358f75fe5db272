import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { describeDiff } from '../../diff/describe-diff.ts';
import { diffTopologies } from '../../diff/diff-topologies.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import { templateById } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { servicesOf } from '../../services/services.ts';
import { planServiceEdit, planServiceRemoval, type ServiceChange } from './edit-service.ts';

const base = templateById('stacked-3-zones')!.build();
const host = base.hosts[0]!.id;
const edit = (design: Topology, name: string, change?: ServiceChange): Topology =>
  runCommands(design, planServiceEdit(indexTopology(design), name, change));
const removeFirst = (design: Topology): Topology => {
  const index = indexTopology(design);
  return runCommands(design, planServiceRemoval(index, servicesOf(index)[0]!));
};

it('stores only what cannot be derived, and leaves no trace when deleted', () => {
  const hosted = edit(base, 'bastion', { hosts: [host] });
  expect([hosted.hosts[0]!.services, hosted.network.services]).toEqual([['bastion'], undefined]);
  const external = edit(hosted, 'Bastion', { hosts: [] });
  expect(external.network.services).toEqual([{ name: 'bastion' }]);
  for (const design of [hosted, external]) expect(removeFirst(design)).toEqual(base);
});

it('keeps the kind, hosts and connections of a renamed service', () => {
  const before = edit(edit(base, 'registry', { hosts: [host] }), 'CI', { to: ['Registry 443'] });
  const after = edit(before, 'registry', { name: 'Nexus' });
  expect(after.hosts[0]!.services).toEqual(['Nexus']);
  expect(after.network.services).toEqual([
    { name: 'CI', to: ['Nexus 443'] },
    { name: 'Nexus', kind: 'registry' },
  ]);
});

it.each<[ServiceChange, RegExp]>([
  [{ name: ' ' }, /needs a name/],
  [{ name: 'ntp' }, /already called/],
  [{ from: ['nodes'] }, /not a valid connection/],
  [{ from: ['nodes 70000'] }, /not a valid connection/],
  [{ hosts: [base.failureDomains[0]!.id] }, /only on hosts/],
])('rejects %j', (change, reason) => {
  expect(() => edit(edit(edit(base, 'NTP'), 'Vault'), 'Vault', change)).toThrow(reason);
});

it('cannot delete what a setting specifies, but can give it an address', () => {
  const patch = { imageRegistry: 'img.shop.net' };
  const design = runCommands(base, { type: 'update-settings', part: 'cluster', patch });
  expect(() => removeFirst(design)).toThrow(/is defined by a cluster setting/);
  const located = edit(design, 'Image registry', { addresses: ['10.9.0.4'] });
  expect(servicesOf(indexTopology(located))).toHaveLength(1);
});

it('describes its changes in words', () => {
  const details = (before: Topology, after: Topology): string[] =>
    describeDiff(diffTopologies(before, after), before, after).flatMap((each) =>
      each.details.map((detail) => renderMessage(detail, 'en')),
    );
  const added = edit(base, 'Okta', { addresses: ['shop.okta.com'] });
  expect(details(base, added)).toEqual([
    'Service Okta: none → Identity provider',
    'Addresses of Okta: none → shop.okta.com',
  ]);
  expect(details(added, edit(added, 'Okta', { from: ['masters 443'] }))).toEqual([
    'Connections to Okta: the defaults → masters 443',
  ]);
  expect(details(added, base)).toEqual(['Service Okta: Identity provider → none']);
});

it('follows a new name in saved scenarios, and in a connection even if it ends with a number', () => {
  const steps = [{ action: 'fail' as const, targets: ['service:image registry'] }];
  const before = runCommands(
    edit(edit(base, 'Image registry'), 'CI', { to: ['image registry 443'] }),
    {
      type: 'add-scenario',
      name: 'No images',
      steps,
    },
  );
  const after = edit(before, 'Image registry', { name: 'Harbor 2' });
  expect(after.scenarios.at(-1)?.steps[0]?.targets).toEqual(['service:harbor 2']);
  expect(servicesOf(indexTopology(after)).at(-1)?.links).toMatchObject([
    { peer: 'Harbor 2', ports: [{ first: 443 }] },
  ]);
});

it('deletes the connections to a deleted service', () => {
  const design = edit(edit(base, 'Backup'), 'Database', { to: ['backup 9000', 'api 6443'] });
  expect(removeFirst(design).network.services).toEqual([{ name: 'Database', to: ['api 6443'] }]);
});
