/**
 * Returns a function that makes a value only for the first host of its kind. Nearly all hosts of a
 * large cluster are workers with the same files. `kind` must have all that the value depends on.
 */
export function createKeyedCache<Value>(): (kind: unknown, make: () => Value) => Value {
  const made = new Map<string, Value>();
  return (kind, make) => {
    const key = JSON.stringify(kind);
    const value = made.get(key) ?? make();
    made.set(key, value);
    return value;
  };
}
