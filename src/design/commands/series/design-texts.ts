/** Visits every text that a user or an import has put into a design. */
import { privateValueKey } from '../../model/provenance/private-values.ts';
import { id, programOption, shapeId } from '../../model/schema/primitives.ts';
import { unwrapSchema } from '../../model/schema/unwrap-schema.ts';
import type { z } from '../../model/schema/z.ts';
import { topologySchema, type Topology } from '../../model/topology.ts';

export type TextPath = readonly (string | number)[];

/** IDs and flag names. Other programs and other parts of the design refer to them. */
const identifiers: ReadonlySet<unknown> = new Set(
  [id, shapeId, programOption.shape.name].map((schema) => schema._zod.def),
);

/** Keys that the schema allows any text for, but that hold IDs, Quorate's own terms or a secret. */
const reservedKeys: ReadonlySet<string> = new Set([
  'kind',
  'rule',
  'covers',
  'fact',
  'datastore',
  'targets',
  'presentation',
  privateValueKey,
]);

/**
 * Returns the design with each free text replaced by the result of `change`. It walks the whole
 * document and skips only what is listed above and fixed choices, so a new field is covered without
 * an edit here. So are imported kubeadm fields and unknown keys.
 */
export function mapDesignTexts(
  topology: Topology,
  change: (text: string, path: TextPath) => string,
): Topology {
  const visit = (value: unknown, schema: z.core.$ZodType | undefined, path: TextPath): unknown => {
    const known = unwrapSchema(schema, Object(value));
    if (typeof value === 'string') {
      const isFixed = known?.type === 'enum' || known?.type === 'literal' || identifiers.has(known);
      return isFixed ? value : change(value, path);
    }
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) {
      const element = known?.type === 'array' ? known.element : undefined;
      return value.map((item, at) => visit(item, element, [...path, at]));
    }
    const shape = known?.type === 'object' ? known.shape : {};
    return Object.fromEntries(
      Object.entries(value).map(([key, child]) => {
        const field = Object.hasOwn(shape, key) ? shape[key] : undefined;
        return [key, field && reservedKeys.has(key) ? child : visit(child, field, [...path, key])];
      }),
    );
  };
  return visit(topology, topologySchema, []) as Topology;
}
