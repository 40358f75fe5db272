import type { Command } from '../../design/commands/command.ts';
import { componentsNamedAfterHost } from '../../design/commands/elements/rename.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, verbatim } from '../../design/model/message.ts';
import { canHaveNote } from '../../design/model/notes.ts';
import {
  partNames,
  properties,
  propertyOf,
  propertyValueType,
  type PropertyOwner,
} from '../../design/model/properties/registry.ts';
import { maskSecrets } from '../../design/model/secrets/secrets.ts';
import type { ProgramOption, Topology } from '../../design/model/topology.ts';
import { planEtcdPlacement } from '../../design/commands/layers/etcd-placement.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import { isStandIn } from '../../design/site/value-settings.ts';
import type { OptionValues } from '../command.ts';
import { nearestWord } from '../help/nearest.ts';
import { someElementNames, resolveLocationOrHost } from '../names.ts';
import { withNewValueAt, withValueAt } from './document-path.ts';
import { idOfElementName, propertyOwners } from './element-names.ts';
import { mapStringsDeep, propertyJsonSchema, schemaTypeText } from './value-shape.ts';
import { trustedText, type Voice } from './voice.ts';
import { locationsIn } from '../../design/model/storage.ts';

const texts = localizedTexts({
  set: '--set {text}: use NAME.property=value.',
  standIn: '“{path}”: replace {word} with the real value, and run the command again.',
  owner:
    '“{path}”: use NAME.property, where NAME is {parts}, or one of {names}. A path such as hosts.0.name must already exist in the file.',
  property: '“{path}”: unknown property. Valid properties: {known}.',
  nearProperty: '“{path}”: unknown property. Did you mean {name}.{near}?',
  field: '“{path}”: unknown field “{field}”. Use {shape}.',
  noteOwner: '“{path}”: use NAME.note with the name of a host or a zone, or design.note.',
  noteText: '“{path}”: a note must be a string. Put it in quotes.',
  several: '“{path}”: several elements have this name. Use an ID: {ids}.',
});

export const settableParts = Object.keys(partNames) as (keyof typeof partNames)[];

/** Fields that store the id of a location or host. The CLI shows and accepts names for them. */
export const fieldsWithPlaceIds: ReadonlySet<string> = new Set([
  'failureDomain',
  'host',
  'parent',
  'through',
  'zones',
  'from',
  'to',
]);

/** The values of `--set PATH=VALUE` by their path. Undefined without this option. */
export function parseSetOption(
  { set }: OptionValues,
  { refuse }: Voice,
): Record<string, string> | undefined {
  if (!Array.isArray(set)) return undefined;
  return Object.fromEntries(
    set.map(String).map((text) => {
      const at = text.indexOf('=');
      return at > 0 ? [text.slice(0, at), text.slice(at + 1)] : refuse(texts.set, { text });
    }),
  );
}

/** The opposite of {@link parseSetOption}. Secrets are masked, because logs are kept and shared. */
export function settingWords(set: Readonly<Record<string, unknown>>): string[] {
  return Object.entries(set).flatMap(([path, value]) => [
    '--set',
    `${path}=${maskSecrets(String(value), path.split('.').at(-1))}`,
  ]);
}

/**
 * The command for `--set` with `cluster.endpoint`, `NAME.property`, or a document path such as
 * `hosts.0.name`. A host's name also covers its components. Throws CliError for an unknown
 * property.
 */
