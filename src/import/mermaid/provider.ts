import type { Flowchart } from '../flowchart.ts';
import { providerOf } from './roles.ts';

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
