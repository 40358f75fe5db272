/* oxlint-disable jsx-a11y/prefer-tag-over-role -- no native list has its focus in a field above it */
import { Search } from 'lucide-react';
import {
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  type Ref,
} from 'react';
import { cx } from './cx.ts';
import type { IconComponent } from './icon.ts';
import { Kbd } from './kbd.tsx';
import styles from './search-list.module.css';
import { isComposing } from './key-press.ts';

export interface SearchListItem {
  /** Unique in the whole list. */
  readonly id: string;
  readonly label: string;
  /** Parts of the label that match the query. */
  readonly ranges?: readonly (readonly [start: number, end: number])[] | undefined;
  readonly icon?: IconComponent | undefined;
  /** Secondary text after the label, in a lighter colour. */
  readonly detail?: string | undefined;
  /** A second line, e.g. why the item cannot be chosen. */
  readonly note?: string | undefined;
  readonly shortcut?: string | undefined;
  readonly disabled?: boolean | undefined;
}

export interface SearchListGroup {
  readonly id: string;
  readonly label: string;
  readonly items: readonly SearchListItem[];
}

export interface SearchListProps {
  /** Accessible name of field and list. */
  label: string;
  placeholder: string;
  query: string;
  onQueryChange: (query: string) => void;
  groups: readonly SearchListGroup[];
  /** Id of the item that Enter selects. `undefined` for none. */
  active: string | undefined;
  onActiveChange: (id: string) => void;
  /** Called for Enter or a click on an item, unless the item is disabled. */
  onChoose: (id: string) => void;
  /** Shown if the list is empty. */
  empty: ReactNode;
  /** A line below the list. */
  footer?: ReactNode;
  inputRef?: Ref<HTMLInputElement> | undefined;
}

/**
 * A search field with a list of results. The arrow keys move through the list while the focus stays
 * in the field.
 */
export function SearchList({
  label,
  placeholder,
  query,
  onQueryChange,
  groups,
  active,
  onActiveChange,
  onChoose,
  empty,
  footer,
  inputRef,
}: SearchListProps): ReactElement {
  const listId = useId();
  const list = useRef<HTMLDivElement>(null);
  const items = groups.flatMap((group) => group.items);
  const optionId = (id: string): string => `${listId}-${id.replaceAll(' ', '%20')}`;
  // The active item takes the focus of a screen reader, which would then never name the field. So
  // the field refers to that item only after the user has typed or moved.
  const [isUsed, setUsed] = useState(false);

  const isFirst = active === items[0]?.id;
  useLayoutEffect(() => {
    if (active === undefined) return;
    // For the first item, scroll up to show its heading too.
    if (isFirst) list.current?.scrollTo(0, 0);
    else document.getElementById(`${listId}-${active}`)?.scrollIntoView({ block: 'nearest' });
  }, [active, isFirst, listId, query]);

  const choose = (item: SearchListItem | undefined): void => {
    if (item !== undefined && item.disabled !== true) onChoose(item.id);
  };
  const handleKeyDown = (event: KeyboardEvent): void => {
    // While a Chinese word is being composed, Enter only ends the composition.
    if (isComposing(event.nativeEvent)) return;
    const at = items.findIndex(({ id }) => id === active);
    const to = indexAfterKey(event.key, at, items.length);
    if (to !== undefined) {
      event.preventDefault();
      setUsed(true);
      const next = items[to];
      if (next !== undefined) onActiveChange(next.id);
    } else if (event.key === 'Enter') {
      event.preventDefault();
      choose(items[at]);
    }
  };
  return (
    <div className={styles['root']}>
      <div className={styles['field']}>
        <Search size={16} aria-hidden />
        <input
          {...(inputRef !== undefined && { ref: inputRef })}
          type="text"
          role="combobox"
          className={styles['input']}
          aria-label={label}
          aria-expanded={items.length > 0}
          aria-controls={listId}
          aria-autocomplete="list"
          aria-activedescendant={isUsed && active !== undefined ? optionId(active) : undefined}
          placeholder={placeholder}
          value={query}
          maxLength={100}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => {
            setUsed(true);
            onQueryChange(event.target.value);
          }}
          onKeyDown={handleKeyDown}
        />
      </div>
      <div ref={list} id={listId} role="listbox" aria-label={label} className={styles['list']}>
        {groups.map((group) => (
          <div key={group.id} role="group" aria-labelledby={optionId(`group-${group.id}`)}>
            <div
              id={optionId(`group-${group.id}`)}
              role="presentation"
              className={styles['heading']}
            >
              {group.label}
            </div>
            {group.items.map((item) => (
              // An option needs no key handler, because the search field handles all keys.
              // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus
              <div
                key={item.id}
                id={optionId(item.id)}
                role="option"
                aria-selected={item.id === active}
                aria-disabled={item.disabled === true || undefined}
                className={cx(styles['item'], item.id === active && styles['active'])}
                onMouseMove={() => item.id !== active && onActiveChange(item.id)}
                // Keep the focus in the search field.
                onMouseDown={(event) => event.preventDefault()}
                onClick={() => choose(item)}
              >
                <span className={styles['lead']}>
                  {item.icon !== undefined && <item.icon size={15} aria-hidden />}
                </span>
                <span className={styles['text']}>
                  <span className={styles['line']}>
                    <span className={styles['label']}>
                      <HighlightedText text={item.label} ranges={item.ranges ?? []} />
                    </span>
                    {item.detail !== undefined && item.detail !== '' && (
                      <span className={styles['detail']}>{item.detail}</span>
                    )}
                  </span>
                  {item.note !== undefined && <span className={styles['note']}>{item.note}</span>}
                </span>
                {item.shortcut !== undefined && <Kbd shortcut={item.shortcut} />}
              </div>
            ))}
          </div>
        ))}
      </div>
      {items.length === 0 && (
        <div role="status" className={styles['empty']}>
          {empty}
        </div>
      )}
      {footer !== undefined && <div className={styles['footer']}>{footer}</div>}
    </div>
  );
}

const page = 8;

/**
 * The index to move to from `at`. Arrow keys wrap around, and page keys stop at the ends. Undefined
 * for other keys.
 */
function indexAfterKey(key: string, at: number, count: number): number | undefined {
  switch (key) {
    case 'ArrowDown':
      return at + 1 >= count ? 0 : at + 1;
    case 'ArrowUp':
      return at <= 0 ? count - 1 : at - 1;
    case 'PageDown':
      return Math.min(count - 1, at + page);
    case 'PageUp':
      return Math.max(0, at - page);
    default:
      return undefined;
  }
}

function HighlightedText({
  text,
  ranges,
}: {
  text: string;
  ranges: readonly (readonly [start: number, end: number])[];
}): ReactElement {
  const parts: ReactNode[] = [];
  let at = 0;
  for (const [start, end] of ranges) {
    parts.push(text.slice(at, start), <b key={start}>{text.slice(start, end)}</b>);
    at = end;
  }
  return (
    <>
      {parts}
      {text.slice(at)}
    </>
  );
}
