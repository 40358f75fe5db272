import type { ComponentType, FunctionComponent } from 'react';
import { lazyPart } from '../ui/lazy-part.tsx';
import { loadAllTexts } from './languages.ts';

/** A {@link lazyPart} that also loads the remaining texts, because the first view has only some. */
export function lazyFeature<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): FunctionComponent<Props> {
  return lazyPart(async () => (await Promise.all([load(), loadAllTexts()]))[0]);
}
