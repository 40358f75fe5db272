import { localizedTexts, message, type Message } from '../model/message.ts';
import type { Host, Topology } from '../model/topology.ts';
import { EditRefusal, refuseCommand } from '../commands/definition.ts';
import { documentProblem } from '../commands/support/validate-document.ts';
import { withListedSubnets, subnetsInRows } from './listed-subnets.ts';
import { type ListRow, type RowProblem, isEndpointRow } from './list-row.ts';
import { withHostNames, rolesByRank } from './match-hosts.ts';
import { RowPlan } from './row-plan.ts';
import { hasPlaceholderName, withNewPlaceholders } from '../model/provenance/placeholders.ts';
import { isNeutralName } from '../model/provenance/suggested-names.ts';

const texts = localizedTexts({
  label: 'Paste {count} {count|row|rows}',
  noName:
    'Nothing can be pasted, because there is no name column. Select the column that contains the names, or add one with the header “name”.',
  twice: 'Row {row} already lists {name} with the same role. Keep only one of the two rows.',
});

/** The name of the undo step. */
export const pasteLabel = (count: number): Message => message(texts.label, { count });

export interface PlannedRow {
  /** The name that the row's element gets. */
  readonly name: string;
  /** `wrong`: nothing in the row is used. */
  readonly change: 'add' | 'change' | 'same' | 'skip' | 'wrong';
  readonly problems: readonly RowProblem[];
}

export interface TablePlan {
  /** A problem that prevents pasting the whole table. */
  readonly problem: Message | undefined;
  readonly rows: readonly PlannedRow[];
  /** The design with all valid rows. */
  readonly after: Topology;
  /** The ids of the elements that the rows name. */
  readonly listed: ReadonlySet<string>;
}

/** Masters come first, because etcd and load balancers adapt to them. Endpoints lead to all hosts. */
const planningRank = (row: ListRow): number =>
  [...rolesByRank.map((kind) => row.roles.includes(kind)), !isEndpointRow(row), true].indexOf(true);

/**
 * Pastes rows into a design. A row takes the host of its name, else the next placeholder host of its
 * role, else it adds one. Missing failure domains are added. An empty cell changes nothing, and nor
 * does a row with a problem.
 * @param isWhole whether the rows replace the hosts and endpoints of the design
 */
export function planTablePaste(
  design: Topology,
  given: readonly ListRow[],
  isWhole = false,
): TablePlan {
  const rows = withHostNames(design, given);
  const plan = new RowPlan(design, rows, isWhole);
  const { listed } = plan;
  if (given.every(({ cells, roles }) => cells.name === undefined && !roles[0]))
    return { problem: message(texts.noName), rows: [], after: design, listed };
  const seen = new Map<string, number>();
  const planned: PlannedRow[] = [];
  const sorted = [...rows.entries()].toSorted(([, a], [, b]) => planningRank(a) - planningRank(b));
  // A new design numbers the hosts of its load balancers first, because the IDs of answers must stay.
  const firstHosts = rows.flatMap((row, at): [number, ListRow][] =>
    isWhole && !design.hosts[0] && row.roles.includes('load-balancer') && !isEndpointRow(row)
      ? [[at, { ...row, name: row.host || row.name, roles: ['host'] }]]
      : [],
  );
  for (const [at, row] of [...firstHosts, ...sorted]) {
    const { name, problems } = row;
    planned[at] = { name, change: row.isSkipped ? 'skip' : 'wrong', problems };
    if (row.isUnusable || problems[0]) continue;
    const key = [name, row.host, row.roles, isWhole && row.addresses].join();
    try {
      const first = seen.get(key.toLowerCase());
      if (first) refuseCommand(texts.twice, { row: first, name });
      seen.set(key.toLowerCase(), at + 1);
      planned[at] = { name, change: plan.planRow(row), problems };
    } catch (error) {
      if (!(error instanceof EditRefusal)) throw error;
      planned[at] = { name, change: 'wrong', problems: [{ field: 'name', message: error.reason }] };
    }
  }
  const filled = withInventedNamesOpen(plan.finish(), design, given);
  const after = withListedSubnets(filled, subnetsInRows(rows));
  // Valid rows can still exceed the limits of the whole design.
  return { problem: documentProblem(after), rows: planned, after, listed };
}

/** Makes a placeholder of each host name that neither the list nor the design `before` it has given. */
function withInventedNamesOpen(
  design: Topology,
  before: Topology,
  rows: readonly ListRow[],
): Topology {
  const given = new Set(
    [
      ...rows.flatMap(({ name, host, hasInventedName }) => (hasInventedName ? [] : [name, host])),
      ...before.hosts.flatMap((host) => (hasPlaceholderName(host) ? [] : host.name)),
    ].map((name) => name.toLowerCase()),
  );
  const isOpen = (host: Host): boolean =>
    isNeutralName(host.name) && !given.has(host.name) && !hasPlaceholderName(host);
  if (!design.hosts.some(isOpen)) return design;
  const hosts = design.hosts.map((host) =>
    isOpen(host) ? withNewPlaceholders({ ...host, name: '' }, host) : host,
  );
  return { ...design, hosts };
}
