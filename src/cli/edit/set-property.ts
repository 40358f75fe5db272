import type { Command } from '../../design/commands/command.ts';
import { namesakes } from '../../design/commands/rename.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { canHaveNote } from '../../design/model/notes.ts';
import {
  ownerOf,
  partNames,
  properties,
  propertyOf,
  valueType,
  type PropertyOwner,
} from '../../design/model/properties.ts';
import type { Topology } from '../../design/model/topology.ts';
import { elementsNamed, knownNames } from '../names.ts';
import type { Voice } from './voice.ts';

const texts = localizedTexts({
  owner: '“{path}”: use NAME.property. NAME is {parts}, or one of {names}.',
  property: '“{path}”: unknown property. Known: {known}.',
  noteOwner: '“{path}”: use NAME.note with the name of a host or a zone, or design.note.',
  noteText: '“{path}”: a note is a text. Put it in quotation marks.',
  several: '“{path}”: several elements have this name. Use an ID: {ids}.',
});

const parts = Object.keys(partNames) as (keyof typeof partNames)[];

/**
 * The edit for `cluster.endpoint` or `NAME.property`. The name of a host also stands for what runs
 * on it. Unknown properties are refused, although files may have them.
 */
export function settingOf(
  index: TopologyIndex,
  path: string,
  given: unknown,
  { refuse }: Voice,
): Command {
  const dot = path.lastIndexOf('.');
  const [name, key] = [path.slice(0, Math.max(0, dot)), path.slice(dot + 1)];
  const part = parts.find((each) => each === name);
  if (part !== undefined && propertyOf(part, key) !== undefined) {
    return { type: 'update-settings', part, patch: { [key]: valueOf(part, key, given) } };
  }
  const named = elementsNamed(index, name);
  if (key === 'note') {
    const owners = named.filter(({ element }) => canHaveNote(index.topology, element.id));
    const ids = owners.map(({ element }) => element.id);
    if (ids.length > 1) refuse(texts.several, { path, ids });
    if (ids.length === 0 && name !== 'design') refuse(texts.noteOwner, { path });
    if (given !== null && typeof given !== 'string') return refuse(texts.noteText, { path });
    return noteSetting(index.topology, ids[0], given ?? '');
  }
  const inside = named
    .flatMap(({ element }) => index.componentsOnHost.get(element.id) ?? [])
    .filter(({ id }) => !named.some(({ element }) => element.id === id))
    .map((element) => ({ collection: 'components' as const, element }));
  const owners = [...named, ...inside].map(({ collection, element }) => ({
    collection,
    id: element.id,
    owner: ownerOf(collection, element),
  }));
  const fitting = owners.filter(({ owner }) => key === 'name' || propertyOf(owner, key));
  const [first] = fitting;
  if (first === undefined) {
    const kinds = [...(part === undefined ? [] : [part]), ...owners.map(({ owner }) => owner)];
    const known = new Set(kinds.flatMap((owner) => Object.keys(properties[owner].rows)));
    return kinds.length === 0
      ? refuse(texts.owner, { path, parts, names: knownNames(index) })
      : refuse(texts.property, { path, known: [...known] });
  }
  const { collection, id, owner } = first;
  const alike = fitting.filter((each) => each.collection === collection);
  if (alike.length > 1) refuse(texts.several, { path, ids: alike.map((each) => each.id) });
  return key === 'name' && typeof given === 'string'
    ? { type: 'rename', id, name: given, also: namesakes(index, id) }
    : { type: 'update-element', collection, id, patch: { [key]: valueOf(owner, key, given) } };
}

/** Gives a host, a failure domain or the design this note instead of those that it has. */
function noteSetting({ notes = [] }: Topology, on: string | undefined, text: string): Command {
  const own = notes.filter((note) => note.on === on);
  const kept = text === '' ? undefined : own[0];
  const commands = own.map(({ id }): Command =>
    id === kept?.id ? { type: 'update-note', id, text } : { type: 'remove-note', id },
  );
  if (text !== '' && kept === undefined)
    commands.push({ type: 'add-note', text, ...(on && { on }) });
  return { type: 'batch', label: message({ en: 'Change a note' }), commands };
}

/** A shell has only text, so the property decides what it means: version `1.30` is not 1.3. */
function valueOf(owner: PropertyOwner, key: string, given: unknown): unknown {
  if (given === '' || given === null) return undefined;
  const { type } = valueType(owner, key);
  if (typeof given !== 'string' || type === 'text') return given;
  try {
    return JSON.parse(given) as unknown;
  } catch {
    return type === 'list' ? given.split(',').map((item) => item.trim()) : given;
  }
}
