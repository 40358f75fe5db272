import { nameWithRole } from '../graph/name-of.ts';
import { indexTopology } from '../graph/topology-index.ts';
import { localizedTexts, message, verbatim, type Message } from '../model/message.ts';
import type { Topology } from '../model/topology.ts';
import { DiffDescriber, elementKindLabel, type ValueChange } from './describe-diff.ts';
import type { ValueWording } from './describe-value.ts';
import type { ElementChange } from './diff-topologies.ts';
import type { Change } from './list-changes.ts';
import { removedTwinId, reusedIds } from './reused-ids.ts';

const texts = localizedTexts({
  added: 'Added: {kinds}',
  removed: 'Removed: {kinds}',
  isNew: 'Added',
  isRemoved: 'Removed',
  isChanged: 'Changed',
  layout: 'Positions on the canvas',
});

/** A `Change` with the texts to display it. */
export interface DescribedChange {
  readonly key: string;
  readonly name: Message;
  /** The id of the changed element. Null for settings, scenarios, notes and layout. */
  readonly id: string | null;
  /** The id of the element's shape in the picture of the changes, if that is not `id`. */
  readonly shape?: string;
  /** A label such as `Added: master, etcd member`. Null if `values` describes the change. */
  readonly event: Message | null;
  readonly values: readonly ValueChange[];
}

export function describeChanges(
  changes: readonly Change[],
  before: Topology,
  after: Topology,
  wording?: ValueWording,
): readonly DescribedChange[] {
  const describer = new DiffDescriber(before, after, wording);
  const [was, is] = [indexTopology(before), indexTopology(after)];
  const reused = reusedIds(before, after);
  return changes.map((change): DescribedChange => {
    const plain = { key: change.key, id: null, event: null, values: [] };
    if (change.of === 'layout') {
      return { ...plain, name: message(texts.layout), event: message(texts.isChanged) };
    }
    if (change.of === 'setting') {
      const { part, fields } = change.setting;
      const values = fields.flatMap((field) => describer.describeProperty(part, field));
      return { ...plain, name: describer.describeSettings(change.setting).title, values };
    }
    if (change.of === 'scenario' || change.of === 'note') {
      const isNote = change.of === 'note';
      const told = isNote
        ? describer.describeNote(change.note)
        : describer.describeScenario(change.scenario);
      const values = isNote ? describer.noteValueChanges(change.note) : [];
      const event = { added: texts.isNew, removed: texts.isRemoved }[told.change as string];
      if (values.length > 0) return { ...plain, name: told.title, values };
      return { ...plain, name: told.title, event: message(event ?? texts.isChanged) };
    }
    const [first, ...others] = change.parts as [ElementChange, ...ElementChange[]];
    const name = (first.after ?? first.before)?.['name'];
    const design = first.after === null ? before : after;
    return {
      ...plain,
      id: first.id,
      ...(first.after === null && reused.has(first.id) && { shape: removedTwinId(first.id) }),
      name:
        typeof name === 'string' && name
          ? verbatim(nameWithRole(first.after === null ? was : is, first.id))
          : describer.describeElement(first).title,
      event: addedOrRemovedLabel(first, others, design),
      values: describer.valueChanges(first),
    };
  });
}

/**
 * Returns the “Added” or “Removed” label of an element, otherwise null. For a host, it lists the
 * kinds of its components.
 */
function addedOrRemovedLabel(
  first: ElementChange,
  components: readonly ElementChange[],
  { cluster }: Topology,
): Message | null {
  const { change, collection } = first;
  if (change !== 'added' && change !== 'removed') return null;
  if (collection === 'links') return message(change === 'added' ? texts.isNew : texts.isRemoved);
  const kinds = (components.length > 0 ? components : [first]).flatMap((part) => {
    const element = part.after ?? part.before;
    return element === null ? [] : [elementKindLabel(part.collection, element, cluster)];
  });
  return message(texts[change], { kinds });
}
