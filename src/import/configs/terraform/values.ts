/** A Terraform value. Undefined if it cannot be computed from the files. */
export type Value =
  | string
  | number
  | boolean
  | null
  | undefined
  | readonly Value[]
  | Mapping
  | Lazy;

export type Mapping = ReadonlyMap<string, Value>;

/** An object whose attributes are computed when they are used, because blocks refer to each other. */
export class Lazy {
  readonly get: (name: string) => Value;

  constructor(get: (name: string) => Value) {
    this.get = get;
  }
}

/**
 * The maximum length of a list or string. Longer ones count as unknown, so that no file can fill
 * the memory.
 */
export const mostItems = 5_000;

export const isList = (value: Value): value is readonly Value[] => Array.isArray(value);
export const isMapping = (value: Value): value is Mapping => value instanceof Map;

export function hclText(value: Value): string | undefined {
  return value === undefined || typeof value === 'object' ? undefined : String(value);
}

export function hclNumber(value: Value): number | undefined {
  const text = hclText(value);
  return text === undefined || text === '' || Number.isNaN(Number(text)) ? undefined : Number(text);
}

export function hclBoolean(value: Value): boolean | undefined {
  const text = hclText(value);
  return text === 'true' ? true : text === 'false' ? false : undefined;
}

/** The keys and values of a collection. Terraform sorts a mapping by its keys. */
export function hclEntries(value: Value): (readonly [string | number, Value])[] | undefined {
  if (isList(value)) return [...value.entries()];
  return isMapping(value) ? [...value].toSorted(([a], [b]) => (a < b ? -1 : 1)) : undefined;
}

export function hclLookup(value: Value, key: Value): Value {
  const name = hclText(key);
  if (name === undefined) return undefined;
  if (isList(value)) return value[hclNumber(name) ?? -1];
  return isMapping(value) || value instanceof Lazy ? value.get(name) : undefined;
}

/** A text of which only the start is known. */
export class Unfinished extends Lazy {
  readonly start: string;

  constructor(start: string) {
    super(() => undefined);
    this.start = start;
  }
}
