import type { ComponentType } from 'react';
import { lazyPart, type PreloadablePart } from '../ui/lazy-part.tsx';
import { loadAllTexts } from './languages.ts';

/** A {@link lazyPart} that also loads the remaining texts, because the first view has only some. */
export function lazyFeature<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): PreloadablePart<Props> {
  // The first look has only the styles of the first load.
  if (import.meta.env.SSR) return Object.assign(() => null, { preload: load });
  return lazyPart(async () => (await Promise.all([load(), loadAllTexts()]))[0]);
}