export function commandForSetting(
  index: TopologyIndex,
  path: string,
  given: unknown,
  voice: Voice,
): Command {
  const { refuse } = voice;
  if (isStandIn(given)) refuse(texts.standIn, { path, word: String(given) });
  // kubeadm has more fields than a design lists, so a path below `kubeadm` may be new.
  const [, holder, inner] = /^(.+?)\.kubeadm\.([^\d]+)$/.exec(path) ?? [];
  const { cluster: settings, hosts } = index.topology;
  const kept = holder === 'cluster' ? settings : hosts.find((each) => each.name === holder);
  if (kept !== undefined && inner !== undefined && given !== null) {
    const fields = withNewValueAt(kept.kubeadm, inner.split('.'), given);
    return commandForSetting(index, `${holder}.kubeadm`, fields, voice);
  }
  const dot = path.lastIndexOf('.');
  const [name, key] = [path.slice(0, Math.max(0, dot)), path.slice(dot + 1)];
  const parsedValueFor = (owner: PropertyOwner): unknown => {
    const shape = propertyJsonSchema(owner, key);
    const isLink = owner === 'forwards' || owner === 'stores-in';
    return mapStringsDeep(parseValue(owner, key, given), key, shape, {
      change: (field, text) =>
        fieldsWithPlaceIds.has(field) && !isLink ? locationOrHostId(index, text) : text,
      stray: (field) =>
        refuse(texts.field, { path, field, shape: trustedText(schemaTypeText(shape ?? {})) }),
    });
  };
  const part = settableParts.find((each) => each === name);
  if (part !== undefined && propertyOf(part, key) !== undefined) {
    return { type: 'update-settings', part, patch: { [key]: parsedValueFor(part) } };
  }
  const owners = propertyOwners(index, name);
  const devices = [...devicesIn(index.topology).values()].filter((each) => each.name === name);
  if (key === 'note') {
    const all = [...owners.map(({ element }) => element), ...devices];
    const ids = all.map(({ id }) => id).filter((id) => canHaveNote(index.topology, id));
    if (ids.length > 1) refuse(texts.several, { path, ids });
    if (ids.length === 0 && name !== 'design') refuse(texts.noteOwner, { path });
    if (given !== null && typeof given !== 'string') return refuse(texts.noteText, { path });
    return setNoteCommand(index.topology, ids[0], given ?? '');
  }
  const newName = key === 'name' && typeof given === 'string' ? given : undefined;
  const fitting = owners.filter(({ owner }) => key === 'name' || propertyOf(owner, key));
  const [first] = fitting;
  if (first === undefined) {
    const topology = withValueAt(index.topology, path.split('.'), given) as Topology | undefined;
    // Uses `restore-version`, because that command validates the whole document against the schema.
    if (topology !== undefined) return { type: 'restore-version', label: verbatim(path), topology };
    if (devices.length > 0) {
      if (newName === undefined) return refuse(texts.property, { path, known: ['name', 'note'] });
      return { type: 'rename', id: idOfElementName(index, name), name: newName };
    }
    const kinds = [...(part === undefined ? [] : [part]), ...owners.map(({ owner }) => owner)];
    const known = new Set(kinds.flatMap((owner) => Object.keys(properties[owner].rows)));
    const near = nearestWord(key, [...known]);
    // A much longer name is only one of several guesses, so the list helps more.
    if (voice.reader === 'person' && near !== undefined && near.length <= key.length + 2)
      refuse(texts.nearProperty, { path, name, near });
    return kinds.length === 0
      ? refuse(texts.owner, { path, parts: settableParts, names: someElementNames(index) })
      : refuse(texts.property, { path, known: [...known] });
  }
  const { collection, owner } = first;
  const { id } = first.element;
  const alike = fitting.filter((each) => each.collection === collection);
  if (alike.length > 1) refuse(texts.several, { path, ids: alike.map((each) => each.element.id) });
  if (newName !== undefined)
    return { type: 'rename', id, name: newName, also: componentsNamedAfterHost(index, id) };
  if (owner === 'host' && key === 'storage' && (given === null || typeof given === 'string'))
    return { type: 'set-storage', hosts: [id], name: given ?? undefined };
  const cluster = index.clusters.get(id);
  // Changing etcd's `placement` also moves its members and links, as in the inspector.
  if (cluster && key === 'placement' && given !== cluster.placement) {
    if (given === 'stacked' || given === 'external' || given === 'witness')
      return planEtcdPlacement(index, cluster, given);
  }
  return { type: 'update-element', collection, id, patch: { [key]: parsedValueFor(owner) } };
}

/**
 * The id of a location or host. A name wins over an id, because ids such as `zone-1` look like
 * names.
 */
function locationOrHostId(index: TopologyIndex, name: string): string {
  const [only, another] = [...locationsIn(index.topology), ...index.topology.hosts].filter(
    (each) => each.name === name,
  );
  return only !== undefined && another === undefined ? only.id : resolveLocationOrHost(index, name);
}

/**
 * The command that replaces the notes of a host, a failure domain or the design. An empty `text`
 * removes them.
 */
function setNoteCommand({ notes = [] }: Topology, on: string | undefined, text: string): Command {
  const own = notes.filter((note) => note.on === on);
  const kept = text === '' ? undefined : own[0];
  const commands = own.map(({ id }): Command =>
    id === kept?.id ? { type: 'update-note', id, text } : { type: 'remove-note', id },
  );
  if (text !== '' && kept === undefined)
    commands.push({ type: 'add-note', text, ...(on && { on }) });
  return { type: 'batch', label: message({ en: 'Change a note' }), commands };
}

/**
 * Converts a command line string to the property's type. A text property stays text, so version
 * `1.30` is not 1.3.
 */
function parseValue(owner: PropertyOwner, key: string, given: unknown): unknown {
  // An empty quota becomes 0, etcd's default, as in the inspector. Undefined would mean Quorate's
  // default.
  if (given === '' && propertyOf(owner, key)?.control === 'gibibytes') return 0;
  if (given === '' || given === null) return undefined;
  const { type } = propertyValueType(owner, key);
  if (typeof given !== 'string' || type === 'text') return given;
  try {
    return JSON.parse(given) as unknown;
  } catch {
    if (propertyOf(owner, key)?.control === 'options' && /^\s*[\w-]/.test(given))
      return parseFlags(given);
    return type === 'list' ? given.split(',').map((item) => item.trim()) : given;
  }
}

/** Parses flags such as `--a=1,2 --b` into names and values. A comma can be part of a value. */
function parseFlags(text: string): ProgramOption[] {
  return text
    .trim()
    .split(/,? (?=--)|,(?=--)/)
    .map((flag) => {
      const [name = '', ...value] = flag
        .trim()
        .replace(/^--/, '')
        .replace(/^([\w-]+) /, '$1=')
        .split('=');
      return { name, value: value.length === 0 ? 'true' : value.join('=') };
    });
}
