import { useCallback } from 'react';
import { usePositionFreeIndex } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { texts } from './texts.ts';

/** Returns a function that names the target of a problem: an element or a setting. */
export function useElementName(): (id: string) => string {
  const t = useTexts(texts);
  const { elements } = usePositionFreeIndex();
  return useCallback(
    (id) => {
      const element = elements.get(id);
      if (element !== undefined) {
        return 'name' in element && element.name !== '' ? String(element.name) : id;
      }
      return id === 'cluster' || id === 'network' ? t(`settings.${id}`) : id;
    },
    [elements, t],
  );
}
