import type { Cluster } from '../../../design/model/topology.ts';

type Gates = NonNullable<Cluster['featureGates']>;

/** Feature gates in the format of the flag `--feature-gates`: `Name=true`. */
export function printGates(gates: Gates | undefined): string[] {
  return Object.entries(gates ?? {}).map(([name, on]) => `${name}=${on}`);
}

/**
 * Parses feature gates. Returns undefined if a text is invalid. A name without a value turns the
 * gate on. The last entry of a name wins.
 */
export function parseGates(texts: readonly string[]): Gates | undefined {
  const gates: Gates = {};
  for (const text of texts) {
    const match = /^([A-Za-z][A-Za-z0-9]*)(?:=(true|false))?$/.exec(text.trim());
    if (match === null) return undefined;
    gates[match[1] ?? ''] = match[2] !== 'false';
  }
  return gates;
}
