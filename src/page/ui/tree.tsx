import { ChevronRight } from 'lucide-react';
import { useRef, useState, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import { cx } from './cx.ts';
import type { IconComponent } from './icon.ts';
import styles from './tree.module.css';
import { treeIntentOfKey, visibleRows, type TreeNode, type TreeRow } from './tree-model.ts';
import { findByPrefix, useTypeahead } from './typeahead.ts';

/** A node of a {@link Tree}, and how it is shown. */
export interface TreeItem extends TreeNode {
  icon?: IconComponent | undefined;
  isStrong?: boolean | undefined;
  /** Shown right after the label. */
  mark?: ReactNode;
  /** A hint at the end of the row. */
  badge?: ReactNode;
  title?: string | undefined;
  /** Dims the row, for example if there is nothing to open. */
  isMuted?: boolean | undefined;
  children?: readonly TreeItem[] | undefined;
}

export interface TreeProps {
  /** Accessible name. */
  label: string;
  items: readonly TreeItem[];
  /** The ids of the open nodes. Those of leaves are ignored. */
  expanded: ReadonlySet<string>;
  onExpandedChange: (expanded: ReadonlySet<string>) => void;
  selected?: string | undefined;
  /** Called for a click, Enter and Space. With `selectionFollowsFocus`, also for the arrow keys. */
  onSelect: (id: string) => void;
  selectionFollowsFocus?: boolean | undefined;
  testId?: string | undefined;
}

/**
 * A tree with the keys of the ARIA authoring practices:
 * - Up, Down, Home and End move. Letters search.
 * - Right opens a node, Left closes it or goes to its parent. `*` opens all siblings.
 */
export function Tree({
  label,
  items,
  expanded,
  onExpandedChange,
  selected,
  onSelect,
  selectionFollowsFocus = false,
  testId,
}: TreeProps): ReactElement {
  const rows: readonly TreeRow<TreeItem>[] = visibleRows(items, expanded);
  const [focused, setFocused] = useState<string | undefined>(undefined);
  const root = useRef<HTMLUListElement>(null);
  const typeahead = useTypeahead({ lettersFirst: true });
  // Only one row is a tab stop: the last focused one, or the selected one, or the first.
  const stop =
    rows.find((row) => row.node.id === focused) ??
    rows.find((row) => row.node.id === selected) ??
    rows[0];

  const toggle = (id: string, open = !expanded.has(id)): void => {
    const next = new Set(expanded);
    if (open) next.add(id);
    else next.delete(id);
    onExpandedChange(next);
  };
  const focusRow = (at: number): void => {
    const row = rows[at];
    if (!row) return;
    setFocused(row.node.id);
    root.current?.querySelectorAll<HTMLElement>('[role="treeitem"]')[at]?.focus();
    if (selectionFollowsFocus && row.node.id !== selected) onSelect(row.node.id);
  };
  const handleKeyDown = (event: KeyboardEvent, at: number): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const row = rows[at];
    if (!row) return;
    const target = treeIntentOfKey(event.key, rows, at);
    const typed = target === undefined ? typeahead(event) : '';
    if (typed === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (target === undefined) {
      const labels = rows.map((candidate) => candidate.node.label);
      focusRow(findByPrefix(labels, typed, at));
      return;
    }
    switch (target.do) {
      case 'move':
        focusRow(target.to);
        return;
      case 'expand':
        onExpandedChange(new Set([...expanded, ...target.ids]));
        return;
      case 'collapse':
        toggle(target.id, false);
        return;
      case 'select':
        onSelect(row.node.id);
        if (row.expandable) toggle(row.node.id);
    }
  };

  return (
    <ul ref={root} role="tree" aria-label={label} data-testid={testId}>
      {rows.map((row, at) => {
        const { id, icon: Icon, mark, badge, title, isMuted, isStrong } = row.node;
        return (
          <li
            key={id}
            role="treeitem"
            className={cx(styles['item'], isMuted && styles['muted'], isStrong && styles['strong'])}
            tabIndex={row === stop ? 0 : -1}
            aria-level={row.level}
            aria-posinset={row.position}
            aria-setsize={row.siblings}
            aria-expanded={row.expandable ? row.expanded : undefined}
            aria-selected={id === selected}
            title={title}
            onFocus={() => setFocused(id)}
            onKeyDown={(event) => handleKeyDown(event, at)}
            onClick={() => {
              onSelect(id);
              if (row.expandable) toggle(id);
            }}
          >
            <span className={styles['icon']}>
              {row.expandable ? (
                <ChevronRight size={14} aria-hidden />
              ) : (
                Icon && <Icon size={14} aria-hidden />
              )}
            </span>
            <span className={styles['label']}>{row.node.label}</span>
            {mark}
            {badge !== undefined && <span className={styles['badge']}>{badge}</span>}
          </li>
        );
      })}
    </ul>
  );
}
