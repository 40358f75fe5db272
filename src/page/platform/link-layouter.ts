import ELK, { type ElkNode } from 'elkjs/lib/elk-api.js';
import type { LinkGraph, LinkGraphNode } from '../../design/layout/link-graph.ts';

/**
 * Arranges the nodes of a graph with ELK, in a worker. Returns undefined if it is cancelled.
 * Rejects if the worker cannot be started or fails.
 */
export async function layOutByLinks(
  graph: LinkGraph,
  signal: AbortSignal,
): Promise<readonly LinkGraphNode[] | undefined> {
  const worker = new Worker(new URL('./link-worker.ts', import.meta.url), { type: 'module' });
  try {
    const stopped = new Promise<undefined>((resolve, reject) => {
      signal.addEventListener('abort', () => resolve(undefined), { once: true });
      worker.addEventListener('error', ({ message }) => reject(new Error(message)), { once: true });
    });
    const elk = new ELK({ workerFactory: () => worker, algorithms: ['layered'] });
    const found = await Promise.race([elk.layout(graph as unknown as ElkNode), stopped]);
    return found?.children as readonly LinkGraphNode[] | undefined;
  } finally {
    worker.terminate();
  }
}
