import type { Link, Topology } from '../model/topology.ts';
import type { UnknownFact } from '../model/unknown.ts';
import {
  diffTopologies,
  type ElementChange,
  type FieldChange,
  type ScenarioChange,
  type SettingsChange,
  type TopologyDiff,
  type NoteChange,
} from './diff-topologies.ts';
import { linkKey, withLinkIdsOf } from './link-ids.ts';
import { sameValue } from './same-value.ts';

/**
 * One thing that a person changed, and that can be accepted or undone alone. Its key is the same in
 * both directions.
 */
export type Change = { readonly key: string } & (
  | {
      /** Added, removed, or replaced by another kind. Its links and memberships belong to it. */
      readonly of: 'element';
      /** The element first, then the components that come or go with a host. */
      readonly parts: readonly ElementChange[];
    }
  | {
      /** One property, or the location. */
      readonly of: 'property';
      /** The element first, then the components that were renamed with a host. */
      readonly parts: readonly ElementChange[];
    }
  | { readonly of: 'setting'; readonly setting: SettingsChange }
  | { readonly of: 'scenario'; readonly scenario: ScenarioChange }
  | { readonly of: 'note'; readonly note: NoteChange }
  /** Places and order of shapes, which mean nothing to the cluster. */
  | { readonly of: 'layout' }
);

/** Lists the changes from one state of a design to another. Empty if they are the same. */
export function listChanges(before: Topology, after: Topology): readonly Change[] {
  const diff = diffTopologies(before, withLinkIdsOf(after, before));
  const changes = changesIn(diff);
  const placed = new Set(changes.flatMap(placedBy));
  const isRearranged =
    diff.drawnElsewhere.some((id) => !placed.has(id)) || isReordered(before, after, placed);
  return isRearranged ? [...changes, { key: 'layout', of: 'layout' }] : changes;
}

/** Groups the differences between two designs, without those of the layout. */
export function changesIn({
  elements,
  settings,
  scenarios,
  notes,
}: TopologyDiff): readonly Change[] {
  const swapped = new Set(
    elements.flatMap((each) => (each.collection !== 'links' && isSwapped(each) ? [each.id] : [])),
  );
  const groups = new Map<string, { of: 'element' | 'property'; parts: ElementChange[] }>();
  const add = (key: string, of: 'element' | 'property', part: ElementChange): void => {
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { of, parts: [part] });
    else group.parts.push(part);
  };
  for (const each of elements) {
    const element = each.after ?? each.before;
    const host = each.collection === 'components' ? String(element?.['host']) : undefined;
    if (each.collection === 'links') {
      const link = element as Link;
      if (swapped.has(link.from) || swapped.has(link.to)) continue;
      add(`link ${linkKey(link)}`, isSwapped(each) ? 'element' : 'property', each);
    } else if (swapped.has(each.id)) {
      const comesWithHost = groups.get(`element ${host}`)?.parts[0]?.change === each.change;
      add(`element ${comesWithHost ? host : each.id}`, 'element', each);
    } else {
      if (each.place !== null) add(`place ${each.id}`, 'property', { ...each, fields: [] });
      for (const field of each.fields.flatMap((one) => withoutMembers(one, swapped))) {
        const withHost =
          field.field === 'name' && each.place === null && groups.has(`name ${host}`);
        const part = { ...each, change: 'changed', place: null, fields: [field] } as const;
        add(withHost ? `name ${host}` : propertyKey(each.id, field), 'property', part);
      }
    }
  }
  return [
    ...[...groups].map(([key, group]): Change => ({ key, ...group })),
    ...settings.flatMap(({ part, fields }) =>
      fields
        .flatMap((field) => (part === 'checks' ? withoutFacts(field, swapped) : [field]))
        .map((field): Change => ({
          key: `setting ${part} ${field.field}`,
          of: 'setting',
          setting: { part, fields: [field] },
        })),
    ),
    ...scenarios.map((scenario): Change => ({
      key: `scenario ${scenario.id}`,
      of: 'scenario',
      scenario,
    })),
    ...notes.map((note): Change => ({ key: `note ${note.id}`, of: 'note', note })),
  ];
}

function propertyKey(id: string, { field }: FieldChange): string {
  return field === 'name' ? `name ${id}` : `property ${id} ${field}`;
}

/** The properties of another kind of element cannot be taken one by one. */
function isSwapped({ before, after }: ElementChange): boolean {
  return before === null || after === null || before['kind'] !== after['kind'];
}

/** The component that an entry in the members of a VIP or an etcd cluster names. */
export function memberId(member: unknown): string {
  return typeof member === 'string' ? member : (member as { component: string }).component;
}

/** The change of a list without the entries that come or go with their elements. */
function withoutEntries(change: FieldChange, belongs: (entry: unknown) => boolean): FieldChange[] {
  const [before, after] = [change.before, change.after].map((list) =>
    Array.isArray(list) ? list.filter((entry) => !belongs(entry)) : [],
  );
  return sameValue(before, after) ? [] : [{ ...change, before, after }];
}

function withoutMembers(change: FieldChange, swapped: ReadonlySet<string>): FieldChange[] {
  if (change.field !== 'members') return [change];
  return withoutEntries(change, (member) => swapped.has(memberId(member)));
}

function withoutFacts(change: FieldChange, swapped: ReadonlySet<string>): FieldChange[] {
  // An example that is replaced is a change of its element, and one that is kept changes nothing.
  if (change.field === 'examples') return [];
  if (change.field !== 'unknown') return [change];
  return withoutEntries(change, (fact) => swapped.has((fact as UnknownFact).element ?? ''));
}

/** Ids of the elements that a change puts in a new place. */
export function placedBy(change: Change): readonly string[] {
  if (!('parts' in change)) return [];
  return change.parts.flatMap(({ id, place }) =>
    change.of === 'element' || place !== null ? [id] : [],
  );
}

/** The order of zones and hosts is the order on the canvas. */
function isReordered(before: Topology, after: Topology, placed: ReadonlySet<string>): boolean {
  return (['failureDomains', 'hosts'] as const).some((list) => {
    const [was, is] = [before, after].map((design) =>
      design[list].flatMap(({ id }) => (placed.has(id) ? [] : [id])),
    );
    return !sameValue(was, is);
  });
}

/**
 * Puts added, removed and moved elements first. They decide what a design survives, and a phone has
 * room for one change.
 */
export function structureFirst(changes: readonly Change[]): readonly Change[] {
  const rank = (change: Change): number =>
    change.of === 'element' || (change.of === 'property' && change.parts[0]?.place != null) ? 0 : 1;
  return changes.toSorted((a, b) => rank(a) - rank(b));
}
