import type { z } from './z.ts';

/** A zod definition. Undefined for values under keys that the schema lacks. */
type Definition = z.core.$ZodTypes['_zod']['def'] | undefined;

function zodDefinition(schema: z.core.$ZodType | undefined): Definition {
  return (schema as z.core.$ZodTypes | undefined)?._zod.def;
}

/**
 * The zod definition that applies to `value`. Unwraps defaults and optionals, and selects the option
 * of a union by the value's `kind`.
 */
export function unwrapSchema(schema: z.core.$ZodType | undefined, value: object): Definition {
  let known = zodDefinition(schema);
  while (known?.type === 'optional' || known?.type === 'default' || known?.type === 'prefault') {
    known = zodDefinition(known.innerType);
  }
  if (known?.type !== 'union') return known;
  const { kind } = value as { readonly kind?: unknown };
  return known.options.map(zodDefinition).find((option) => {
    const literal = option?.type === 'object' ? zodDefinition(option.shape['kind']) : undefined;
    return literal?.type === 'literal' && literal.values.some((each) => each === kind);
  });
}
