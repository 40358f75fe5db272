import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import {
  localizedTexts,
  message,
  type Message,
  type MessageData,
} from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { changedSettingsOf } from '../changed-settings.ts';
import { clientPort } from '../cost.ts';
import { optionOf, type Chooser } from './choosers.ts';
import { hasStayed, type Departure } from './departure.ts';
import type { PlannedSwitch } from './plan-switch.ts';

const coming = localizedTexts({
  back: 'Restores your previous values for this option',
  missing: 'Does not restore {names}',
  canReturn: 'You can switch back later',
  adds: 'Adds the {count|host|hosts} {names}',
  removes: 'Removes the {count|host|hosts} {names}',
  converts: 'Turns {names} into {count|a device|devices} with no addresses or config files',
  addsDevices: 'Adds the {count|device|devices} {names}',
  removesDevices: 'Removes the {count|device|devices} {names}',
  replaces: 'Replaces the API endpoints {names}',
  reverts: 'Turns the {count|device|devices} {names} into {count|a host|hosts}',
  promotes: 'Makes {names} {count|a master|masters}',
  demotes: 'Removes the master role from {names}',
  outdated:
    'Suggests a new name or address for {names}, because the previous one no longer applies',
  version: 'Changes Kubernetes from {was} to {is}',
  serverPort: 'Changes the API server port from {was} to {is}',
  clientPort: 'Changes the client port from {was} to {is}',
  changes: 'Also changes {names}',
  drops: 'Drops the {count|setting|settings} {names}',
  notes: 'Deletes {count} {count|note|notes}',
  waivers: 'Deletes {count} {count|waiver|waivers}',
});

const done: typeof coming = localizedTexts({
  back: 'Restored your previous values for this option',
  missing: 'Did not restore {names}',
  canReturn: 'You can switch back later',
  adds: 'Added the {count|host|hosts} {names}',
  removes: 'Removed the {count|host|hosts} {names}',
  converts: 'Turned {names} into {count|a device|devices} with no addresses or config files',
  addsDevices: 'Added the {count|device|devices} {names}',
  removesDevices: 'Removed the {count|device|devices} {names}',
  replaces: 'Replaced the API endpoints {names}',
  reverts: 'Turned the {count|device|devices} {names} into {count|a host|hosts}',
  promotes: 'Made {names} {count|a master|masters}',
  demotes: 'Removed the master role from {names}',
  outdated:
    'Suggested a new name or address for {names}, because the previous one no longer applies',
  version: 'Changed Kubernetes from {was} to {is}',
  serverPort: 'Changed the API server port from {was} to {is}',
  clientPort: 'Changed the client port from {was} to {is}',
  changes: 'Also changed {names}',
  drops: 'Dropped the {count|setting|settings} {names}',
  notes: 'Deleted {count} {count|note|notes}',
  waivers: 'Deleted {count} {count|waiver|waivers}',
});

const missingParts = localizedTexts({
  waivers: '{count} {count|waiver|waivers}',
  scenarios: 'the steps deleted from saved scenarios',
  positions: 'the host positions that you set manually',
});

/** One thing that a switch does, which can be said before or after it. */
export type SwitchEffect = readonly [text: keyof typeof coming, data: MessageData | undefined];

/** Words effects as clauses without a full stop. */
export const wordEffects = (effects: readonly SwitchEffect[], when: 'coming' | 'done'): Message[] =>
  effects.map(([text, data]) => message({ coming, done }[when][text], data));

const losses: readonly SwitchEffect[0][] = ['removes', 'converts', 'removesDevices', 'replaces'];
export const isLoss = ([text]: SwitchEffect): boolean => losses.includes(text);

const effectOn = (text: SwitchEffect[0], names: readonly (string | Message)[]): SwitchEffect[] =>
  names.length === 0 ? [] : [[text, { count: names.length, names }]];

const namesOf = (some: Iterable<{ readonly name: string }>): string[] =>
  Array.from(some, ({ name }) => name);

function exceptNames(some: readonly string[], others: readonly string[]): string[] {
  const names = new Set(others);
  return some.filter((name) => !names.has(name));
}

