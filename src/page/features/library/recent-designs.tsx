import { useEffect, useState, type ReactNode } from 'react';
import { hasContent } from '../../../design/model/has-content.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { DesignStorage } from '../../platform/storage/design-storage.ts';
import { readListedDesigns, type ListedDesign } from '../../platform/storage/listed-design.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDocument, useLanguage, useSession } from '../../platform/react/workspace.tsx';
import { DesignVerdict } from './design-verdict.tsx';
import styles from './library.module.css';
import { texts } from './texts.ts';

const mostRecent = 6;

/** The newest designs, for the start page. Renders no element until they are read. */
export function RecentDesigns({
  storage,
  onOpen,
}: {
  storage: DesignStorage;
  onOpen: (id: string, topology: Topology) => void;
}): ReactNode {
  const t = useTexts(texts);
  const language = useLanguage();
  const designId = useDocument((state) => state.designId);
  const isListOpen = useSession(({ dialog }) => dialog?.id === 'library');
  const [designs, setDesigns] = useState<readonly ListedDesign[] | null>(null);
  // Reads again after the list of all designs closes, because it renames and deletes them.
  useEffect(() => {
    let earlier: readonly ListedDesign[] = [];
    const reload = async (): Promise<void> => {
      // The page has already reported a storage that fails.
      const stored = await storage.listNewest(2 * mostRecent).catch(() => []);
      earlier = await readListedDesigns(stored, language, earlier);
      setDesigns(earlier);
    };
    if (!isListOpen) void reload();
    return storage.onChange(() => void reload());
  }, [storage, language, isListOpen]);
  if (designs === null) return null;
  const rows = designs.flatMap(({ id, topology, title, subtitle }) =>
    id === designId || topology === null || !hasContent(topology) ? (
      []
    ) : (
      <li key={id}>
        <button type="button" onClick={() => onOpen(id, topology)}>
          <b className={styles['name']}>{title}</b>
          <span className={styles['subtitle']}>{subtitle}</span>
          <DesignVerdict topology={topology} />
        </button>
      </li>
    ),
  );
  return (
    <div className={styles['recent']} hidden={rows.length === 0}>
      <h2>{t('recent')}</h2>
      <ul aria-label={t('recent')}>{rows.slice(0, mostRecent)}</ul>
    </div>
  );
}
