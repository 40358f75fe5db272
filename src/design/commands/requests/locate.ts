import { domainChain } from '../../graph/topology-index.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import { isSameLocation } from '../../model/wording/location-name.ts';
import { localizedTexts } from '../../model/message.ts';
import { failureDomainKinds } from '../../model/schema/places.ts';
import type { FailureDomain, FailureDomainKind } from '../../model/topology.ts';
import { refuseCommand } from '../definition.ts';
import { nestingProblem, subtreeNestingProblem } from '../moving/nesting.ts';
import type { RequestEditor } from './request.ts';
import { locationsIn } from '../../model/storage.ts';

const texts = localizedTexts({
  elsewhere:
    '{name} is already in {actual}, so it cannot also be in {wanted}. If these are two different locations, give each a unique name. Otherwise, put their hosts in the same location.',
  several: 'Several elements are named “{name}”. Use an ID: {ids}.',
});

/** Where a host is, by name: `{ zone: 'dc1', hypervisor: 'esx1' }`. */
export type NamedLocation = { readonly [Kind in FailureDomainKind]?: string | undefined };

/** The kinds of location with `hypervisor` last, because it contains no other location. */
const outermostFirst = failureDomainKinds.toSorted(
  (a, b) => Number(a === 'hypervisor') - Number(b === 'hypervisor'),
);

/**
 * Finds or creates the locations in `named`, nests them, and returns the id of the one for the
 * host. Levels that are not named are kept: a host that gets a hypervisor stays in its zone, and if
 * it gets a region, its zone moves there.
 * @param now the current location of the host
 * @param before the design before the edit, to detect new locations
 */
export function ensureHostLocation(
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
    // A location that this edit created for another host must also fit into this host's container.
    // Otherwise two hosts in different zones that both get a new rack “r1” would end up in one
    // zone.
    const isShared = kind !== 'zone' && !before.domains.has(id) && !isInside(editor, place, id);
    const around = isShared ? allowedParentFor(editor, kind, place) : outer;
    if (around !== undefined) nestLocationOrRefuse(editor, id, around);
    if (!isInside(editor, place, id) && !tryNestLocation(editor, place, id)) place = id;
    outer = id;
  }
  return place;
}

function isInside({ index }: RequestEditor, inner: string | undefined, outer: string): boolean {
  return domainChain(index, inner).some(({ id }) => id === outer);
}

/**
 * Finds a location by kind and name, preferably inside `outer`. If `kind` is `zone` and no zone
 * matches, all kinds are searched.
 */
function findLocation(
  editor: RequestEditor,
  kind: FailureDomainKind,
  name: string,
  outer: string | undefined,
): string | undefined {
  const all = locationsIn(editor.index.topology);
  const tests: readonly ((each: FailureDomain) => boolean)[] = [
    (each) => each.name === name,
    (each) => isSameLocation(each.name, name),
    // Match by id only if the location's name is ambiguous, because an id such as `zone-1` could be
    // meant as a name.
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
function allowedParentFor(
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
  const parent = allowedParentFor(editor, kind, place);
  editor.run({ type: 'add-failure-domain', kind, name, ...(parent !== undefined && { parent }) });
  return editor.index.topology.failureDomains.at(-1)!.id;
}

function nestLocationOrRefuse(editor: RequestEditor, id: string, outer: string): void {
  if (isInside(editor, id, outer) || tryNestLocation(editor, id, outer)) return;
  const { domains } = editor.index;
  const { name, parent = '' } = domains.get(id)!;
  const [actual = '', wanted = ''] = [parent, outer].map((each) => domains.get(each)?.name);
  refuseCommand(texts.elsewhere, { name, actual, wanted });
}

/**
 * Moves `place` or one of its ancestors into `outer`, but only if it then stays inside its current
 * parent. Returns whether anything moved.
 */
function tryNestLocation(editor: RequestEditor, place: string | undefined, outer: string): boolean {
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
