import type { ComponentType, FunctionComponent } from 'react';
import { lazyPart } from '../ui/lazy-part.tsx';
import { loadAllTexts } from './languages.ts';

/** A {@link lazyPart} that also loads the remaining texts, because the first view has only some. */
export function lazyFeature<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): FunctionComponent<Props> {
  // The first look has only the styles of the first load.
  if (import.meta.env.SSR) return () => null;
  return lazyPart(async () => (await Promise.all([load(), loadAllTexts()]))[0]);
}
