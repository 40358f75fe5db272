import { refuseCommand } from '../../design/commands/definition.ts';
import { editRequests } from '../../design/commands/requests/registry.ts';
import type {
  EditRequest,
  RequestEditor,
  RequestField,
} from '../../design/commands/requests/request.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts } from '../../design/model/message.ts';
import { resolveLocationOrHost } from '../names.ts';
import { idOfElementName, elementsByNameOrKind } from './element-names.ts';
import { trustedText } from './voice.ts';
import { waiverRequests } from './waiver-requests.ts';
import { locationsIn } from '../../design/model/storage.ts';

const texts = localizedTexts({
  unknown: 'Unknown edit. Valid edits: {known}.',
  key: 'Unknown field “{key}”. If a value contains “=”, put it in quotes. Usage: {usage}',
  missing: '“{key}” is missing. Usage: {usage}',
  value: 'Invalid value for “{key}”. Usage: {usage}',
  noLocation:
    'There is no location named “{name}”. Add it first with the “location” edit. Existing locations: {known}.',
  location: '“{name}” is a host. Specify a location.',
});

/** The edits that `quorate edit --do` takes, by name. */
export function editRequestsByName(): ReadonlyMap<string, EditRequest> {
  return new Map(Object.entries({ ...editRequests, ...waiverRequests }));
}

const placeholders = {
  text: 'TEXT',
  flag: 'true',
  seconds: 'SECONDS',
  element: 'NAME',
  elements: 'NAME,…',
  location: 'LOCATION',
  placed: 'NAME in LOCATION,…',
} satisfies Record<Extract<RequestField, string>, string>;

/** The usage line of an edit, such as `move name=NAME [to=NAME]`. */
export function editRequestUsage(name: string, { needs, may }: EditRequest): string {
  const fieldUsage = ([key, field]: [string, RequestField]): string =>
    `${key}=${typeof field === 'string' ? placeholders[field] : field.join('|')}`;
  const optional = Object.entries(may).map((entry) => `[${fieldUsage(entry)}]`);
  return [name, ...Object.entries(needs).map(fieldUsage), ...optional].join(' ');
}

/** Reads the fields of `on=m1 text=On loan`. A value ends where the next field begins. */
function parseKeyValueFields(words: readonly string[]): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  let open: string | undefined;
  for (const word of words) {
    const sofar = open === undefined ? undefined : values.get(open);
    const isQuoted = sofar?.startsWith('"') === true && (sofar.length < 2 || !sofar.endsWith('"'));
    const key = isQuoted ? undefined : /^[\w-]+(?==)/.exec(word)?.[0];
    if (key !== undefined) values.set((open = key), word.slice(key.length + 1));
    else if (open !== undefined) values.set(open, `${sofar} ${word}`);
    else if (word !== '') values.set(word, '');
  }
  return new Map([...values].map(([key, text]) => [key, stripQuotes(text)]));
}

const stripQuotes = (text: string): string => text.trim().replace(/^"([^"]*)"$/, '$1');

/** Checks the fields of an edit, turns names into ids, and applies it. Throws `EditRefusal`. */
export function runEditRequest(editor: RequestEditor, line: string): void {
  const [name = '', ...words] = line.trim().split(' ');
  const request =
    editRequestsByName().get(name) ??
    refuseCommand(texts.unknown, { known: [...editRequestsByName().keys()] });
  const [given, fields] = [parseKeyValueFields(words), { ...request.needs, ...request.may }];
  const usage = trustedText(editRequestUsage(name, request));
  const values = [...given].map(([key, text]) => {
    if (!Object.hasOwn(fields, key)) refuseCommand(texts.key, { key, usage });
    const value = parseFieldValue(editor.index, fields[key]!, text);
    return [key, value ?? refuseCommand(texts.value, { key, usage })];
  });
  const missing = Object.keys(request.needs).find((key) => !given.has(key));
  if (missing !== undefined) refuseCommand(texts.missing, { key: missing, usage });
  request.edit(editor, Object.fromEntries(values));
}

/** Parses `text` as the field's type, resolving names to ids. Undefined if it is not valid. */
function parseFieldValue(index: TopologyIndex, field: RequestField, text: string): unknown {
  if (text === '') return undefined;
  const items = text
    .split(',')
    .map(stripQuotes)
    .filter((item) => item !== '');
  switch (field) {
    case 'text':
      return text;
    case 'flag':
      return [true, false].find((each) => String(each) === text);
    case 'seconds':
      return /^\d+$/.test(text) ? Number(text) : undefined;
    case 'element':
      return idOfElementName(index, text);
    case 'elements':
      return items.map((item) => idOfElementName(index, item));
    case 'location':
      return locationNamed(index, text);
    case 'placed':
      return items.map((item) => parseNameInLocation(index, item));
    default:
      return field.find((each) => each === text);
  }
}

function parseNameInLocation(index: TopologyIndex, text: string) {
  const [name = '', ...place] = text.split(' in ');
  return {
    name,
    location: place.length > 0 ? locationNamed(index, place.join(' in ')) : undefined,
  };
}

function locationNamed(index: TopologyIndex, name: string): string {
  const locations = locationsIn(index.topology);
  if (elementsByNameOrKind(index, name).length === 0 && !name.includes(':'))
    refuseCommand(texts.noLocation, {
      name,
      known: locations.slice(0, 30).map((each) => each.name),
    });
  const id = resolveLocationOrHost(index, name);
  return index.domains.has(id) ? id : refuseCommand(texts.location, { name });
}
