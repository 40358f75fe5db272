import { localizedTexts, message, type MessageValue, type Message } from '../model/message.ts';
import { sameValue } from '../model/utils/same-value.ts';
import { serviceKindOf, serviceKinds } from '../services/kinds.ts';
import { serviceIdOf, type ServiceEntry } from '../services/services.ts';
import type { FieldChange } from './diff-topologies.ts';

const texts = localizedTexts({
  service: 'Service {name}',
  name: 'Service name',
  kind: 'Kind of {name}',
  addresses: 'Addresses of {name}',
  from: 'Connections to {name}',
  to: 'Connections from {name}',
  none: 'none',
  usual: 'the defaults',
});

type Key = 'name' | 'kind' | 'addresses' | 'from' | 'to';

function shownValue(entry: ServiceEntry | undefined, key: Key, name: string): MessageValue {
  if (key === 'name') return entry?.name ?? name;
  if (key === 'kind') return serviceKinds[entry?.kind ?? serviceKindOf(name)].title;
  const list = entry?.[key];
  if (list === undefined && key !== 'addresses') return texts.usual;
  return list?.[0] ? list : texts.none;
}

const entriesById = (list: unknown): ReadonlyMap<string, ServiceEntry> =>
  new Map(((list ?? []) as ServiceEntry[]).map((entry) => [serviceIdOf(entry.name), entry]));

/**
 * Lists what changed in `network.services`, one value at a time.
 * @param exists whether a design has a service, which can also come from a host or a setting
 */
export function serviceChanges(
  change: FieldChange,
  exists: (side: 'before' | 'after', id: string) => boolean,
): readonly { field: Message; before: MessageValue; after: MessageValue }[] {
  const [old, now] = [entriesById(change.before), entriesById(change.after)];
  return [...new Map([...old, ...now])].flatMap(([id, { name }]) => {
    const [was, is] = [old.get(id), now.get(id)];
    const field = message(texts.service, { name });
    if (!exists('after', id))
      return { field, before: shownValue(was, 'kind', name), after: texts.none };
    const added = { field, before: texts.none, after: shownValue(is, 'kind', name) };
    const values = (['name', 'kind', 'addresses', 'from', 'to'] as const)
      .map((key) => ({
        field: message(texts[key], { name }),
        before: shownValue(was, key, name),
        after: shownValue(is, key, name),
      }))
      .filter(({ before, after }) => !sameValue(before, after));
    return exists('before', id) ? values : [added, ...values];
  });
}
