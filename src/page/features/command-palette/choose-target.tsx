import { Asterisk, LogOut } from 'lucide-react';
import { useMemo, useRef, useState, type ReactElement } from 'react';
import { connectableElements, connectEach } from '../../../design/commands/wiring/connect-each.ts';
import { planSelectionMove, validMoveTargets } from '../../../design/commands/moving/move-into.ts';
import type { Command } from '../../../design/commands/command.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { fuzzyMatch } from '../../platform/search/fuzzy.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { kindNames, kindOf } from '../../platform/react/kind-icon.tsx';
import { useSession, useText, useTopologyIndex } from '../../platform/react/workspace.tsx';
import type { Translate } from '../../../locales/text-table.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Dialog } from '../../ui/dialog.tsx';
import type { IconComponent } from '../../ui/icon.ts';
import { SearchList, type SearchListItem } from '../../ui/search-list.tsx';
import styles from './command-palette.module.css';
import { searchableElements, findElements } from './element-entries.ts';
import { toSearchListItem } from './to-search-list-item.ts';
import { SearchKeyHints } from './search-key-hints.tsx';
import { texts } from './texts.ts';
import { cardNameOf } from '../../../design/graph/name-of.ts';

/** Maximum number of targets. The user can filter by typing. */
const mostTargets = 50;

/** A target that is not one element, such as “Every master” or “Outside all failure domains”. */
interface Special {
  readonly id: string;
  readonly label: string;
  readonly icon: IconComponent;
  readonly detail?: string;
  readonly targets: readonly string[];
}

export const ConnectTo = (): ReactElement => <TargetPickerDialog verb="connect" />;
export const MoveTo = (): ReactElement => <TargetPickerDialog verb="move" />;

/** Connects or moves the selected elements by keyboard: the user chooses the target from a list. */
function TargetPickerDialog({ verb }: { verb: 'connect' | 'move' }): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const index = useTopologyIndex();
  const selection = useSession((state) => state.selection);
  const set = useSession((state) => state.set);
  const edit = useEdit();
  const [query, setQuery] = useState('');
  const [walkedTo, setWalkedTo] = useState<string | undefined>(undefined);
  const field = useRef<HTMLInputElement>(null);
  const chosen = useRef<Command | undefined>(undefined);

  const from = useMemo(() => [...selection], [selection]);
  const targets = useMemo(
    () => (verb === 'connect' ? connectableElements(index, from) : validMoveTargets(index, from)),
    [verb, index, from],
  );
  const entries = useMemo(() => {
    const offered = new Set(targets);
    return searchableElements(index, [], language).filter(({ id }) => offered.has(id));
  }, [index, targets, language]);
  const together = useAllOfKindChoices(index, targets);
  const specials = (
    verb === 'connect' ? together : targets.includes(null) ? [noDomainChoice(t)] : []
  ).filter(({ label }) => query.trim() === '' || fuzzyMatch(query, label) !== undefined);
  const found = findElements(entries, query);
  const items: readonly SearchListItem[] = [
    ...specials,
    ...found.slice(0, mostTargets).map((each) => toSearchListItem(each, language)),
  ];
  const active = items.some(({ id }) => id === walkedTo) ? walkedTo : items[0]?.id;

  const [only] = from;
  const name =
    only !== undefined && from.length === 1
      ? cardNameOf(index, only)
      : t('several', { count: from.length });
  const title = t(`${verb}.title`, { name });
  const close = (): void => set({ dialog: null });
  const choose = (id: string): void => {
    const special = specials.find((each) => each.id === id);
    chosen.current =
      verb === 'connect'
        ? connectEach(index.topology, from, special?.targets ?? [id])
        : planSelectionMove(index, from, special === undefined ? id : null);
    close();
  };
  return (
    <Dialog
      look="search"
      flush
      title={title}
      initialFocus={field}
      onClose={close}
      onClosed={() => chosen.current && edit(chosen.current)}
    >
      <SearchList
        label={title}
        placeholder={title}
        query={query}
        onQueryChange={(next) => {
          setQuery(next);
          setWalkedTo(undefined);
        }}
        groups={items.length === 0 ? [] : [{ id: 'targets', label: t(`${verb}.targets`), items }]}
        active={active}
        onActiveChange={setWalkedTo}
        onChoose={choose}
        empty={targets.length === 0 ? t(`${verb}.none`, { name }) : t('nothing', { query })}
        inputRef={field}
        footer={
          <SearchKeyHints>
            {found.length > mostTargets && (
              <span className={styles['more']}>
                {t('moreElements', { count: found.length - mostTargets })}
              </span>
            )}
          </SearchKeyHints>
        }
      />
    </Dialog>
  );
}

/** For each kind with several targets, one choice that includes all of them. */
function useAllOfKindChoices(
  index: TopologyIndex,
  targets: readonly (string | null)[],
): readonly Special[] {
  const t = useTexts(texts);
  const { pick } = useText();
  return useMemo(() => {
    const ids = targets.filter((id) => id !== null);
    const kinds = new Set(ids.flatMap((id) => kindOf(index, id) ?? []));
    return [...kinds].flatMap((kind): Special[] => {
      const alike = ids.filter((id) => kindOf(index, id) === kind);
      return alike.length < 2
        ? []
        : [
            {
              id: `every:${kind}`,
              label: t('connect.every', { kind: pick(kindNames[kind]) }),
              icon: Asterisk,
              detail: String(alike.length),
              targets: alike,
            },
          ];
    });
  }, [index, targets, t, pick]);
}

function noDomainChoice(t: Translate<typeof texts>): Special {
  return { id: 'outside:', label: t('move.outside'), icon: LogOut, targets: [] };
}
