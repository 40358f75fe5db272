import { domainChain } from '../../graph/topology-index.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import { isSameLocation } from '../../model/location-name.ts';
import { localizedTexts } from '../../model/message.ts';
import { failureDomainKinds } from '../../model/schema/places.ts';
import type { FailureDomain, FailureDomainKind } from '../../model/topology.ts';
import { refuseCommand } from '../definition.ts';
import { nestingProblem, subtreeNestingProblem } from '../nesting.ts';
import type { RequestEditor } from './request.ts';

const texts = localizedTexts({
  elsewhere:
    '{name} is in {actual}, not in {wanted}. A location cannot be in both. Give each location its own name, or put the hosts in the same one.',
  several: 'Several elements are named “{name}”. Use an ID: {ids}.',
});

/** Where a host is, by name: `{ zone: 'dc1', hypervisor: 'esx1' }`. */
export type NamedLocation = { readonly [Kind in FailureDomainKind]?: string | undefined };

/** A hypervisor contains no other location. */
const outermostFirst = failureDomainKinds.toSorted(
  (a, b) => Number(a === 'hypervisor') - Number(b === 'hypervisor'),
);

/**
 * Returns the location for a host, after it has added and nested the named ones. What the names do
 * not contradict stays true: a host that gets a hypervisor stays in its zone, and a host that gets a
 * region takes its zone along.
 * @param now the location of the host so far
 * @param before the design before the edit, to tell which locations are new
 */
export function locateHost(
  editor: RequestEditor,
  named: NamedLocation,
  now: string | undefined,
  before: TopologyIndex,
): string | undefined {
  let [place, outer] = [now, undefined as string | undefined];
  for (const kind of outermostFirst) {
    const name = named[kind];
    if (name === undefined) continue;
    const id = findLocation(editor, kind, name, outer) ?? addLocation(editor, kind, name, place);
    // Two hosts in different zones that both get a new rack “r1” must not end up in one zone.
    const isShared = kind !== 'zone' && !before.domains.has(id) && !isInside(editor, place, id);
    const around = isShared ? containerFor(editor, kind, place) : outer;
    if (around !== undefined) nestIn(editor, id, around);
    if (!isInside(editor, place, id) && !takeAlong(editor, place, id)) place = id;
    outer = id;
  }
  return place;
}

function isInside({ index }: RequestEditor, inner: string | undefined, outer: string): boolean {
  return domainChain(index, inner).some(({ id }) => id === outer);
}

/** The word “zone” also stands for a location of another kind, if no zone has the name. */
function findLocation(
  editor: RequestEditor,
  kind: FailureDomainKind,
  name: string,
  outer: string | undefined,
): string | undefined {
  const all = editor.index.topology.failureDomains;
  const tests: readonly ((each: FailureDomain) => boolean)[] = [
    (each) => each.name === name,
    (each) => isSameLocation(each.name, name),
    // Ids such as `zone-1` look like names that people choose, so they count only where needed.
    (each) => each.id === name && all.some((other) => other !== each && other.name === each.name),
  ];
  const ofKind = all.filter((each) => each.kind === kind);
  for (const candidates of kind === 'zone' ? [ofKind, all] : [ofKind]) {
    for (const test of tests) {
      const found = candidates.filter(test);
      const near = found.filter(({ id }) => outer !== undefined && isInside(editor, id, outer));
      const meant = near.length > 0 ? near : found;
      if (meant.length > 1) refuseCommand(texts.several, { name, ids: meant.map(({ id }) => id) });
      if (meant[0] !== undefined) return meant[0].id;
    }
  }
  return undefined;
}

/** The innermost location around `place` that can contain one of this kind. */
function containerFor(
  { index }: RequestEditor,
  kind: FailureDomainKind,
  place: string | undefined,
): string | undefined {
  return domainChain(index, place).find(
    (each) => each.kind !== kind && nestingProblem(index, kind, each.id) === undefined,
  )?.id;
}

function addLocation(
  editor: RequestEditor,
  kind: FailureDomainKind,
  name: string,
  place: string | undefined,
): string {
  const parent = containerFor(editor, kind, place);
  editor.run({ type: 'add-failure-domain', kind, name, ...(parent !== undefined && { parent }) });
  return editor.index.topology.failureDomains.at(-1)!.id;
}

function nestIn(editor: RequestEditor, id: string, outer: string): void {
  if (isInside(editor, id, outer) || takeAlong(editor, id, outer)) return;
  const { domains } = editor.index;
  const { name, parent = '' } = domains.get(id)!;
  const [actual = '', wanted = ''] = [parent, outer].map((each) => domains.get(each)?.name);
  refuseCommand(texts.elsewhere, { name, actual, wanted });
}

/** Moves `place`, or a location around it, into `outer`, if it leaves no other location for that. */
function takeAlong(editor: RequestEditor, place: string | undefined, outer: string): boolean {
  const { index } = editor;
  const moved = domainChain(index, place).find(
    ({ id, kind, parent }) =>
      kind !== index.domains.get(outer)?.kind &&
      (parent === undefined || isInside(editor, outer, parent)) &&
      !isInside(editor, outer, id) &&
      subtreeNestingProblem(index, id, outer) === undefined,
  );
  if (moved) editor.run({ type: 'move-failure-domain', domain: moved.id, parent: outer });
  return moved !== undefined;
}
