import { unwrapSchema } from '../model/schema/unwrap-schema.ts';
import type { z } from '../model/schema/z.ts';
import { topologySchema, type Topology } from '../model/topology.ts';
import { isRecord } from '../model/utils/is-record.ts';
import { sameValue } from '../model/utils/same-value.ts';
import { writeDocument } from './write-document.ts';

/**
 * The data of a new design file: the canonical document without the empty keys that are also empty
 * by default. Other defaults stay, because a later change of a default must not change a cluster.
 */
export function designFileData(topology: Topology): unknown {
  return withoutEmptyKeys(JSON.parse(writeDocument(topology)), topologySchema);
}

/** The text of a new design file in JSON. */
export function designJsonText(topology: Topology): string {
  return `${JSON.stringify(designFileData(topology), null, 2)}\n`;
}

function withoutEmptyKeys(value: unknown, schema: z.core.$ZodType | undefined): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const known = unwrapSchema(schema, value);
  if (known?.type === 'array' && Array.isArray(value))
    return value.map((item) => withoutEmptyKeys(item, known.element));
  if (known?.type !== 'object' || !isRecord(value)) return value;
  const entries = Object.entries(value).flatMap(([key, item]) => {
    const field = Object.hasOwn(known.shape, key) ? known.shape[key] : undefined;
    const short = withoutEmptyKeys(item, field);
    return isEmptyDefault(short, field) ? [] : [[key, short]];
  });
  return Object.fromEntries(entries);
}

function isEmptyDefault(value: unknown, schema: z.core.$ZodType | undefined): boolean {
  const definition = (schema as z.core.$ZodTypes | undefined)?._zod.def;
  return (
    (definition?.type === 'default' || definition?.type === 'prefault') &&
    ['', [], {}].some((empty) => sameValue(value, empty)) &&
    sameValue(value, definition.defaultValue)
  );
}
