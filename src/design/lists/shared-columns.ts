/** Applies the columns of a list that name a storage, a power domain or a switch, once its hosts are placed. */
import { indexTopology } from '../graph/topology-index.ts';
import { canonicalIp } from '../model/network/ip.ts';
import { listedUnknownFacts, type UnknownFact } from '../model/provenance/unknown-facts.ts';
import type { Topology } from '../model/topology.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { DesignDraft } from '../commands/draft.ts';
import {
  groupHosts,
  groupingKinds,
  type GroupCell,
  type GroupingKind,
} from '../commands/moving/group-hosts.ts';
import type { TypedList } from './list-row.ts';
import { localDisk, locationInCell, plainWord, sharedFields } from './words.ts';

export type SharedField = (typeof sharedFields)[number];

/** Matches a cell such as `A+B`. That host has two feeds or uplinks, and fails with neither. */
const namesTwo = /\S ?[+&,] ?\S|\sand\s|^(?:both|dual|双路|双上联)$/i;

export function withSharedColumns(design: Topology, { table, rows }: TypedList): Topology {
  const fields = sharedFields.filter((field) => table.fields.includes(field));
  if (fields.length === 0) return design;
  const ids = new Map(
    design.hosts.flatMap(({ id, name, addresses }) =>
      [plainWord(name), ...addresses].map((key) => [key, id]),
    ),
  );
  const draft = new DesignDraft(indexTopology(design));
  for (const field of fields) {
    const cells = rows.flatMap(
      ({ host, name, addresses: [address = ''], cells: own, isUnusable }) => {
        const id = ids.get(plainWord(host || name)) ?? ids.get(canonicalIp(address) ?? address);
        return id === undefined || isUnusable ? [] : { host: id, name: own[field] ?? '' };
      },
    );
    // A host can have several rows, of which only one fills the cell.
    const filled = new Set(cells.flatMap(({ host, name }) => (name === '' ? [] : host)));
    applySharedColumn(
      draft,
      field,
      cells.filter(({ host, name }) => name !== '' || !filled.has(host)),
    );
  }
  return draft.index.topology;
}

/**
 * Applies the cells of one column, in the order of their rows. What they leave open, or the nesting
 * cannot hold, becomes a `shared-cell` fact, so that the verdict asks about it.
 */
export function applySharedColumn(
  draft: DesignDraft,
  field: SharedField,
  cells: readonly GroupCell[],
): void {
  const kind = groupingKinds.find((each) => each === field);
  const open = kind === undefined ? applyStorage(draft, cells) : applyGroups(draft, kind, cells);
  const hosts = new Set(cells.map(({ host }) => host));
  replaceSharedCellFacts(draft, field, hosts, open);
}

/** Removes the `shared-cell` facts of `hosts` in one column, and adds those for the `open` cells. */
export function replaceSharedCellFacts(
  draft: DesignDraft,
  column: string,
  hosts: ReadonlySet<string>,
  open: readonly GroupCell[] = [],
): void {
  const { topology } = draft.index;
  const old = new Set<unknown>(
    listedUnknownFacts(topology).filter(
      (each) =>
        each.fact === 'shared-cell' && each.column === column && hosts.has(each.element ?? ''),
    ),
  );
  const unknown = [
    ...(topology.checks.unknown ?? []).filter((each) => !old.has(each)),
    ...open.map(({ host, name }): UnknownFact => ({
      fact: 'shared-cell',
      element: host,
      column,
      cell: name.slice(0, 100),
    })),
  ];
  draft.run({
    type: 'update-settings',
    part: 'checks',
    patch: { unknown: unknown.length > 0 ? unknown : undefined },
  });
}

/**
 * The storage in a cell, which is empty for local disks. Of a volume such as `[nas01] cp1/cp1.vmx` or
 * `nas01:vm-101-disk-0`, that is the datastore.
 */
export function storageIn(cell = ''): string {
  const name = locationInCell('zone', cell).replace(/^\[([^\]]+)\].*|^([\w.-]+):\S.*/s, '$1$2');
  return localDisk.test(name) ? '' : name;
}

/** Returns the empty cells below a storage, with its name. They mean local disks, unless they are merged cells. */
function applyStorage(draft: DesignDraft, cells: readonly GroupCell[]): GroupCell[] {
  for (const [name, group] of groupBy(cells, (each) => storageIn(each.name))) {
    // An empty cell does not remove the storage of a host, but a word such as “local” does.
    const hosts = group.flatMap((each) => (each.name === '' ? [] : each.host));
    draft.run({ type: 'set-storage', hosts, name });
  }
  let above = '';
  return cells.flatMap(({ host, name }) => {
    if (name !== '') above = storageIn(name);
    const isOpen =
      name === '' && above !== '' && draft.index.hosts.get(host)?.storage === undefined;
    return isOpen ? { host, name: above } : [];
  });
}

/** Returns all named cells if the nesting cannot hold them, and then changes nothing. */
function applyGroups(
  draft: DesignDraft,
  kind: GroupingKind,
  cells: readonly GroupCell[],
): GroupCell[] {
  const named = cells.filter(
    ({ name }) => locationInCell('zone', name) !== '' && !namesTwo.test(name),
  );
  const trial = new DesignDraft(draft.index);
  groupHosts(trial, kind, named);
  draft.adopt(trial);
  return trial.refused ? named : [];
}
