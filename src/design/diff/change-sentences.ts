import { nameOf } from '../graph/name-of.ts';
import { indexTopology, type TopologyIndex } from '../graph/topology-index.ts';
import { localizedTexts, message, type Message, type MessageValue } from '../model/message.ts';
import { isPlaceholder } from '../model/provenance/placeholders.ts';
import type { Topology } from '../model/topology.ts';
import { DiffDescriber, elementKindLabel, type ValueChange } from './describe-diff.ts';
import { isNoValue, withoutBrackets } from './describe-value.ts';
import type { DiffKind, ElementChange } from './diff-topologies.ts';
import type { Change } from './list-changes.ts';

const texts = localizedTexts({
  added: { en: 'Added {what}', as: 'change' },
  removed: { en: 'Removed {what}', as: 'change' },
  changed: { en: 'Changed {what}', as: 'change' },
  moved: 'Moved {what} from {before} to {after}',
  renamed: 'Renamed {before} to {after}',
  reworded: 'Changed a note on {owner} from “{before}” to “{after}”',
  set: 'Set {what} to {after}',
  reset: 'Set {what} to {after} (was {before})',
  cleared: 'Cleared {what} (was {before})',
  setting: '“{field}”',
  property: '“{field}” of {name}',
  details: { en: '{what} ({details})', as: 'change' },
  onlyEtcd: 'the etcd cluster',
  placeholder: 'placeholder address {address}',
  onHost: '{name} on {host}',
  inLocation: { en: 'in {location}', as: 'change' },
});

/** Describes changes for people, as sentences that begin with a verb: “Added host lb-3”. */
export function changeSentences(
  changes: readonly Change[],
  before: Topology,
  after: Topology,
): Message[] {
  const describer = new DiffDescriber(before, after);
  const [was, is] = [indexTopology(before), indexTopology(after)];
  return changes.flatMap((change) => {
    if (change.of === 'layout') return [];
    if (change.of === 'setting') {
      const { part, fields } = change.setting;
      return fields
        .flatMap((field) => describer.describeProperty(part, field))
        .map((value) => valueSentence(value, undefined));
    }
    if (change.of === 'scenario')
      return wholeSentence(
        change.scenario.change,
        describer.describeScenario(change.scenario).title,
      );
    if (change.of === 'note') {
      const { title } = describer.describeNote(change.note);
      const values = describer.noteValueChanges(change.note);
      const note = change.note.after;
      if (note === null || values.length === 0) return wholeSentence(change.note.change, title);
      const owner = describer.noteOwner(note, 'after');
      return values.map((value) =>
        value.field === null
          ? valueSentence(value, title)
          : message(texts.reworded, { owner, before: value.before, after: value.after }),
      );
    }
    const [first, ...others] = change.parts as [ElementChange, ...ElementChange[]];
    const { title } = describer.describeElement(first);
    if (first.before === null || first.after === null)
      return wholeSentence(first.change, withDetails(title, first, others, first.after ? is : was));
    const { fields } = first;
    const renamed = fields.filter(({ field }) => field === 'name');
    const rest = { ...first, fields: fields.filter((field) => !renamed.includes(field)) };
    const isOnlyEtcd = first.collection === 'etcdClusters' && after.etcdClusters.length === 1;
    const name =
      first.collection === 'hosts' ? nameOf(is, first.id) : isOnlyEtcd ? texts.onlyEtcd : title;
    return [
      ...renamed.map((each) =>
        message(texts.renamed, { before: String(each.before), after: String(each.after) }),
      ),
      ...describer.valueChanges(rest).map((value) => valueSentence(value, name)),
    ];
  });
}

function wholeSentence(change: DiffKind, what: Message): Message {
  return message(change === 'moved' ? texts.changed : texts[change], { what });
}

/** @param name the element that has the value. Undefined for a setting. */
function valueSentence(
  { field, before, after }: ValueChange,
  name: MessageValue | undefined,
): Message {
  if (field === null) return message(texts.moved, { what: name ?? '', before, after });
  const what = message(name === undefined ? texts.setting : texts.property, {
    field,
    name: name ?? '',
  });
  const text = isNoValue(before) ? texts.set : isNoValue(after) ? texts.cleared : texts.reset;
  return message(text, { what, before: withoutBrackets(before), after });
}

/** Adds what tells an element apart: its host, or its roles, its address and its location. */
function withDetails(
  what: Message,
  { id, collection, before, after }: ElementChange,
  components: readonly ElementChange[],
  index: TopologyIndex,
): Message {
  const { name, host, address, addresses, failureDomain } = after ?? before ?? {};
  if (collection === 'components') {
    const hostName = nameOf(index, String(host));
    return hostName === name ? what : message(texts.onHost, { name: what, host: hostName });
  }
  const owner = index.hosts.get(id) ?? index.endpoints.get(id);
  const details: MessageValue[] = [
    ...components.flatMap((part) => {
      const element = part.after ?? part.before;
      return element ? elementKindLabel(part.collection, element, index.topology.cluster) : [];
    }),
    ...[address, addresses]
      .flat()
      .filter((each): each is string => Boolean(each))
      .map((each) =>
        isPlaceholder(owner, each) ? message(texts.placeholder, { address: each }) : each,
      ),
    ...(typeof failureDomain === 'string'
      ? [message(texts.inLocation, { location: nameOf(index, failureDomain) })]
      : []),
  ];
  return details.length === 0 ? what : message(texts.details, { what, details });
}
