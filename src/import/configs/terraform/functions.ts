import ipaddr from 'ipaddr.js';
import {
  hclEntries,
  isList,
  isMapping,
  hclLookup,
  mostItems,
  hclNumber,
  hclText,
  type Value,
} from './values.ts';

type Call = (...values: Value[]) => Value;

const firstArgument: Call = (value) => value;
const withTextArgs =
  (call: (...texts: string[]) => Value): Call =>
  (...values) => {
    const texts = values.map(hclText);
    return texts.every((text) => text !== undefined) ? call(...texts) : undefined;
  };
const withNumberArgs =
  (call: (...numbers: number[]) => Value): Call =>
  (...values) => {
    const numbers = values.map(hclNumber);
    return numbers.every((number) => number !== undefined) ? call(...numbers) : undefined;
  };
const flattenDeep = (value: Value, depth = 5): Value[] =>
  isList(value) && depth > 0
    ? value.flatMap((each) => flattenDeep(each, depth - 1)).slice(0, mostItems + 1)
    : [value];

/**
 * The supported Terraform functions: those commonly used for the counts, names and addresses of
 * hosts.
 */
const functions: Readonly<Record<string, Call>> = {
  length: (value) => (typeof value === 'string' ? value.length : hclEntries(value)?.length),
  element: (list, at) =>
    isList(list) ? list[(hclNumber(at) ?? Number.NaN) % list.length] : undefined,
  lookup: (mapping, key, usual) =>
    isMapping(mapping) && typeof key === 'string' && !mapping.has(key)
      ? usual
      : hclLookup(mapping, key),
  keys: (mapping) => hclEntries(mapping)?.map(([key]) => key),
  values: (mapping) => hclEntries(mapping)?.map(([, value]) => value),
  concat: (...lists) => (lists.every(isList) ? lists.flat() : undefined),
  flatten: (list) => (isList(list) ? flattenDeep(list) : undefined),
  slice: (list, from, to) =>
    isList(list) ? withNumberArgs((a, b) => list.slice(a, b))(from, to) : undefined,
  contains: (list, value) =>
    isList(list) && value !== undefined ? list.includes(value) : undefined,
  // Ignores unknown arguments, because merged tags are often partly unknown.
  merge: (...all) =>
    all.some(isMapping) ? new Map(all.filter(isMapping).flatMap((each) => [...each])) : undefined,
  map: (...pairs) =>
    new Map(
      pairs.flatMap((key, at) =>
        at % 2 === 0 ? [[hclText(key) ?? '', pairs[at + 1]] as const] : [],
      ),
    ),
  list: (...items) => items,
  toset: (list) => (isList(list) ? [...new Set(list)] : undefined),
  tolist: firstArgument,
  tomap: firstArgument,
  try: firstArgument,
  tostring: hclText,
  tonumber: hclNumber,
  coalesce: (...values) => values.find((value) => value !== null && value !== ''),
  lower: withTextArgs((text = '') => text.toLowerCase()),
  upper: withTextArgs((text = '') => text.toUpperCase()),
  split: withTextArgs((separator = '', text = '') => text.split(separator)),
  replace: withTextArgs((text = '', part = '/', by = '') =>
    part.startsWith('/') || text.length * by.length > mostItems
      ? undefined
      : text.split(part).join(by),
  ),
  join: (separator, list) =>
    isList(list)
      ? withTextArgs((by = '', ...texts) => texts.join(by))(separator, ...list)
      : undefined,
  format: withTextArgs((form = '', ...values) =>
    form.replace(/%(0\d)?[dsv]/g, (_, width = '0') =>
      (values.shift() ?? '').padStart(Number(width), '0'),
    ),
  ),
  min: withNumberArgs(Math.min),
  max: withNumberArgs(Math.max),
  range: withNumberArgs((first = 0, second, step) => {
    const [from, to] = second === undefined ? [0, first] : [first, second];
    if (step !== undefined || to - from > mostItems) return undefined;
    return Array.from({ length: to - from }, (_, at) => from + at);
  }),
  cidrhost: withTextArgs(
    (network = '', host = '') => offsetNetwork(network, () => Number(host))?.split('/')[0],
  ),
  cidrsubnet: withTextArgs((network = '', bits = '', at = '') =>
    offsetNetwork(
      network,
      (length) => Number(at) * 2 ** (32 - length - Number(bits)),
      Number(bits),
    ),
  ),
};

/**
 * Returns the IPv4 CIDR that starts `offset(prefixLength)` addresses into `network`, with a prefix
 * that is `bits` longer.
 */
function offsetNetwork(
  network: string,
  offset: (length: number) => number,
  bits = 0,
): string | undefined {
  if (!ipaddr.IPv4.isValidCIDR(network)) return undefined;
  const [, length] = ipaddr.IPv4.parseCIDR(network);
  const by = offset(length);
  if (!Number.isInteger(by) || by < 0 || by >= 2 ** (32 - length)) return undefined;
  const start = ipaddr.IPv4.networkAddressFromCIDR(network).octets.reduce(
    (sum, each) => sum * 256 + each,
  );
  return `${[24, 16, 8, 0].map((shift) => ((start + by) >>> shift) & 255).join('.')}/${length + bits}`;
}

/** Returns the result of a function. Undefined for one that Quorate does not compute. */
export function callFunction(name: string, values: readonly Value[]): Value {
  return Object.hasOwn(functions, name) ? functions[name]?.(...values) : undefined;
}
