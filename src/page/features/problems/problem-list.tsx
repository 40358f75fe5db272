import { ChevronRight } from 'lucide-react';
import { useCallback, useMemo, useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import type { NoteFold } from '../../../verdict/diagnostics/diagnostic.ts';
import { kindIcons, kindOf } from '../../platform/react/kind-icon.tsx';
import { usePositionFreeIndex } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { Assessment, ExplainedDiagnostic } from '../../store/assessment.ts';
import { Badge } from '../../ui/badge.tsx';
import { Button } from '../../ui/button.tsx';
import { cx } from '../../ui/cx.ts';
import { SeverityIcon, type IconSeverity } from '../../ui/severity-icon.tsx';
import { categories, type ProblemGroup, groupHeadingKey, type Listed } from './problem-groups.ts';
import { panelMemory, useProblemsPanelState } from './panel-memory.ts';
import { ProblemRow } from './problem-row.tsx';
import styles from './problems.module.css';
import { useElementName } from './use-element-name.ts';
import { useListFocus, useRowScrollAnchor, handleTreeKeys, type WalkActions } from './use-walk.ts';
import { WaiveDialog } from './waive-dialog.tsx';
import { unusedWaiverKey, WaivedRows } from './waived-group.tsx';
import { texts } from './texts.ts';

const waivedHead = 'group waived';

/** Number of rows per group, and of groups, shown at first and added by each “More”. */
const portion = { rows: 100, groups: 40 } as const;
/** The key of the “more groups” button. `further` counts its clicks under this key. */
const moreGroups = 'more groups';

export interface ProblemListProps {
  readonly groups: readonly ProblemGroup[];
  readonly waived: readonly Listed[];
  readonly unused: Assessment['unusedWaivers'];
  /** Whether only folded notes have headings, because the list is short. */
  readonly plain: boolean;
}

/** The problems in groups, with the waived ones at the end. The keyboard works as in a tree. */
export function ProblemList({ groups, waived, unused, plain }: ProblemListProps): ReactNode {
  const t = useTexts(texts);
  const list = useRef<HTMLElement>(null);
  const { open, closed, waivedOpen } = useProblemsPanelState();
  const [waiving, setWaiving] = useState<ExplainedDiagnostic | null>(null);
  const [current, setCurrent] = useState<string | null>(null);
  const [further, setFurther] = useState<ReadonlyMap<string, number>>(new Map());

  /** The rows to render, by group. Always includes the open row. */
  const drawn = useMemo(
    () =>
      groups
        .slice(
          0,
          Math.max(
            portion.groups * (1 + (further.get(moreGroups) ?? 0)),
            groups.findIndex(({ items }) => items.some(({ key }) => key === open)) + 1,
          ),
        )
        .map(({ by, id, items }) => {
          const head = groupHeadingKey({ by, id });
          const hasHead = !plain || by === 'fold';
          const most = Math.max(
            portion.rows * (1 + (further.get(head) ?? 0)),
            items.findIndex(({ key }) => key === open) + 1,
          );
          const shut = hasHead && closed.has(head);
          const rows = shut ? [] : items.slice(0, most);
          const left = shut ? 0 : items.length - rows.length;
          return { by, id, head, hasHead, count: items.length, rows, left };
        }),
    [groups, further, closed, open, plain],
  );

  const shown = useMemo(() => {
    const diagnostics = new Map<string, ExplainedDiagnostic>();
    /** Headings and rows in order, each row with its heading. */
    const above = new Map<string, string | undefined>();
    for (const { head, hasHead, rows, left } of drawn) {
      if (hasHead) above.set(head, undefined);
      for (const { key, diagnostic } of rows) {
        above.set(key, head);
        diagnostics.set(key, diagnostic);
      }
      if (left > 0) above.set(moreButtonKey(head), head);
    }
    if (groups.length > drawn.length) above.set(moreGroups, undefined);
    if (waived.length + unused.length > 0) above.set(waivedHead, undefined);
    if (waivedOpen) {
      for (const { key } of waived) above.set(`waived ${key}`, waivedHead);
      for (const each of unused) above.set(unusedWaiverKey(each), waivedHead);
    }
    return { diagnostics, above, keys: [...above.keys()] };
  }, [groups, drawn, waived, unused, waivedOpen]);

  const onOpenChange = useCallback(
    (row: string, opened: boolean) => panelMemory.getState().set({ open: opened ? row : null }),
    [],
  );
  const actions = useMemo((): WalkActions => {
    const isOpen = (key: string): boolean => {
      const memory = panelMemory.getState();
      if (key === waivedHead) return memory.waivedOpen;
      return shown.diagnostics.has(key) ? memory.open === key : !memory.closed.has(key);
    };
    const setOpen = (key: string, opened: boolean): boolean => {
      const isHead = shown.above.get(key) === undefined && key !== moreGroups;
      if (!(shown.diagnostics.has(key) || isHead) || isOpen(key) === opened) return false;
      if (shown.diagnostics.has(key)) onOpenChange(key, opened);
      else setGroupExpanded(key, opened);
      return true;
    };
    return {
      expand: (key) => setOpen(key, true),
      collapse: (key) => setOpen(key, false),
      above: (key) => shown.above.get(key),
      toggle: (key) => setOpen(key, !isOpen(key)),
      letter: (letter, key) => {
        const diagnostic = shown.diagnostics.get(key);
        if (diagnostic === undefined) return false;
        if (letter === 'w') setWaiving(diagnostic);
        else if (letter === 'f' && diagnostic.fixable) {
          const row = document.activeElement?.closest('[data-row]');
          const button = (): HTMLElement | null | undefined => row?.querySelector('[data-apply]');
          // Opens the row if it has no fix button. A closed row hides it if the verdict line offers
          // the same fix.
          if (button() === null) flushSync(() => setOpen(key, true));
          button()?.focus();
        } else return false;
        return true;
      },
    };
  }, [shown, onOpenChange]);
  const kept = useListFocus(list, shown.keys);
  useRowScrollAnchor(list, open);
  const tabbable = current !== null && shown.above.has(current) ? current : (shown.keys[0] ?? null);

  const moreButton = (of: string, key: string, count: number): ReactNode => (
    <Button
      size="s"
      data-walk={key}
      tabIndex={tabbable === key ? 0 : -1}
      onClick={() => setFurther(new Map([...further, [of, 1 + (further.get(of) ?? 0)]]))}
    >
      {t('further', { count })}
    </Button>
  );

  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- keys move between the buttons inside */}
      <section
        ref={list}
        className={cx(styles['list'], open !== null && styles['steady'])}
        data-scrolls
        data-region-start
        aria-label={t('list')}
        onKeyDown={(event) => handleTreeKeys(event, actions)}
        onFocus={({ target }) => {
          const row = target.closest<HTMLElement>('[data-row]')?.dataset['row'];
          const key = target.dataset['walk'] ?? row;
          if (key === undefined) return;
          setCurrent(key);
          kept.onFocus(key);
        }}
        onBlur={({ relatedTarget, currentTarget }) => {
          if (relatedTarget !== null && !currentTarget.contains(relatedTarget)) kept.onLeave();
        }}
      >
        {drawn.map(({ by, id, head, hasHead, count, rows, left }) => (
          <div key={head} data-group>
            {hasHead && (
              <GroupHead
                head={head}
                open={!closed.has(head)}
                tabbable={tabbable === head}
                count={count}
              >
                <GroupName by={by} id={id} />
              </GroupHead>
            )}
            {rows.length > 0 && (
              <ul>
                {rows.map(({ key, diagnostic, further: same = 0 }) => (
                  <ProblemRow
                    key={key}
                    row={key}
                    diagnostic={diagnostic}
                    further={same}
                    open={open === key}
                    tabbable={tabbable === key}
                    onOpenChange={onOpenChange}
                    onWaive={setWaiving}
                  />
                ))}
                {left > 0 && (
                  <li className={styles['further']}>
                    {moreButton(head, moreButtonKey(head), left)}
                  </li>
                )}
              </ul>
            )}
          </div>
        ))}
        {groups.length > drawn.length && (
          <div className={styles['further']}>
            {moreButton(moreGroups, moreGroups, groups.length - drawn.length)}
          </div>
        )}
        {waived.length + unused.length > 0 && (
          <div className={styles['waived']} data-group>
            <GroupHead
              head={waivedHead}
              open={waivedOpen}
              tabbable={tabbable === waivedHead}
              unused={unused.length}
            >
              {t('waived', { count: waived.length })}
            </GroupHead>
            {waivedOpen && <WaivedRows waived={waived} unused={unused} tabbable={tabbable} />}
          </div>
        )}
      </section>
      {waiving !== null && <WaiveDialog diagnostic={waiving} onClose={() => setWaiving(null)} />}
    </>
  );
}

