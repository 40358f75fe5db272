import { Plus } from 'lucide-react';
import {
  useEffect,
  useRef,
  useState,
  type CSSProperties,
  type ReactElement,
  type ReactNode,
  type RefObject,
} from 'react';
import { isExampleName } from '../../../design/model/provenance/placeholders.ts';
import { useActions } from '../../platform/react/actions.tsx';
import { cellKey } from '../../store/hosts-cell.ts';
import { kindIcons, kindTitle } from '../../platform/react/kind-icon.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  topologyIndex,
  useText,
  useTopologyIndex,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import { Menu, MenuEntries } from '../../ui/menu.tsx';
import { columnWidths, shownLocationKinds } from './columns.ts';
import { HostRowView } from './host-row.tsx';
import styles from './hosts.module.css';
import { InstallerCell } from './installer-cell.tsx';
import { CellErrorRows } from './cell-error-rows.tsx';
import type { ClusterRow } from './cluster-rows.ts';
import type { HostRow } from './rows.ts';
import { useHostsTable } from './table-context.ts';
import { TextCell } from './text-cell.tsx';
import { texts } from './texts.ts';

/** The number of rows in a block. Blocks out of view are not rendered. */
const partSize = 20;

export interface HostsTableProps {
  readonly rows: readonly HostRow[];
  readonly scroller: RefObject<HTMLElement | null>;
}

/**
 * The table of endpoints and hosts. Only the rows near the viewport and near the focused cell are
 * rendered.
 */
export function HostsTable({ rows, scroller }: HostsTableProps): ReactElement {
  const t = useTexts(texts);
  const { caret } = useHostsTable();
  const at = rows.findIndex(({ cells }) =>
    Object.values(cells).some(({ key }) => key === caret.at),
  );
  const starts = Array.from({ length: Math.ceil(rows.length / partSize) }, (_, n) => n * partSize);
  const index = useTopologyIndex();
  const { language } = useText();
  const locationTitles = shownLocationKinds(index).map((kind) => kindTitle(kind, language));
  const widths = columnWidths(index, rows);
  const total = [...widths.values()].reduce((sum, each) => sum + each);
  // Grid widths for a narrow panel, which puts name and address side by side.
  const style = {
    '--name': `${(widths.get('name') ?? 0) - 44}fr`,
    '--address': `${widths.get('address')}fr`,
  } as CSSProperties;
  return (
    <table
      className={styles['hosts']}
      aria-label={t('label')}
      aria-rowcount={rows.length + 1}
      style={style}
    >
      <thead>
        <tr aria-rowindex={1}>
          {Array.from(widths, ([column, width]) => (
            <th
              key={column}
              scope="col"
              data-column={column}
              style={{ '--share': `${(100 * width) / total}%` } as CSSProperties}
            >
              {column === 'zone' ? locationTitles.join(' / ') : t(`columns.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      {starts.map((start) => {
        const part = rows.slice(start, start + partSize);
        // Always renders the blocks that Tab can reach: the first, the last, and those next to the
        // focused row.
        const isNeeded =
          start === 0 || start === starts.at(-1) || (at >= start - 1 && at <= start + partSize);
        return (
          <LazyRowBlock key={start} scroller={scroller} isNeeded={isNeeded}>
            {part.map((row, n) => (
              <HostRowView
                key={row.id}
                row={row}
                position={start + n + 2}
                hasInterfaces={widths.has('interface')}
              />
            ))}
          </LazyRowBlock>
        );
      })}
    </table>
  );
}

function LazyRowBlock(props: {
  scroller: HostsTableProps['scroller'];
  isNeeded: boolean;
  children: ReactNode;
}): ReactElement {
  const { scroller, isNeeded, children } = props;
  const body = useRef<HTMLTableSectionElement>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    if (body.current === null) return undefined;
    const observer = new IntersectionObserver(
      (entries) => setNear(entries.at(-1)?.isIntersecting === true),
      { root: scroller.current, rootMargin: '400px 0px' },
    );
    observer.observe(body.current);
    return () => observer.disconnect();
  }, [scroller]);
  return (
    <tbody ref={body}>
      {isNeeded || isNear ? (
        children
      ) : (
        <tr aria-hidden style={{ height: `calc(${partSize} * var(--row))` }} />
      )}
    </tbody>
  );
}

const addable = ['load-balancer', 'control-plane', 'etcd', 'worker', 'host'] as const;

/** Adds a host as the palette does, and puts the caret into its name. */
export function AddHost(): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const workspace = useWorkspace();
  const actions = useActions();
  const { caret, readOnly } = useHostsTable();
  const made = useRef<string | undefined>(undefined);
  const add = async (kind: (typeof addable)[number]): Promise<void> => {
    const { document, session } = workspace;
    const before = topologyIndex(document.getState().topology).hosts;
    // Clears the selection. Otherwise the component could be added to the host of the last focused
    // row.
    session.getState().select([]);
    await actions[`add-${kind}`].run(workspace);
    made.current = document.getState().topology.hosts.find(({ id }) => !before.has(id))?.id;
  };
  // Moves the focus to the new host's name. It runs when the closing menu returns the focus to its
  // button.
  const focusNewHost = (): void => {
    if (made.current !== undefined) caret.goTo(cellKey({ what: 'name', element: made.current }));
    made.current = undefined;
  };
  const items = addable.map((kind) => ({
    id: kind,
    label: kindTitle(kind, language),
    icon: kindIcons[kind],
    onSelect: () => void add(kind),
  }));
  return (
    <Menu
      trigger={
        <button type="button" className={styles['add']} disabled={readOnly} onFocus={focusNewHost}>
          <Plus size={14} aria-hidden />
          {t('add')}
        </button>
      }
      menu={<MenuEntries items={items} />}
    />
  );
}

export function ClusterTable({ rows }: { rows: readonly ClusterRow[] }): ReactNode {
  const t = useTexts(texts);
  if (rows.length === 0) return null;
  return (
    <table className={styles['cluster']}>
      <caption>{t('cluster')}</caption>
      <tbody>
        {rows.map((row) => (
          <ClusterRowView key={row.cell.key} {...row} />
        ))}
      </tbody>
    </table>
  );
}

function ClusterRowView({ cell, why, isUnusable = false }: ClusterRow): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const { caret } = useHostsTable();
  // Enter does not accept a placeholder DNS name, so the row explains that while it has the focus.
  const isStuck = caret.at === cell.key && cell.open !== undefined && isExampleName(cell.value);
  return (
    <>
      <tr className={styles['row']} data-open={cell.open !== undefined || undefined}>
        <th scope="row">{say(cell.label)}</th>
        <td className={styles['value']}>
          {cell.what === 'installer' ? <InstallerCell cell={cell} /> : <TextCell cell={cell} />}
        </td>
        <td className={styles['why']}>
          {isStuck ? t('exampleName') : !isUnusable && why && say(why)}
        </td>
      </tr>
      {isUnusable && (
        <tr className={styles['reason']}>
          <td colSpan={3}>{why && say(why)}</td>
        </tr>
      )}
      <CellErrorRows cells={[cell]} span={3} />
    </>
  );
}
