import type { z } from 'zod/mini';
import { identified, idsIn } from '../../model/ids.ts';
import { localizedTexts, message } from '../../model/message.ts';
import { describeZodIssue } from '../../model/parsing/parse-topology.ts';
import { hasHolders } from '../../model/schema/endpoint-traits.ts';
import {
  forwardsLinkSchema,
  placementSchema,
  storesInLinkSchema,
  type ElementCollection,
  type Link,
  type Placement,
  type Topology,
} from '../../model/topology.ts';
import { EditRefusal, refuseCommand } from '../definition.ts';
import { toJsonValue } from './json-value.ts';

/** This file has the building blocks of edits. None of them changes its arguments. */

const texts = localizedTexts({
  notPlain: 'This value cannot be stored in a file. Use text, numbers, yes/no, lists or objects.',
  field: '{field}: {problem}',
});

/**
 * Validates a new or changed part of the document with its schema. Defaults are filled in, and
 * unknown keys are kept. Throws a refusal that names the first invalid field.
 */
export function parseOrRefuse<S extends z.ZodMiniType>(schema: S, input: unknown): z.output<S> {
  const plain = toJsonValue(input);
  if (plain === undefined) refuseCommand(texts.notPlain);
  const result = schema.safeParse(plain);
  if (result.success) return result.data;
  const [first] = result.error.issues;
  if (first === undefined) return refuseCommand(texts.notPlain);
  const { path, message: problem } = describeZodIssue(first, plain);
  throw new EditRefusal(message(texts.field, { field: path, problem }));
}

/** Applies a patch to an object. `undefined` removes a property. */
export function applyPatch(
  object: Readonly<Record<string, unknown>>,
  patch: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries({ ...object, ...patch }).filter(([, value]) => value !== undefined),
  );
}

export function appendElement<K extends ElementCollection>(
  topology: Topology,
  collection: K,
  ...elements: Topology[K][number][]
): Topology {
  return { ...topology, [collection]: [...topology[collection], ...elements] };
}

/** Replaces the element with the id by `change(element)`. */
export function replaceElement<K extends ElementCollection>(
  topology: Topology,
  collection: K,
  id: string,
  change: (element: Topology[K][number]) => Topology[K][number],
): Topology {
  const elements: readonly Topology[K][number][] = topology[collection];
  return {
    ...topology,
    [collection]: elements.map((element) => (element.id === id ? change(element) : element)),
  };
}

/** Returns a function that generates free ids, each of them only once. */
export function idSource(topology: Topology): (prefix: string) => string {
  const lists = identified.map((list) => idsIn(topology[list]));
  const next = new Map<string, number>();
  return (prefix) => {
    // Continues after the last number given for this prefix, because all lower ones are taken.
    for (let n = next.get(prefix) ?? 1; ; n += 1) {
      const id = `${prefix}-${n}`;
      if (lists.some((ids) => ids.has(id))) continue;
      next.set(prefix, n + 1);
      return id;
    }
  };
}

/** A link without its id. */
export type NewLink =
  | {
      readonly kind: 'forwards';
      readonly from: string;
      readonly to: string;
      readonly mode?: 'active' | 'standby';
    }
  | { readonly kind: 'stores-in'; readonly from: string; readonly to: string };

export function addLinks(topology: Topology, links: readonly NewLink[]): Topology {
  if (links.length === 0) return topology;
  const newId = idSource(topology);
  const made = links.map((link): Link => {
    const input = { id: newId('link'), ...link };
    return link.kind === 'forwards'
      ? parseOrRefuse(forwardsLinkSchema, input)
      : parseOrRefuse(storesInLinkSchema, input);
  });
  return appendElement(topology, 'links', ...made);
}

/** Adds members to a VIP or kube-vip endpoint. */
export function addMembers(
  topology: Topology,
  endpointId: string,
  members: readonly string[],
): Topology {
  return replaceElement(topology, 'endpoints', endpointId, (endpoint) =>
    hasHolders(endpoint) ? { ...endpoint, members: [...endpoint.members, ...members] } : endpoint,
  );
}

export function storedPlacement(topology: Topology, id: string): Placement | undefined {
  return Object.hasOwn(topology.layout, id) ? topology.layout[id] : undefined;
}

/**
 * Stores the positions of shapes in `layout`. `undefined` returns a shape to the automatic layout.
 */
export function setPlacements(
  topology: Topology,
  placements: Iterable<readonly [id: string, placement: Placement | undefined]>,
): Topology {
  const layout = new Map(Object.entries(topology.layout));
  for (const [id, placement] of placements) {
    if (placement === undefined) layout.delete(id);
    else layout.set(id, parseOrRefuse(placementSchema, placement));
  }
  return { ...topology, layout: Object.fromEntries(layout) };
}

/**
 * Removes the stored position of a shape, so that the automatic layout places it. A position is
 * valid only in its old container.
 */
export function withoutStoredPlacement(topology: Topology, id: string): Topology {
  return Object.hasOwn(topology.layout, id) ? setPlacements(topology, [[id, undefined]]) : topology;
}