function moreButtonKey(head: string): string {
  return `more ${head}`;
}

function setGroupExpanded(head: string, open: boolean): void {
  const { closed, set } = panelMemory.getState();
  if (head === waivedHead) set({ waivedOpen: open });
  else if (open) set({ closed: new Set([...closed].filter((each) => each !== head)) });
  else set({ closed: new Set([...closed, head]) });
}

interface GroupHeadProps {
  readonly head: string;
  readonly open: boolean;
  readonly tabbable: boolean;
  readonly count?: number;
  readonly unused?: number;
  readonly children: ReactNode;
}

function GroupHead({
  head,
  open,
  tabbable,
  count,
  unused = 0,
  children,
}: GroupHeadProps): ReactNode {
  const t = useTexts(texts);
  return (
    <h3 className={styles['group']}>
      <button
        type="button"
        data-walk={head}
        aria-expanded={open}
        tabIndex={tabbable ? 0 : -1}
        onClick={({ currentTarget }) => {
          flushSync(() => setGroupExpanded(head, !open));
          currentTarget.closest('[data-group]')?.scrollIntoView({ block: 'nearest' });
        }}
      >
        <ChevronRight size={14} aria-hidden />
        {children}
        {count !== undefined && <Badge>{count}</Badge>}
        {unused > 0 && <Badge tone="info">{t('unusedCount', { count: unused })}</Badge>}
      </button>
    </h3>
  );
}

function GroupName({ by, id }: Pick<ProblemGroup, 'by' | 'id'>): ReactNode {
  const t = useTexts(texts);
  const index = usePositionFreeIndex();
  const nameOf = useElementName();
  switch (by) {
    case 'cause':
      return t('cause');
    case 'fold':
      return t(`folds.${id as NoteFold}`);
    case 'severity':
      return (
        <>
          <SeverityIcon severity={id as IconSeverity} size={14} />
          {t(`many.${id as Exclude<IconSeverity, 'ok'>}`)}
        </>
      );
    case 'category': {
      const category = categories.find((each) => each === id);
      return category === undefined ? id : t(`categories.${category}`);
    }
    case 'element': {
      const kind = kindOf(index, id);
      const Icon = kind === undefined ? undefined : kindIcons[kind];
      return (
        <>
          {Icon !== undefined && <Icon size={14} aria-hidden />}
          <bdi>{nameOf(id)}</bdi>
        </>
      );
    }
  }
}
