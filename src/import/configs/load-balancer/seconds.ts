const units: Readonly<Record<string, number>> = {
  us: 1e-6,
  ms: 1e-3,
  s: 1,
  m: 60,
  h: 3_600,
  d: 86_400,
  w: 604_800,
};

/**
 * Converts a duration in a config file to seconds, also with several parts (`1h30m`). Undefined if
 * it is invalid.
 * @param unit unit of a number without one: milliseconds for HAProxy, seconds for NGINX
 */
export function parseSeconds(text: string | undefined, unit: 'ms' | 's'): number | undefined {
  // Only the last part may lack its unit. Otherwise the regex would backtrack exponentially on a
  // long number.
  if (!/^(?:\d+(?:us|ms|[smhdw]))*\d+(?:us|ms|[smhdw])?$/.test(text ?? '')) return undefined;
  const sum = [...(text ?? '').matchAll(/(\d+)([a-z]*)/g)].reduce(
    (before, [, count, of]) => before + Number(count) * (units[of === '' ? unit : (of ?? '')] ?? 0),
    0,
  );
  return Math.round(sum * 1e6) / 1e6;
}
