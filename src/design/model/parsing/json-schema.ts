import { translateLabel, properties } from '../properties/registry.ts';
import type { PropertyTable } from '../properties/property.ts';
import { z } from '../schema/z.ts';
import { topologySchema } from '../topology.ts';

/** Path of the published schema, relative to the site root. */
export const jsonSchemaPath = 'schema/topology-v3.schema.json';

/**
 * The JSON Schema of a topology file as a user writes it: fields with a default are optional. JSON
 * Schema cannot express references between elements, so `findIntegrityIssues` checks them. Editors
 * know draft 7 best.
 */
export function topologyJsonSchema(): Record<string, unknown> {
  const schema = z.toJSONSchema(topologySchema, {
    io: 'input',
    target: 'draft-7',
    override: addFieldDocs,
  });
  return { title: 'Quorate topology, version 3', ...schema };
}

const tables: readonly PropertyTable[] = Object.values(properties);

/**
 * Adds the inspector's labels and help texts as `title` and `description`, which code editors show
 * in autocompletion.
 */
function addFieldDocs({
  zodSchema,
  jsonSchema,
}: {
  zodSchema: z.core.$ZodTypes;
  jsonSchema: z.core.JSONSchema.BaseSchema;
}): void {
  const { def } = zodSchema._zod;
  const rows = tables.find(({ shape }) => def.type === 'object' && def.shape === shape)?.rows ?? {};
  for (const [name, { label, help, unit }] of Object.entries(rows)) {
    const field = jsonSchema.properties?.[name];
    if (typeof field !== 'object') continue;
    const title =
      translateLabel(label, 'en') + (unit === undefined ? '' : ` (${translateLabel(unit, 'en')})`);
    jsonSchema.properties = {
      ...jsonSchema.properties,
      [name]: { title, ...(help && { description: help.en }), ...field },
    };
  }
}

/** The schema as the text of the published file. */
export function topologyJsonSchemaText(): string {
  return `${JSON.stringify(topologyJsonSchema(), null, 2)}\n`;
}
