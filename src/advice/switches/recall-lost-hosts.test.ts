import { expect, it } from 'vitest';
import type { Command } from '../../design/commands/command.ts';
import { planRetypedNetwork } from '../../design/commands/elements/move-network.ts';
import { commandLabel } from '../../design/commands/labels/describe-command.ts';
import {
  planAddSimilarHost,
  planGrowLayer,
  planShrinkLayer,
  planWorkerCount,
} from '../../design/commands/layers/count-layer.ts';
import { planTypedName } from '../../design/commands/series/follow.ts';
import { planTypedAddress } from '../../design/commands/series/typed-address.ts';
import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import { renderMessage } from '../../design/model/message.ts';
import { hasOwnName, namedElementsOf } from '../../design/model/provenance/suggested-names.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { designFromPastedHosts, hostsAsLines } from '../../testing/edits/pasted-rows.ts';
import { SwitchingUser } from '../../testing/edits/switching-user.ts';
import { withLostHosts } from './recall-lost-hosts.ts';
import { isPlaceholderIn, listedPlaceholders } from '../../testing/designs/placeholders.ts';

const rows = [
  'name,role,ip,rack',
  ...['anna', 'bert', 'cleo', 'dora', 'emil'].map(
    (it, n) => `${it},master,10.0.0.${11 + 2 * n},R${1 + (n % 3)}`,
  ),
  ...[1, 2].map((n) => `nf-lb0${n},lb,10.0.0.${3 * n},R${n}`),
  ...['oak', 'elm', 'fir'].map((it, n) => `${it},worker,10.0.0.${50 + 7 * n},R${n + 1}`),
  'api,vip,10.0.0.10,',
];
const company = (): SwitchingUser => new SwitchingUser(designFromPastedHosts(rows.join('\n')));
const idsOf = (some: Iterable<{ id: string }>): string[] => Array.from(some, ({ id }) => id);
const remove = (user: SwitchingUser, name: string): void =>
  user.edit({ type: 'remove', ids: [user.host(name).id] });

/** Clicks a button that adds hosts, and returns the names that it has announced. */
function grow(user: SwitchingUser, growth: Command | undefined): readonly string[] {
  const { command, returning } = withLostHosts(user.index, user.past, growth!);
  user.edit(command);
  return returning;
}
const addWorker = (user: SwitchingUser) =>
  grow(user, planGrowLayer(user.index, idsOf(user.index.workers)));

const suggestedNames = ({ design }: SwitchingUser): string[] =>
  namedElementsOf(design).flatMap((each) => (hasOwnName(each) ? [] : each.name));

it.each(['controlPlanes', 'loadBalancers', 'workers'] as const)(
  'returns the typed %s after − and +',
  (layer) => {
    const user = company();
    const start = user.design;
    user.edit(planShrinkLayer(user.index, idsOf(user.index[layer]))!);
    const gone = start.hosts.filter(({ id }) => !user.index.hosts.has(id)).map(({ name }) => name);
    expect(grow(user, planGrowLayer(user.index, idsOf(user.index[layer])))).toEqual(gone);
    expect(hostsAsLines(user.design)).toEqual(hostsAsLines(start));
    expect(listedPlaceholders(user.design)).toEqual(listedPlaceholders(start));
  },
);

it('returns workers to their counter, and makes up the rest', () => {
  const user = company();
  const count = (wanted: number) =>
    planWorkerCount(
      user.index,
      user.index.workers.map(({ host }) => host),
      wanted,
    );
  user.edit(count(1)!);
  expect(grow(user, count(4))).toEqual(['elm', 'fir']);
  expect(suggestedNames(user)).toHaveLength(1);
});

it('names the host in the label of “Add another”, and returns its note', () => {
  const user = company();
  user.edit({ type: 'add-note', text: 'has the GPU', on: user.host('elm').id });
  remove(user, 'elm');
  const growth = planAddSimilarHost(user.index, user.index.workers[0]!)!;
  const { command } = withLostHosts(user.index, user.past, growth);
  expect(renderMessage(commandLabel(user.design, command), 'en')).toBe(
    'Add another oak (restores elm)',
  );
  user.edit(command);
  expect(user.design.notes).toMatchObject([{ text: 'has the GPU', on: user.host('elm').id }]);
});

const addBalancer = (user: SwitchingUser) =>
  grow(user, planGrowLayer(user.index, idsOf(user.index.loadBalancers)));
const balancerOn = (user: SwitchingUser, name: string) =>
  user.index.loadBalancers.find(({ host }) => host === user.host(name).id)!;

