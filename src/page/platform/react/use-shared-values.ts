import { createContext, use, useEffect, useMemo, useState } from 'react';
import type { SharedValues } from '../../../bundle/shared-values.ts';
import type { DesignStorage } from '../storage/design-storage.ts';
import type { SharedValueCheck } from '../storage/other-designs.ts';
import { useDocument, useLanguage, useSession, useTopologyIndex } from './workspace.tsx';

/** The designs in this browser. Null where there is no storage. */
export const StoredDesigns = createContext<Pick<DesignStorage, 'list' | 'onChange'> | null>(null);

/**
 * What the open design shares with another cluster in this browser. Null if it shares nothing, and
 * undefined until the other designs have been read.
 */
export function useSharedValues(): SharedValues | null | undefined {
  const storage = use(StoredDesigns);
  const index = useTopologyIndex();
  const language = useLanguage();
  const designId = useDocument((state) => state.designId);
  // The list of designs can delete or restore the other design.
  const isListOpen = useSession(({ dialog }) => dialog?.id === 'library');
  const [loaded, setLoaded] = useState<{ designId: string; check: SharedValueCheck }>();
  useEffect(() => {
    if (storage === null || isListOpen) return undefined;
    let isCurrent = true;
    const load = async (): Promise<void> => {
      const { loadSharedValueCheck } = await import('../storage/other-designs.ts');
      const check = await loadSharedValueCheck(storage, designId, language);
      if (isCurrent) setLoaded({ designId, check });
    };
    void load();
    const unsubscribe = storage.onChange(() => void load());
    return () => {
      isCurrent = false;
      unsubscribe();
    };
  }, [storage, designId, language, isListOpen]);
  return useMemo(() => {
    if (storage === null) return null;
    return loaded?.designId === designId ? (loaded.check(index) ?? null) : undefined;
  }, [storage, loaded, designId, index]);
}
