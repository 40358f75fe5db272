/**
 * Computes something once for each part of a design, such as its list of hosts. An edit replaces only
 * the parts that it changes, so most results stay valid from one design to the next.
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
