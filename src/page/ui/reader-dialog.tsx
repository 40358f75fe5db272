import { ArrowLeft } from 'lucide-react';
import {
  useEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  type RefObject,
} from 'react';
import { Button } from './button.tsx';
import { cx } from './cx.ts';
import { Dialog } from './dialog.tsx';
import { SearchField } from './search-field.tsx';
import styles from './reader-dialog.module.css';

export interface ReaderGroup {
  readonly id: string;
  readonly label: string;
  readonly items: readonly { readonly id: string; readonly content: ReactNode }[];
}

export interface ReaderDialogProps {
  title: string;
  description: string;
  searchLabel: string;
  /** Accessible name of the list, and of the button back to the list. */
  listLabel: string;
  query: string;
  onQueryChange: (query: string) => void;
  /** The items that match the query. */
  groups: readonly ReaderGroup[];
  /** Shown if the list is empty. */
  nothing: ReactNode;
  /** Id of the open item. Empty if none is open. */
  chosen: string;
  onChoose: (id: string) => void;
  onClose: () => void;
  footer?: ReactNode;
  /** Renders the page of an item. */
  children: (id: string) => ReactNode;
}

/**
 * A searchable list with the page of the selected item next to it. On a narrow screen, only one of
 * the two is shown.
 */
export function ReaderDialog(props: ReaderDialogProps): ReactElement {
  const { chosen, onChoose } = props;
  const search = useRef<HTMLInputElement>(null);
  const page = useRef<HTMLDivElement>(null);
  // Whether the dialog opened without a chosen item. If so, the search field gets the first focus.
  const [fromList] = useState(chosen === '');
  // Show the page of the first item until the user chooses one.
  const shown = chosen || (props.groups[0]?.items[0]?.id ?? '');
  const before = useRef(chosen);
  useEffect(() => {
    if (before.current === chosen) return;
    before.current = chosen;
    if (chosen === '') search.current?.focus();
    // On a narrow screen, choosing an item hides the list, so move the focus to the item's page.
    else if (search.current?.offsetParent === null) page.current?.focus();
  }, [chosen]);
  return (
    <Dialog
      flush
      size="xl"
      onClose={props.onClose}
      title={props.title}
      description={props.description}
      footer={props.footer}
      initialFocus={fromList ? search : page}
    >
      <div className={cx(styles['layout'], chosen !== '' && styles['reading'])}>
        <SearchableList {...props} search={search} />
        <div ref={page} tabIndex={-1} className={styles['page']} key={shown}>
          {chosen !== '' && (
            <span className={styles['back']}>
              <Button size="s" variant="ghost" icon={ArrowLeft} onClick={() => onChoose('')}>
                {props.listLabel}
              </Button>
            </span>
          )}
          {shown !== '' && props.children(shown)}
        </div>
      </div>
    </Dialog>
  );
}

/** The page of one item in a `ReaderDialog`, with its heading. */
export function ReaderArticle({ title, children }: { title: string; children: ReactNode }) {
  return (
    <article className={styles['article']}>
      <h3>{title}</h3>
      {children}
    </article>
  );
}

type SideProps = ReaderDialogProps & { readonly search: RefObject<HTMLInputElement | null> };

/** The list is one tab stop. The arrow keys move inside it. */
function SearchableList({ search, chosen, groups, ...props }: SideProps): ReactNode {
  const list = useRef<HTMLDivElement>(null);
  const found = groups.flatMap((group) => group.items);
  const reachable = found.some(({ id }) => id === chosen) ? chosen : found[0]?.id;

  useEffect(() => {
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [chosen]);

  const moveFocusByKey = (event: KeyboardEvent<HTMLElement>): void => {
    const rows = [...(list.current?.querySelectorAll<HTMLElement>('button') ?? [])];
    const at = rows.findIndex((row) => row === document.activeElement);
    const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[event.key];
    if (next === undefined || (at < 0 && event.key !== 'ArrowDown')) return;
    const row = rows[next];
    if (row === undefined) return;
    event.preventDefault();
    row.focus();
  };

  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- arrow keys move between the buttons inside
    <div className={styles['side']} onKeyDown={moveFocusByKey}>
      <SearchField
        inputRef={search}
        className={styles['search']}
        label={props.searchLabel}
        value={props.query}
        onChange={props.onQueryChange}
      />
      <nav ref={list} className={styles['list']} aria-label={props.listLabel}>
        {groups.length === 0 && props.nothing}
        {groups.map(({ id: group, label, items }) => (
          <section key={group}>
            <h3 className={styles['group']}>
              {label}
              <span>{items.length}</span>
            </h3>
            <ul>
              {items.map(({ id, content }) => (
                <li key={id}>
                  <button
                    type="button"
                    className={cx(styles['row'], id === chosen && styles['current'])}
                    tabIndex={id === reachable ? 0 : -1}
                    {...(id === chosen ? { 'aria-current': 'page' as const } : {})}
                    onClick={() => props.onChoose(id)}
                  >
                    {content}
                  </button>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </nav>
    </div>
  );
}