it('returns a template’s host once, if it had other settings than a new one', () => {
  const user = new SwitchingUser(templates.find(({ id }) => id === 'stacked-3-zones')!.build());
  user.edit((draft) => draft.patch('components', balancerOn(user, 'lb-1').id, { priority: 150 }));
  remove(user, 'lb-1');
  expect(addBalancer(user)).toEqual(['lb-1']);
  expect(balancerOn(user, 'lb-1').priority).toBe(150);
  user.edit(planTypedName(user.index, user.host('lb-1').id, 'front'));
  expect(addBalancer(user)).toEqual([]);
  remove(user, 'worker-2');
  expect(addWorker(user)).toEqual([]);
});

it('undoes no later edit of the layer, and repeats no priority', () => {
  const user = company();
  const { priority } = balancerOn(user, 'nf-lb01');
  remove(user, 'nf-lb01');
  user.choose('software', 'nginx');
  user.edit((draft) => draft.patch('components', balancerOn(user, 'nf-lb02').id, { priority }));
  addBalancer(user);
  expect(balancerOn(user, 'nf-lb01')).toMatchObject({ software: 'nginx', priority: priority - 10 });
});

it('returns the latest loss first, and each host once', () => {
  const user = company();
  remove(user, 'elm');
  remove(user, 'fir');
  expect(addWorker(user)).toEqual(['fir']);
  user.edit(planTypedName(user.index, user.host('fir').id, 'yew'));
  user.edit(planTypedAddress(user.index, user.host('yew').id, '10.0.0.99'));
  expect([addWorker(user), addWorker(user)]).toEqual([['elm'], []]);
});

it('returns a host into the network that its subnet has moved to', () => {
  const user = company();
  remove(user, 'elm');
  user.edit(planRetypedNetwork(user.index, '10.0.0.0/24', '10.7.0.0/24').command);
  addWorker(user);
  expect(user.host('elm').addresses).toEqual(['10.7.0.57']);
  expect(isPlaceholderIn(user.design, '10.7.0.57')).toBe(false);
});

it.each([
  ['name', planTypedName, 'ELM'],
  ['address', planTypedAddress, '10.0.0.57'],
])('returns no host whose %s another host has typed since', (_, type, value) => {
  for (const isOtherLost of [false, true]) {
    const user = company();
    remove(user, 'elm');
    const { id } = user.host('nf-lb02');
    user.edit(type(user.index, id, value));
    if (isOtherLost) user.edit({ type: 'remove', ids: [id] });
    expect(addWorker(user)).toEqual([]);
  }
});

it('returns no host to a running cluster', () => {
  const user = company();
  user.edit({ type: 'update-settings', part: 'checks', patch: { running: true } });
  remove(user, 'elm');
  expect(addWorker(user)).toEqual([]);
});

it('fills the gaps of a switch with lost hosts', () => {
  const user = company();
  const start = hostsAsLines(user.design);
  user.edit({ type: 'remove', ids: [user.host('nf-lb01').id, user.host('nf-lb02').id] });
  user.choose('front', 'kubeVip');
  expect(user.choose('front', 'pair')).toContain('Adds the hosts nf-lb01, nf-lb02');
  expect(hostsAsLines(user.design)).toEqual(start);
  expect(suggestedNames(user)).toEqual([]);
});

it('returns a named device of the company’s own load balancer', () => {
  const user = company();
  user.choose('front', 'external');
  const devices = () => [...devicesIn(user.design).values()];
  const cards = () => idsOf(withDeviceCards(user.index).loadBalancers);
  user.edit(planTypedName(user.index, devices()[1]!.id, 'f5-north'));
  const { name, failureDomain } = devices()[1]!;
  user.edit(planShrinkLayer(user.index, cards())!);
  expect(grow(user, planGrowLayer(user.index, cards()))).toEqual([name]);
  expect(devices()[1]).toMatchObject({ name, failureDomain });
  expect(suggestedNames(user)).toEqual([]);
});

it('keeps a made-up name a suggestion while a host becomes a device and a host again', () => {
  const user = company();
  grow(user, planGrowLayer(user.index, idsOf(user.index.loadBalancers)));
  for (const front of ['external', 'pair']) {
    user.past.length = 0;
    user.choose('front', front);
    expect(suggestedNames(user)).toEqual(['nf-lb03']);
  }
});

it('keeps a made-up name a suggestion when a host is named after its etcd member', () => {
  const hosts = [
    ...[1, 2, 3, 4, 5].map((n) => `nf-cp0${n},master,10.0.0.1${n}`),
    ...[1, 2, 3].map((n) => `nf-db0${n},etcd,10.0.0.3${n}`),
  ];
  const user = new SwitchingUser(designFromPastedHosts(['name,role,ip', ...hosts].join('\n')));
  grow(user, planGrowLayer(user.index, idsOf(user.index.etcdMembers)));
  for (const placement of ['stacked', 'external']) {
    user.past.length = 0;
    user.choose('placement', placement);
  }
  expect(suggestedNames(user)).toEqual(expect.arrayContaining(['nf-db04', 'nf-db05']));
});
