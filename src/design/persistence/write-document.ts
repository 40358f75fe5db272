import { unwrapSchema } from '../model/schema/unwrap-schema.ts';
import type { z } from '../model/schema/z.ts';
import { topologySchema, type Topology } from '../model/topology.ts';

/**
 * Returns the canonical text of a document: JSON, indented by two spaces, with a final newline.
 * Keys are in schema order, followed by unknown keys in sorted order, so equal documents give equal
 * bytes. Reading the text gives an equal document.
 */
export function writeDocument(topology: Topology): string {
  return `${JSON.stringify(withCanonicalOrder(topology, topologySchema), null, 2)}\n`;
}

function withCanonicalOrder(value: unknown, schema: z.core.$ZodType | undefined): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const known = unwrapSchema(schema, value);
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    const element = known?.type === 'array' ? known.element : undefined;
    return items.map((item) => withCanonicalOrder(item, element));
  }
  const object = value as Readonly<Record<string, unknown>>;
  const shape: z.core.$ZodShape = known?.type === 'object' ? known.shape : {};
  const each = known?.type === 'record' ? known.valueType : undefined;
  const entries: [string, unknown][] = [];
  for (const key in shape) {
    if (Object.hasOwn(object, key))
      entries.push([key, withCanonicalOrder(object[key], shape[key])]);
  }
  const keys = Object.keys(object);
  if (keys.length > entries.length) {
    // Append the unknown keys, sorted by code unit so that the order is the same in every locale.
    for (const key of keys.toSorted((a, b) => (a < b ? -1 : 1))) {
      if (!Object.hasOwn(shape, key)) entries.push([key, withCanonicalOrder(object[key], each)]);
    }
  }
  return Object.fromEntries(entries);
}
