import { join } from 'node:path';
import { runnerImport } from 'vite';
import type * as DesignComment from '../../src/picture/mermaid/design-comment.ts';
import type * as Registry from '../../src/picture/mermaid/registry.ts';
import type * as ShortView from '../../src/picture/mermaid/short-view.ts';

async function importWithVite<Module>(file: string): Promise<Module> {
  const path = join(import.meta.dirname, '../../src/picture/mermaid', file);
  return (await runnerImport<Module>(path)).module;
}

/** The views ask for the verdict, whose rules only Vite can load. Playwright alone cannot import them. */
export const loadViews = () => importWithVite<typeof Registry>('registry.ts');
export const loadDesignComment = () => importWithVite<typeof DesignComment>('design-comment.ts');
export const loadPanelViews = () => importWithVite<typeof ShortView>('short-view.ts');
