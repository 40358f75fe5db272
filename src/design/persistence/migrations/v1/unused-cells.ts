import { createCellMask } from '../../../model/provenance/unused-cells.ts';
import { privateValueKey, unusedCellFact } from '../../../model/provenance/private-values.ts';
import { shapeColumn } from '../../../model/provenance/unknown-facts.ts';
import { isRecord, type Fields } from '../../../model/utils/is-record.ts';

const recordsIn = (list: unknown): Fields[] => (Array.isArray(list) ? list.filter(isRecord) : []);

/** Matches the cell that v1 stored for the environment in a master's name, or `…` for none. */
const environmentCell = /^(?:…|(?:(?:prod|prd|test|tst|dev|stage?|stg|uat|qa|lab)-?)+)$/;

/**
 * Turns the unused cells of a list that v1 stored in `checks.unknown` into private values, because
 * they can be passwords. Each question withholds green as before: one about a column shows which
 * hosts share a value, and one about a state or about environments becomes an entry of `checks.leftOut`.
 */
export const withPrivateCells = (document: Fields): Fields =>
  withPrivateCellsInQuestions(withPrivateComments(document));

/** Names the comments of a hosts file in `checks.leftOut` by the numbers of their lines. */
function withPrivateComments(document: Fields): Fields {
  const { checks } = document;
  const isComment = (entry: unknown): entry is Fields =>
    isRecord(entry) && entry['kind'] === 'comment';
  if (!isRecord(checks) || !recordsIn(checks['leftOut']).some(isComment)) return document;
  const leftOut = (checks['leftOut'] as unknown[]).map((entry) =>
    isComment(entry)
      ? {
          ...entry,
          kind: 'guessed-line',
          about: /:(\d+)$/.exec(String(entry['place']))?.[1] ?? '?',
          ...(typeof entry['about'] === 'string' && { [privateValueKey]: entry['about'] }),
        }
      : entry,
  );
  return { ...document, checks: { ...checks, leftOut } };
}

function withPrivateCellsInQuestions(document: Fields): Fields {
  const { checks, hosts, components } = document;
  if (!isRecord(checks) || !Array.isArray(checks['unknown'])) return document;
  const stored: readonly unknown[] = checks['unknown'];
  const names = new Map(recordsIn(hosts).map(({ id, name }) => [id, String(name)]));
  const hostsWith = (isKind: (kind: unknown) => boolean) =>
    new Set(recordsIn(components).flatMap(({ kind, host }) => (isKind(kind) ? [host] : [])));
  const ofApi = hostsWith((kind) => kind !== 'worker');
  const mixed = columnsOfEnvironments(
    recordsIn(stored),
    hostsWith((kind) => kind === 'control-plane'),
  );
  const mask = createCellMask();
  const added = new Map<string, Record<string, string>>();
  const unknown = stored.flatMap((entry) => {
    if (!isRecord(entry)) return [entry];
    const { fact, element, column, cell } = entry;
    if (typeof column !== 'string' || typeof cell !== 'string') return [entry];
    const about = names.get(element) ?? String(element);
    const kind =
      fact === 'in-service'
        ? 'guessed-state'
        : fact === 'column' && mixed.has(column) && 'guessed-cluster';
    if (kind && cell !== '' && ofApi.has(element)) {
      const key = `${kind} ${about}`;
      const cells = [added.get(key)?.[privateValueKey] ?? [], `${column}: ${cell}`].flat();
      added.set(key, { kind, place: column, about, [privateValueKey]: cells.join('; ') });
      return [];
    }
    const isOfUnusedColumn =
      fact === 'merged-cells' && !/^(?:region|zone|rack|hypervisor)$/.test(column);
    if (kind || fact === 'name-part' || isOfUnusedColumn) {
      const { cell: _, ...rest } = entry;
      return cell === '' ? [] : [{ ...rest, fact: unusedCellFact, [privateValueKey]: cell }];
    }
    const masked =
      fact === 'column' && cell !== '' && !column.startsWith(shapeColumn)
        ? mask(column, cell, about)
        : cell;
    return [masked === cell ? entry : { ...entry, cell: masked, [privateValueKey]: cell }];
  });
  if (stored.every((entry, at) => entry === unknown[at])) return document;
  const { leftOut = [] } = checks;
  const changed = {
    ...checks,
    unknown,
    ...(added.size > 0 &&
      Array.isArray(leftOut) && { leftOut: [...(leftOut as unknown[]), ...added.values()] }),
  };
  const { unknown: _empty, ...rest } = changed;
  return { ...document, checks: unknown.length > 0 ? changed : rest };
}

/** The columns in which the masters have different environments, such as `prod` and `test`. */
function columnsOfEnvironments(
  entries: readonly Fields[],
  masters: ReadonlySet<unknown>,
): Set<unknown> {
  const own = entries.filter(({ fact, element }) => fact === 'column' && masters.has(element));
  return new Set(
    [...new Set(own.map(({ column }) => column))].filter((column) => {
      const cells = new Set(
        own.flatMap((each) => (each['column'] === column ? String(each['cell']) : [])),
      );
      return cells.size > 1 && [...cells].every((cell) => environmentCell.test(cell));
    }),
  );
}
