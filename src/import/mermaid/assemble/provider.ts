import type { Flowchart } from '../../flowchart.ts';
import { providerOf } from '../shapes/roles.ts';

/** Returns the cloud provider that any text of the diagram names. */
export function providerOfDrawing({
  vertices,
  subgraphs,
}: Flowchart): ReturnType<typeof providerOf> {
  for (const text of [
    ...subgraphs.map(({ title }) => title),
    ...vertices.map(({ label }) => label),
  ]) {
    const provider = providerOf(text);
    if (provider !== undefined) return provider;
  }
  return undefined;
}

/**
 * Returns the cloud provider that all endpoints except DNS names share. Undefined if one has none,
 * such as a VIP.
 */
export function commonProviderOf(
  endpoints: readonly Readonly<Record<string, unknown>>[],
): string | undefined {
  const [provider, another] = new Set(
    endpoints
      .filter(({ kind }) => kind !== 'dns')
      .map(({ provider = 'other' }) => String(provider)),
  );
  return another === undefined && provider !== 'other' ? provider : undefined;
}
