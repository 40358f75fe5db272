import {
  diffTopologies,
  type ElementChange,
  type DiffKind,
} from '../../design/diff/diff-topologies.ts';
import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { kindNames, type ElementKind } from '../../design/model/wording/kind-names.ts';
import {
  message,
  localizedTexts,
  joinMessagesWith,
  type Message,
} from '../../design/model/message.ts';
import { byId } from '../mermaid/own-views/vertices.ts';
import { notesInDesign } from '../../design/model/notes.ts';
import type { Topology, TopologyElement } from '../../design/model/topology.ts';

const texts = localizedTexts({
  sentence: 'Your text {changes}.',
  more: 'Your text {changes} and makes {count} more {count|change|changes}.',
  pair: { en: '{one} and {next}', as: 'edits' },
  added: 'adds the {kind} {name}',
  removed: 'removes the {kind} {name}',
  moved: 'moves the {kind} {name}',
  changed: 'changes the {kind} {name}',
  renamed: 'renames {before} to {name}',
  addedNotes: 'adds {count|a note|{count} notes}',
  removedNotes: 'removes {count|a note|{count} notes}',
  changedNotes: 'changes {count|a note|{count} notes}',
  addedLinks: 'adds {count|a link|{count} links}',
  removedLinks: 'removes {count|a link|{count} links}',
  changedLinks: 'changes {count|a link|{count} links}',
  other: 'changes the settings',
});

/** The number of changes that the summary names, so that it fits on one line. */
const mostNamed = 2;

/**
 * Says in one sentence what an edited text does to a design. What follows from a change, such as
 * the host and the links of a new master, is not named.
 */
export function describeTextEdits(before: Topology, after: Topology): Message {
  const withAppliances = (design: Topology) => withDeviceCards(indexTopology(design)).topology;
  const { elements } = diffTopologies(withAppliances(before), withAppliances(after));
  const comesOrGoes = new Set(
    elements.flatMap(({ id, before: was, after: is }) => (was && is ? [] : [id])),
  );
  const isNamed = elements.filter((each) => !isSideEffect(each, elements, comesOrGoes));
  const parts = [
    // Lists removals first, because they lose data. The `Map` drops duplicates, as when a master
    // and its etcd member get the same new name.
    ...new Map(
      isNamed
        .toSorted((a, b) => Number(b.change === 'removed') - Number(a.change === 'removed'))
        .flatMap(describeElementChange)
        .map((each) => [JSON.stringify(each), each]),
    ).values(),
    ...describeChangeCounts(
      'Links',
      isNamed.flatMap((each) => (each.collection === 'links' ? [each.change] : [])),
    ),
    ...describeChangeCounts('Notes', diffDesignNotes(before, after)),
  ];
  const changes = joinMessagesWith(texts.pair, parts.slice(0, mostNamed));
  if (parts.length <= mostNamed) {
    return message(texts.sentence, { changes: parts.length === 0 ? texts.other : changes });
  }
  return message(texts.more, { changes: parts.slice(0, 1), count: parts.length - 1 });
}

/** Whether a change is only the consequence of another one. */
function isSideEffect(
  { id, change, before, after, fields }: ElementChange,
  all: readonly ElementChange[],
  comesOrGoes: ReadonlySet<string>,
): boolean {
  const element = after ?? before;
  if (element === null) return true;
  if ('from' in element)
    return [element.from, element.to].some((end) => comesOrGoes.has(String(end)));
  const changesOnly = (name: string): boolean =>
    change === 'changed' && fields.every(({ field }) => field === name);
  if (changesOnly('devices') || (changesOnly('members') && comesOrGoes.size > 0)) return true;
  // A host's change is implied if its component was added, removed or renamed along with it.
  return all.some((other) => {
    const component = other.after ?? other.before;
    const isOnHost = component !== null && 'host' in component && component.host === id;
    return (
      isOnHost &&
      other.change === change &&
      (change !== 'changed' || nameOf(component) === nameOf(element))
    );
  });
}

function describeElementChange({ collection, change, before, after }: ElementChange): Message[] {
  const element = after ?? before;
  if (element === null || collection === 'links') return [];
  const name = nameOf(element);
  if (before !== null && nameOf(before) !== name) {
    return [message(texts.renamed, { before: nameOf(before), name })];
  }
  const kind =
    collection === 'hosts'
      ? 'host'
      : collection === 'etcdClusters'
        ? 'etcd-cluster'
        : (element['kind'] as ElementKind);
  return [message(texts[change], { kind: kindNames[kind], name })];
}

function nameOf(element: TopologyElement): string {
  return typeof element['name'] === 'string' ? element['name'] : element.id;
}

function diffDesignNotes(before: Topology, after: Topology): DiffKind[] {
  const old = byId(notesInDesign(before));
  const changes = notesInDesign(after).flatMap(({ id, text, on }): DiffKind[] => {
    const was = old.get(id);
    old.delete(id);
    if (was === undefined) return ['added'];
    return was.text === text && was.on === on ? [] : ['changed'];
  });
  return [...changes, ...[...old.keys()].map(() => 'removed' as const)];
}

function describeChangeCounts(what: 'Links' | 'Notes', changes: readonly DiffKind[]): Message[] {
  return (['added', 'removed', 'changed'] as const).flatMap((change) => {
    const count = changes.filter((each) => each === change).length;
    return count === 0 ? [] : [message(texts[`${change}${what}`], { count })];
  });
}
