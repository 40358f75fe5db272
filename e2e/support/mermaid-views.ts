import { join } from 'node:path';
import { runnerImport } from 'vite';
import type * as DesignComment from '../../src/picture/mermaid/design-comment.ts';
import type * as Registry from '../../src/picture/mermaid/registry.ts';
import type * as ShortView from '../../src/picture/mermaid/short-view.ts';

/** Returns a function that imports a file. It takes seconds, so each worker does it only once. */
function importerOf<Module>(file: string): () => Promise<Module> {
  const path = join(import.meta.dirname, '../../src/picture/mermaid', file);
  let loading: Promise<Module> | undefined;
  return () => (loading ??= runnerImport<Module>(path).then(({ module }) => module));
}

/** The views ask for the verdict, whose rules only Vite can load. Playwright alone cannot import them. */
export const loadViews = importerOf<typeof Registry>('registry.ts');
export const loadDesignComment = importerOf<typeof DesignComment>('design-comment.ts');
export const loadPanelViews = importerOf<typeof ShortView>('short-view.ts');
