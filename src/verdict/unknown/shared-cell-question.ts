/** Asks about the cells of a storage, power or switch column that `applySharedColumn` left open. */
import type { DesignDraft } from '../../design/commands/draft.ts';
import {
  groupHosts,
  groupingKinds,
  type GroupCell,
  type GroupingKind,
} from '../../design/commands/moving/group-hosts.ts';
import { replaceSharedCellFacts } from '../../design/lists/shared-columns.ts';
import { apiComponents } from '../../design/graph/domains.ts';
import {
  domainChain,
  domainOfKind,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import {
  listedUnknownFacts,
  type UnknownFact,
} from '../../design/model/provenance/unknown-facts.ts';
import { storageNamed } from '../../design/model/storage.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import { locationKey } from '../../design/model/wording/location-name.ts';
import { evaluateScenario } from '../analysis/evaluate.ts';
import { domainKindNoun } from '../analysis/words.ts';
import type { Definition, FurtherAnswer } from './definition.ts';

const texts = localizedTexts({
  crossing:
    'The {kinds} in your list overlap other locations, so Quorate cannot nest them and does not count their failures. Which of these applies?',
  fatal:
    'The {kinds} in your list overlap other locations, so Quorate cannot nest them. Losing {fatal} would take the API down. Which of these applies?',
  noFailure: 'the {kind} {names} {count|does|do} not fail',
  hasTwo: 'Each host has a second one',
  leaveOut: 'Ignore them',
  perZone: 'Each zone has its own',
  instead: 'Use them instead of the {others}',
});

function openCellsOf({ topology }: TopologyIndex, column: string | undefined): GroupCell[] {
  return listedUnknownFacts(topology).flatMap(({ fact, element = '', cell = '', ...entry }) =>
    fact === 'shared-cell' && entry.column === column ? { host: element, name: cell } : [],
  );
}

const groupsOf = (cells: readonly GroupCell[]) =>
  Array.from(groupBy(cells, ({ name }) => locationKey(name)).values(), (group) => ({
    name: group[0].name,
    hosts: group.map(({ host }) => host),
  }));

const stopsApi = (index: TopologyIndex, failed: readonly string[]): boolean =>
  evaluateScenario(index, { failed })[0]?.api === 'unavailable';

/** One fact for each column whose open cells can change the verdict. */
export function decisiveSharedCellFacts(index: TopologyIndex): UnknownFact[] {
  const ofApi = new Set(apiComponents(index).map(({ host }) => host));
  return ['storage', ...groupingKinds].flatMap((column) => {
    const cells = openCellsOf(index, column).filter(({ host }) => ofApi.has(host));
    const matters = column === 'storage' ? mayShareFatalStorage(index, cells) : cells.length > 0;
    return matters ? { fact: 'shared-cell' as const, column } : [];
  });
}

/** Whether the API would stop with a storage and its zones, if the hosts of `cells` were on it too. */
function mayShareFatalStorage(index: TopologyIndex, cells: readonly GroupCell[]): boolean {
  return groupsOf(cells).some(({ name, hosts }) => {
    const storage = storageNamed(index.topology.failureDomains, name)?.id ?? '';
    const users = index.hostsOn.get(storage) ?? [];
    const zones = users.flatMap((host) => domainOfKind(index, host, 'zone')?.id ?? []);
    return stopsApi(index, [storage, ...zones, ...hosts]);
  });
}

export function sharedCellQuestion(
  index: TopologyIndex,
  { column = '' }: UnknownFact,
): Definition | undefined {
  const cells = openCellsOf(index, column);
  if (cells.length === 0) return undefined;
  const close = (draft: DesignDraft): void =>
    replaceSharedCellFacts(draft, column, new Set(cells.map(({ host }) => host)));
  const kind = groupingKinds.find((each) => each === column);
  if (kind !== undefined) return crossingQuestion(index, kind, cells, close);
  const names = cells.map(({ host }) => index.hosts.get(host)?.name ?? '');
  return {
    question: { en: 'The storage column is blank for {names}. What does that mean?' },
    condition: { en: 'blank storage cells mean local disks' },
    data: { names: names.length > 4 ? [...names.slice(0, 4), '…'] : joinWithAnd(names) },
    yes: [{ en: 'Local disks' }, close],
    no: [
      { en: 'Same as the row above' },
      (draft) => {
        close(draft);
        for (const { name, hosts } of groupsOf(cells))
          draft.run({ type: 'set-storage', hosts, name });
      },
    ],
  };
}

function crossingQuestion(
  index: TopologyIndex,
  kind: GroupingKind,
  cells: readonly GroupCell[],
  close: (draft: DesignDraft) => void,
): Definition {
  const groups = groupsOf(cells);
  const fatal = groups.filter(({ hosts }) => stopsApi(index, hosts)).map(({ name }) => name);
  const names = fatal.length > 0 ? fatal : groups.map(({ name }) => name);
  const data = {
    kinds: domainKindNoun(kind, 2),
    kind: domainKindNoun(kind, names.length),
    fatal: fatal[0] ?? '',
    names: joinWithAnd(names),
    count: names.length,
  };
  const nest =
    (isPerZone: boolean, ids: readonly string[] = []) =>
    (draft: DesignDraft) => {
      close(draft);
      draft.run({ type: 'remove', ids });
      groupHosts(draft, kind, cells, isPerZone);
    };
  return {
    question: fatal.length > 0 ? texts.fatal : texts.crossing,
    condition: texts.noFailure,
    data,
    yes: [texts.hasTwo, close],
    // An answer whose edit is refused is not offered.
    further: (): FurtherAnswer[] => {
      const around = new Set(
        cells.flatMap(({ host }) => domainChain(index, index.hosts.get(host)?.failureDomain)),
      );
      const replacing = (['rack', ...groupingKinds] as const).flatMap((other): FurtherAnswer[] => {
        const ids = [...around].flatMap((each) => (each.kind === other ? each.id : []));
        const label = message(texts.instead, { others: domainKindNoun(other, 2) });
        return ids.length === 0 ? [] : [[label, nest(false, ids), `instead-of-${other}`]];
      });
      return [
        ...replacing,
        [message(texts.perZone), nest(true), 'per-zone'],
        ...(fatal.length > 0 ? [] : [[message(texts.leaveOut), close, 'unused'] as const]),
      ];
    },
  };
}