/** The hosts, devices and endpoints that a switch removes or adds. */
export function hostEffectsOf(before: TopologyIndex, after: TopologyIndex): SwitchEffect[] {
  const [was, is] = [namesOf(before.topology.hosts), namesOf(after.topology.hosts)];
  const oldDevices = namesOf(devicesIn(before.topology).values());
  const devices = namesOf(devicesIn(after.topology).values());
  const gone = exceptNames(was, is);
  const removed = exceptNames(gone, devices);
  const replaced = before.topology.endpoints.filter(({ id }) => !after.endpoints.has(id));
  return [
    ...effectOn('removes', removed),
    ...effectOn('converts', exceptNames(gone, removed)),
    ...effectOn('removesDevices', exceptNames(oldDevices, devices)),
    ...effectOn('replaces', replaced.length > 1 ? namesOf(replaced) : []),
    ...effectOn('adds', exceptNames(is, was)),
    ...effectOn('addsDevices', exceptNames(devices, [...gone, ...oldDevices])),
  ];
}

/** The properties that have their own sentence, or that are a part of the option. */
const saidElsewhere =
  'kubernetesVersion apiServerPort port healthChecks priority zones provider certificateDays'.split(
    ' ',
  );

export function settingEffectsOf(
  ...compared: Parameters<typeof changedSettingsOf>
): SwitchEffect[] {
  const { changes, drops } = changedSettingsOf(...compared);
  return [...effectOn('changes', changes), ...effectOn('drops', drops)];
}

const waiversOf = ({ checks }: Topology): string[] =>
  checks.waivers.map(({ rule, reason }) => rule + reason);

/** The parts that the user set in the design that was left, and that a switch has removed permanently. */
function missingPartsOf(departure: Departure, now: Topology): Message[] {
  const [was, next] = [departure.left.topology, departure.since[0]!.topology];
  const { length: count } = exceptNames(waiversOf(was), [...waiversOf(next), ...waiversOf(now)]);
  const isLost = (part: 'scenarios' | 'layout'): boolean => !sameValue(was[part], now[part]);
  const wasDragged = was.hosts.some(({ id }) => id in was.layout && !hasStayed(departure, id));
  return [
    count > 0 && message(missingParts.waivers, { count }),
    isLost('scenarios') &&
      !sameValue(was.scenarios, next.scenarios) &&
      message(missingParts.scenarios),
    isLost('layout') && wasDragged && message(missingParts.positions),
  ].filter((each) => each !== false);
}

/**
 * All that a switch changes besides the option itself.
 *
 * It compares the designs before and after, so a new setting is named without further code.
 */
export function effectsOfSwitch(
  before: TopologyIndex,
  { draft: { index: after }, earlier, outdated }: PlannedSwitch,
  chooser: Chooser,
): SwitchEffect[] {
  const [was, is] = [before.topology, after.topology];
  const mastersOf = ({ controlPlanes }: TopologyIndex): string[] =>
    controlPlanes.flatMap(({ host }) =>
      before.hosts.has(host) && after.hosts.has(host) ? before.hosts.get(host)!.name : [],
    );
  const changed = (text: SwitchEffect[0], from: string | number, to: string | number) =>
    from === to ? [] : [[text, { was: String(from), is: String(to) }] as const];
  const fewer = (text: SwitchEffect[0], textsOf: (design: Topology) => readonly string[]) =>
    effectOn(text, exceptNames(textsOf(was), textsOf(is)));
  const ofHosts = new Map(hostEffectsOf(before, after));
  const isReverted =
    ofHosts.size === 2 &&
    ofHosts.has('adds') &&
    sameValue(ofHosts.get('adds'), ofHosts.get('removesDevices'));
  const serverPorts = [was.cluster.apiServerPort, is.cluster.apiServerPort] as const;
  const clientPorts = [clientPort(before), clientPort(after)] as const;
  const effects: SwitchEffect[] = [
    ...(earlier ? [['back', undefined] as const] : []),
    ...effectOn('missing', earlier ? missingPartsOf(earlier, is) : []),
    ...(isReverted ? [['reverts', ofHosts.get('adds')] as const] : ofHosts),
    ...effectOn('promotes', exceptNames(mastersOf(after), mastersOf(before))),
    ...effectOn('demotes', exceptNames(mastersOf(before), mastersOf(after))),
    ...effectOn('outdated', outdated),
    ...changed('version', was.cluster.kubernetesVersion, is.cluster.kubernetesVersion),
    ...changed('serverPort', ...serverPorts),
    ...(sameValue(serverPorts, clientPorts) ? [] : changed('clientPort', ...clientPorts)),
    ...settingEffectsOf(before, after, [chooser, ...saidElsewhere]),
    ...fewer('notes', ({ notes = [] }) => notes.map(({ text }) => text)),
    ...fewer('waivers', waiversOf),
  ];
  const losesSomething = effects.some((each) => isLoss(each) || each[0] === 'drops');
  const reassures = losesSomething && !earlier && optionOf[chooser](before) !== undefined;
  return reassures ? [...effects, ['canReturn', undefined]] : effects;
}
