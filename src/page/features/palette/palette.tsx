/* oxlint-disable jsx-a11y/prefer-tag-over-role -- Firefox does not drag button elements */
import { ChevronUp, CircleQuestionMark, Ellipsis, Lock } from 'lucide-react';
import { useState, type DragEvent, type KeyboardEvent, type ReactElement } from 'react';
import { writePaletteItem } from '../../platform/palette-drag.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { kindFamilyOf, kindIcons } from '../../platform/react/kind-icon.tsx';
import { useNarrow } from '../../platform/react/narrow.ts';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { itemKind } from '../../store/place-item.ts';
import type { PaletteItem } from '../../store/session-store.ts';
import { cx } from '../../ui/cx.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { Tooltip } from '../../ui/tooltip.tsx';
import { paletteGroups } from './palette-items.ts';
import styles from './palette.module.css';
import { texts } from './texts.ts';
import { isReadOnly } from '../../store/mode.ts';

/** Everything that can be drawn. Drag an entry to the canvas, or click it to add it immediately. */
export function Palette(): ReactElement {
  const t = useTexts(texts);
  const narrow = useNarrow();
  const [more, setMore] = useState(false);
  const locked = useSession(isReadOnly);
  return (
    <div
      className={cx(styles['palette'], narrow && styles['sheet'])}
      data-testid={testIds.palette}
      data-more={more || undefined}
    >
      <h2 className={styles['title']}>{t('title')}</h2>
      {locked && (
        <p className={styles['locked']} title={t('locked')}>
          <Lock size={13} aria-hidden />
          <span>{t('locked')}</span>
        </p>
      )}
      {paletteGroups.map((group) => (
        <ul key={group.id} className={styles['group']} aria-label={t(`groups.${group.id}`)}>
          {[...group.items, ...(more ? (group.more ?? []) : [])].map((item) => (
            <PaletteEntry key={itemKind(item)} item={item} locked={locked} />
          ))}
        </ul>
      ))}
      <button
        type="button"
        className={styles['more']}
        aria-expanded={more}
        onClick={() => setMore(!more)}
      >
        {more ? <ChevronUp size={15} aria-hidden /> : <Ellipsis size={15} aria-hidden />}
        {t(more ? 'fewer' : 'more')}
      </button>
    </div>
  );
}

interface EntryProps {
  item: PaletteItem;
  /** A simulation or comparison is open, so nothing can be added. */
  locked: boolean;
}

function PaletteEntry({ item, locked }: EntryProps): ReactElement {
  const t = useTexts(texts);
  const { session } = useWorkspace();
  const kind = itemKind(item);
  const Icon = kindIcons[kind];
  const name = t(`items.${kind}.name`);
  const verb = useAction(`add-${kind}`);
  const carry = (event: DragEvent): void => {
    writePaletteItem(event.dataTransfer, item);
    session.getState().set({ draggedItem: item });
  };
  const add = (): void => {
    if (!locked) verb.run();
  };
  const explain = (): void => session.getState().set({ dialog: { id: 'glossary', term: kind } });
  const press = (event: KeyboardEvent): void => {
    const does = { Enter: add, ' ': add, '?': explain }[event.key];
    if (does === undefined) return;
    event.preventDefault();
    does();
  };
  return (
    <li className={styles['item']}>
      <Tooltip content={locked ? t('locked') : t(`items.${kind}.hint`)} side="right">
        <div
          role="button"
          tabIndex={0}
          aria-label={t('add', { name })}
          aria-disabled={locked || undefined}
          aria-keyshortcuts="?"
          className={styles['entry']}
          data-family={kindFamilyOf(kind)}
          data-testid={testIds.paletteItem(kind)}
          draggable={!locked}
          onDragStart={carry}
          onDragEnd={() => session.getState().set({ draggedItem: null })}
          onClick={add}
          onKeyDown={press}
        >
          <span className={styles['tile']}>
            <Icon size={15} aria-hidden />
          </span>
          <span className={styles['name']}>{name}</span>
        </div>
      </Tooltip>
      <IconButton
        icon={CircleQuestionMark}
        size="s"
        className={styles['help']}
        label={t('explain', { name })}
        tooltipSide="right"
        // By keyboard, press `?` on the entry itself.
        tabIndex={-1}
        onClick={explain}
      />
    </li>
  );
}
