/**
 * Returns a cache that calls `make` once for each distinct `kind`, compared as JSON. `kind` must
 * include everything that the value depends on. This saves time in large clusters, where most hosts
 * are workers with the same files.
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
