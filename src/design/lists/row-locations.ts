import { domainChain, indexTopology } from '../graph/topology-index.ts';
import type { FailureDomain, FailureDomainKind, Host, Topology } from '../model/topology.ts';
import { locationKey } from '../model/wording/location-name.ts';
import { applyOrThrow } from '../commands/apply.ts';
import type { ListRow } from './list-row.ts';
import type { Cells } from './merged-cells.ts';
import { locationInCell, placeFields } from './words.ts';

export interface ListedLocation {
  readonly kind: FailureDomainKind;
  readonly name: string;
}

const keyOf = ({ kind, name }: ListedLocation): string => `${kind} ${locationKey(name)}`;

/** The locations that `cells` name, the outermost first. */
const locationsIn = (cells: Cells): ListedLocation[] =>
  placeFields.flatMap((kind) => {
    const name = locationInCell(kind, cells[kind]);
    return name === '' ? [] : { kind, name };
  });

/** Finds or adds the locations that the rows of one list name. */
export class RowLocations {
  /** The first spelling of each location in the list. */
  readonly #spellings;
  readonly #isWhole;
  readonly #listed;
  /** The ids of the locations that earlier rows have named, by the name and the location around it. */
  readonly #found = new Map<string, string>();

  /** @param listed gets the id of each location that a row names */
  constructor(rows: readonly ListRow[], isWhole: boolean, listed: Set<string>) {
    const all = rows.flatMap(({ cells }) => locationsIn(cells));
    this.#spellings = new Map(all.toReversed().map((each) => [keyOf(each), each.name]));
    this.#isWhole = isWhole;
    this.#listed = listed;
  }

  /** Call this after locations were moved, or an edit was taken back. */
  forget(): void {
    this.#found.clear();
  }

  /** Whether `host` is directly in the locations that `cells` name, or they name none. */
  isWhere(design: Topology, host: Host, cells: Cells): boolean {
    const chain = domainChain(indexTopology(design), host.failureDomain).map(keyOf);
    return locationsIn(cells)
      .toReversed()
      .every((each, at) => keyOf(each) === chain[at]);
  }

  /** The design with the locations of `cells` and with `own` inside them, and the id of the innermost. */
  ensure(design: Topology, cells: Cells, own?: ListedLocation) {
    let [topology, place]: [Topology, string | undefined] = [design, undefined];
    for (const location of [...locationsIn(cells), ...(own ? [own] : [])]) {
      const key = `${place} ${keyOf(location)}`;
      if (!this.#found.has(key)) {
        const [edited, id] = this.#ensureOne(topology, location, place);
        topology = edited;
        this.#found.set(key, id);
        this.#listed.add(id);
      }
      place = this.#found.get(key);
    }
    return { topology, place };
  }

  /** Finds the location with this name, preferably inside `inside`, or adds a new one. */
  #ensureOne(
    design: Topology,
    location: ListedLocation,
    inside: string | undefined,
  ): [Topology, string] {
    const { kind } = location;
    const key = locationKey(location.name);
    const name = this.#spellings.get(keyOf(location)) ?? location.name;
    const called = design.failureDomains.filter(
      (each) => each.kind === kind && locationKey(each.name) === key,
    );
    const isWithin = ({ id }: FailureDomain): boolean =>
      !inside || domainChain(indexTopology(design), id).some((each) => each.id === inside);
    // A rack of that name elsewhere is another one, because each zone often has its own `rack-1`.
    const domain =
      called.find(({ parent }) => parent === inside) ??
      called.find((each) => !this.#isWhole && isWithin(each)) ??
      called.find(({ id, parent }) => !this.#listed.has(id) && !(parent && kind === 'rack'));
    if (domain === undefined) {
      const added = applyOrThrow(design, {
        type: 'add-failure-domain',
        kind,
        name,
        ...(inside && { parent: inside }),
      });
      return [added, added.failureDomains.at(-1)!.id];
    }
    const { id, parent } = domain;
    if (domain.placeholders)
      design = applyOrThrow(design, { type: 'keep', values: [[id, domain.name]] });
    const moved =
      inside && !parent
        ? applyOrThrow(design, { type: 'move-failure-domain', domain: id, parent: inside })
        : design;
    return [this.#isWhole ? applyOrThrow(moved, { type: 'rename', id, name }) : moved, id];
  }
}
