/**
 * Caches the result of `compute` by the identity of its argument, such as a design's list of hosts.
 * An edit replaces only the objects that it changes, so most results stay cached.
 * @__NO_SIDE_EFFECTS__
 */
export function memoizeWeak<Part extends object, Result>(
  compute: (part: Part) => Result,
): (part: Part) => Result {
  const known = new WeakMap<Part, { readonly result: Result }>();
  return (part) => {
    let found = known.get(part);
    if (found === undefined) {
      found = { result: compute(part) };
      known.set(part, found);
    }
    return found.result;
  };
}

/** Maximum number of cached texts. A large design has several for each host. */
const mostRemembered = 10_000;

/**
 * Caches the result of `read` for texts that are read again and again, such as addresses by every
 * rule. A full cache is cleared.
 * @__NO_SIDE_EFFECTS__
 */
export function memoizeByText<T>(read: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    const before = known.get(text);
    if (before !== undefined || known.has(text)) return before as T;
    const answer = read(text);
    if (known.size >= mostRemembered) known.clear();
    known.set(text, answer);
    return answer;
  };
}
