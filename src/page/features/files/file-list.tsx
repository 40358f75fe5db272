import { FileText, Terminal } from 'lucide-react';
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { DesignBundle } from '../../../bundle/design-bundle.ts';
import { fileKind } from '../../../bundle/zip/file-kinds.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SearchField } from '../../ui/search-field.tsx';
import { Tree, type TreeItem } from '../../ui/tree.tsx';
import { VisuallyHidden } from '../../ui/visually-hidden.tsx';
import { baseName, fileGroups, hostFolderIn } from './file-groups.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './files.module.css';
import { texts } from './texts.ts';
import { useDownloadChoice } from '../../platform/react/use-download-choice.ts';

interface FileListProps {
  readonly bundle: DesignBundle;
  readonly hidden: boolean;
  /** The text in the search field. `query` is its deferred, trimmed copy. */
  readonly typed: string;
  readonly query: string;
  readonly onType: (text: string) => void;
  readonly selected: string | null;
  /** Whether the arrow keys open files. */
  readonly followsFocus: boolean;
  readonly onSelect: (path: string) => void;
}

/** The most folders that a search expands. More would make the list too long. */
const mostOpened = 30;

/**
 * The searchable file tree: the files to start with, then the files of each host, then the rest.
 */
export function FileList(props: FileListProps): ReactNode {
  const { bundle, hidden, typed, query, onType, selected, followsFocus, onSelect } = props;
  const downloadChoice = useDownloadChoice();
  const t = useTexts(texts);
  const groups = useMemo(() => fileGroups(bundle, query), [bundle, query]);
  const absent = new Set(bundle.absent.map(({ path }) => path));
  const withPlaceholders = new Set(bundle.placeholders.map(({ element }) => element));
  const fileTreeItem = (path: string, hint?: string, label = baseName(path)): TreeItem => ({
    id: path,
    label,
    title: path,
    isMuted: absent.has(path),
    badge: absent.has(path) ? t('list.absent') : hint,
  });
  const folderTreeItem = (id: string, label: string, children: readonly TreeItem[]): TreeItem => ({
    id,
    label,
    children,
    badge: t('list.count', { count: children.filter((each) => each.isMuted !== true).length }),
  });
  /** A badge with the folder or program that a file belongs to, if its name does not show it. */
  const fileBadgeOf = (path: string): string | undefined => {
    const [folder = '', name = ''] = path.split('/').slice(-2);
    const kind = fileKind(path);
    if (folder.endsWith('.service.d')) return folder;
    if (kind === 'firewall') return t('list.firewall');
    if (kind === 'system') return folder;
    return kind === 'install' || kind === 'node' || name.includes(kind) ? undefined : kind;
  };
  const startHints = new Map([
    ['setup.sh', t('list.setup')],
    ['RUNBOOK.md', t('list.runbook')],
    ['inventory.yaml', 'Ansible'],
    ['tools/README.md', 'tools'],
  ]);
  const sections = {
    start: groups.start.map((path) => ({
      ...fileTreeItem(path, startHints.get(path)),
      icon: path.endsWith('.sh') ? Terminal : FileText,
    })),
    hosts: groups.hosts.map(({ id, name, folder, paths }) => ({
      ...folderTreeItem(
        folder,
        name,
        paths.map((path) => fileTreeItem(path, fileBadgeOf(path))),
      ),
      isStrong: true,
      mark: withPlaceholders.has(id) && (
        <i className={styles['dot']}>
          <VisuallyHidden>{t('list.hasPlaceholders')}</VisuallyHidden>
        </i>
      ),
    })),
    rest: (['docs', 'others'] as const).flatMap((id) =>
      groups[id].length === 0
        ? []
        : folderTreeItem(
            `${id}/`,
            t(bundle.download === 'configs' ? `list.ofConfigs.${id}` : `list.${id}`),
            groups[id].map((path) =>
              fileTreeItem(path, path.split('/').slice(0, -1).slice(0, 2).join('/')),
            ),
          ),
    ),
  };
  const folders = [...sections.hosts, ...sections.rest];
  const [opened, setOpened] = useState<ReadonlySet<string>>(
    () =>
      new Set(
        folders
          .filter(({ children }) => children?.some(({ id }) => id === selected))
          .map(({ id }) => id),
      ),
  );
  const [found, setFound] = useState<{ query: string; opened: ReadonlySet<string> } | null>(null);
  const expanded =
    query === ''
      ? opened
      : found?.query === query
        ? found.opened
        : new Set(folders.slice(0, mostOpened).map(({ id }) => id));

  const list = useRef<HTMLElement>(null);
  const wasHidden = useRef(hidden);
  const startsAtTop = useRef(bundle.download === 'configs');
  useEffect(() => {
    const row = list.current?.querySelector<HTMLElement>('[aria-selected=true]');
    // Stays at the top when “Config files” opens, so that its switch is visible.
    if (wasHidden.current || !startsAtTop.current) row?.scrollIntoView({ block: 'nearest' });
    // When the list reappears, focuses the selected row, because the focused back button is
    // removed.
    if (wasHidden.current && !hidden) row?.focus();
    wasHidden.current = hidden;
  }, [hidden]);

  const shown = (['start', 'hosts', 'rest'] as const).filter((id) => sections[id].length > 0);
  return (
    <nav ref={list} className={styles['list']} aria-label={t('list.title')} hidden={hidden}>
      {bundle.download !== undefined && (
        <div className={styles['download']}>
          <SegmentedControl {...downloadChoice} />
        </div>
      )}
      <SearchField
        className={styles['search']}
        label={t('list.search')}
        value={typed}
        onChange={onType}
      />
      {shown.length === 0 && <output>{t('list.noMatch')}</output>}
      {shown.map((id) => (
        <div key={id}>
          <h3>{t(`list.${id}`)}</h3>
          <Tree
            label={t(`list.${id}`)}
            items={sections[id]}
            expanded={expanded}
            onExpandedChange={(next) =>
              query === '' ? setOpened(next) : setFound({ query, opened: next })
            }
            selected={selected ?? undefined}
            selectionFollowsFocus={followsFocus}
            onSelect={(path) => {
              if (path.endsWith('/')) return;
              // Expands the file's folder, so that the file stays visible after the search is
              // cleared.
              if (query !== '') setOpened(new Set([...opened, hostFolderIn(path)]));
              onSelect(path);
            }}
          />
        </div>
      ))}
    </nav>
  );
}
