import { isRecord } from '../../design/model/values.ts';

/**
 * Returns a document with another value at a path of its file, such as `hosts.0.addresses.0`.
 * Undefined if the file has no value there.
 */
export function withValueAt(value: unknown, [key, ...rest]: string[], given: unknown): unknown {
  if (key === undefined) return typeof given === 'string' ? parseLike(value, given) : given;
  const isPresent = Array.isArray(value)
    ? /^\d+$/.test(key) && Number(key) < value.length
    : isRecord(value) && Object.hasOwn(value, key);
  if (!isPresent) return undefined;
  const inner = withValueAt((value as Record<string, unknown>)[key], rest, given);
  if (inner === undefined) return undefined;
  return Array.isArray(value)
    ? value.with(Number(key), inner)
    : { ...(value as object), [key]: inner };
}

/** Reads JSON, or else text. A text stays a text, so that version `1.30` is not the number 1.3. */
function parseLike(before: unknown, text: string): unknown {
  try {
    const value = JSON.parse(text) as unknown;
    return typeof before === 'string' && typeof value !== 'string' ? text : value;
  } catch {
    return text;
  }
}
