import { useCallback } from 'react';
import { usePositionFreeIndex } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { texts } from './texts.ts';
import { cardNameOf } from '../../../design/graph/name-of.ts';

/** Returns a function that names the target of a problem: an element or a setting. */
export function useElementName(): (id: string) => string {
  const t = useTexts(texts);
  const index = usePositionFreeIndex();
  return useCallback(
    (id) => {
      if (index.elements.has(id)) return cardNameOf(index, id);
      return id === 'cluster' || id === 'network' ? t(`settings.${id}`) : id;
    },
    [index, t],
  );
}
