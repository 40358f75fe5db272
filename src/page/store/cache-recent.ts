/** The cache size: enough for the open design, the one it is compared with, and a preview. */
const most = 8;

/**
 * Caches the results for the last few objects. A WeakMap would hold too many: the undo history
 * keeps every state of a design alive, and a result can be larger than the state itself.
 */
export function cacheRecent<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => {
    const value = known.has(key) ? (known.get(key) as V) : compute(key);
    // A Map iterates in insertion order, so this moves the key to the end.
    known.delete(key);
    known.set(key, value);
    for (const oldest of known.keys()) {
      if (known.size <= most) break;
      known.delete(oldest);
    }
    return value;
  };
}
