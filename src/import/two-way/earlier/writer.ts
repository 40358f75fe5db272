import { isDevice } from '../../../design/model/load-balancing/devices.ts';
import { failureDomainKinds } from '../../../design/model/schema/places.ts';
import { isLosslessAsMermaidId, mermaidId } from '../../../format/mermaid-id.ts';
import {
  mermaidIds,
  printMermaidFlowchart,
  type MermaidFlowchart,
  type MermaidStatement,
} from '../../../format/print-mermaid.ts';
import {
  domainChain,
  nodeAddress,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import {
  message,
  renderMessage,
  type Localized,
  type MessageData,
} from '../../../design/model/message.ts';
import type { FailureDomain, Host, Topology } from '../../../design/model/topology.ts';
import {
  type HostsOfShapes,
  appendHostListComments,
} from '../../../picture/mermaid/counted-hosts.ts';
import { diagramLimits, meaningOfElements, mermaidBox } from '../../../picture/mermaid/drawing.ts';
import { withNotes } from '../../../picture/mermaid/notes.ts';
import { assignStableNumbers } from '../../../picture/mermaid/numbers.ts';
import { edgeCount, withoutClasses } from '../../../picture/mermaid/statements.ts';
import type { Diagram, EarlierOptions, ShapeMeaning } from '../../../picture/mermaid/view.ts';

const longestName = 60;
/**
 * The maximum length of a Mermaid ID before a number is appended. A printed ID has at most 63
 * characters.
 */
const longestId = 56;
/**
 * The prefix lengths to try when a long name is shortened in the middle. The first that gives a
 * unique name is used.
 */
const cutsInName = [29, 14, 44, 4, 54];

/**
 * Collects the Mermaid statements of a view, with the IDs and names that an earlier release used.
 */
export class EarlierWriter {
  readonly options: EarlierOptions;
  readonly statements: MermaidStatement[] = [];
  readonly counted: HostsOfShapes = new Map();
  readonly #ids = new Set<string>();
  readonly #meanings = new Map<string, ShapeMeaning>();
  readonly #lastSuffix = new Map<string, number>();
  readonly #zones = new Map<string, FailureDomain>();
  /** Maps each shortened name to its full name. */
  readonly #shortNames = new Map<string, string>();

  readonly #domainNumbers: ReadonlyMap<string, number>;

  readonly #hostIds = new Map<string, string>();

  constructor(options: EarlierOptions, { hosts, failureDomains: domains }: Topology) {
    this.options = options;
    // All hosts get their ids first, so that these do not depend on what else a view shows.
    for (const host of options.beforeHostIds === true ? [] : hosts) {
      this.#hostIds.set(
        host.id,
        this.newId(isLosslessAsMermaidId(host.name) ? host.name.trim() || host.id : host.id),
      );
    }
    this.#domainNumbers = new Map(
      failureDomainKinds.flatMap((kind) => [
        ...assignStableNumbers(domains.filter((each) => each.kind === kind)),
      ]),
    );
  }

  /**
   * Returns a unique Mermaid ID for `name`, adding a number if it is taken. A name with unsupported
   * letters is replaced by the element's ID, which unlike a number stays the same when other
   * elements change.
   */
  newId(name: string, meaning?: ShapeMeaning): string {
    const [element] = meaning?.elements ?? [];
    const keepsName =
      element === undefined || this.options.former === true || isLosslessAsMermaidId(name);
    const isEarlier = this.options.beforeHostIds === true;
    // Compares IDs case-insensitively, so that “LB” cannot take the printed ID of the host “lb”.
    const keyOf = (id: string): string => (isEarlier ? id : id.toLowerCase());
    const given = keepsName ? name : element;
    const wanted = isEarlier ? given : mermaidId(mermaidId(given).slice(0, longestId));
    let id = wanted;
    let n = this.#lastSuffix.get(wanted) ?? 1;
    while (this.#ids.has(keyOf(id))) {
      n += 1;
      id = `${wanted}-${n}`;
    }
    this.#lastSuffix.set(wanted, n);
    this.#ids.add(keyOf(id));
    if (meaning !== undefined) this.#meanings.set(id, meaning);
    return id;
  }

  /** The id of a host, which is the same in all views. */
  hostId(host: Host, meaning: ShapeMeaning): string {
    const id = this.#hostIds.get(host.id);
    if (id === undefined) return this.newId(this.nameOf(host), meaning);
    this.#meanings.set(id, meaning);
    return id;
  }

  /**
   * Returns the ID for a failure domain's box. It includes the kind if the name does not, as in
   * `zone1[FRA-1]`.
   */
  domainId(domain: FailureDomain): string {
    const name = this.nameOf(domain);
    const saysKind = name.toLowerCase().includes(domain.kind) || this.options.beforeNotes === true;
    const number = this.#domainNumbers.get(domain.id) ?? 0;
    return this.newId(saysKind ? name : `${domain.kind}${number}`, meaningOfElements(domain));
  }

  /** The first shape that represents an element as a whole. */
  shapeOf(element: string): string | undefined {
    return [...this.#meanings].find(
      ([, each]) => !each.part && each.elements.includes(element),
    )?.[0];
  }

  /** Returns an element's name, or its id if it has none, shortened to fit into a box. */
  nameOf(element: { readonly id: string; readonly name: string }): string {
    return this.shorten(element.name.trim() === '' ? element.id : element.name);
  }

  /** Records the zone of a shape, for earlier drawings with a box around each zone. */
  recordZone(shape: string, index: TopologyIndex, host: Host | undefined): void {
    if (this.options.grouping !== 'zone' || host === undefined) return;
    const chain = domainChain(index, host.failureDomain);
    const zone = chain.find(({ kind }) => kind === 'zone') ?? chain.at(-1);
    if (zone !== undefined) this.#zones.set(shape, zone);
  }

  get hasZones(): boolean {
    return this.#zones.size > 0;
  }

  /** Returns a title on one line, followed by the host's address if the diagram shows addresses. */
  titleWithAddress(title: string, host: Host | undefined): string {
    const address = this.addressOf(host);
    return address === undefined ? title : `${title} (${address})`;
  }

  /**
   * Like {@link titleWithAddress}, but with the address on its own line. An appliance gets “your device”
   * instead.
   */
  labelWithAddress(label: string, host: Host | undefined): string {
    if (host !== undefined && isDevice(host.id)) return `${label}\nyour device`;
    const address = this.addressOf(host);
    return address === undefined ? label : `${label}\n${address}`;
  }

  addressOf(host: Host | undefined): string | undefined {
    if (this.options.detail !== 'addresses') return undefined;
    const address = nodeAddress(host);
    return address === undefined || address.trim() === '' ? undefined : this.shorten(address);
  }

  /** Returns a name that fits into a box. Different names stay different. */
  shorten(text: string): string {
    const characters = [...text];
    if (characters.length <= longestName) return text;
    const cut = (head: number, end: string): string =>
      `${characters.slice(0, head).join('')}…${end}`;
    const candidates =
      this.options.former === true
        ? [cut(longestName - 1, '')]
        : cutsInName.map((head) =>
            cut(head, characters.slice(characters.length - longestName + 1 + head).join('')),
          );
    const isAvailable = (short: string): boolean => (this.#shortNames.get(short) ?? text) === text;
    let short = candidates.find(isAvailable) ?? candidates[0] ?? text;
    for (let n = 2; this.options.former !== true && !isAvailable(short); n += 1) {
      short = cut(longestName - 5, ` ${n}`);
    }
    this.#shortNames.set(short, text);
    return short;
  }

  translate(text: Localized, data?: MessageData): string {
    return renderMessage(message(text, data), this.options.language);
  }

  /** Ignores remarks, because this diagram is only used for comparison and never shown. */
  addNote(): void {}

  /**
   * The finished text, and whether it is within {@link diagramLimits}.
   * @param noted the design whose notes are drawn
   */
  finish(noted?: TopologyIndex): { readonly diagram: Diagram; readonly fits: boolean } {
    const grouped = this.hasZones ? this.#groupedByZone() : this.statements;
    const plain = this.options.colours ? grouped : withoutClasses(grouped);
    const known = { meanings: this.#meanings, id: this.newId.bind(this) };
    const statements = noted === undefined ? plain : withNotes(plain, noted, known);
    const chart: MermaidFlowchart = {
      direction: this.options.direction,
      statements,
    };
    const text = printMermaidFlowchart(chart);
    const printed = mermaidIds(chart);
    const shapes = new Map(
      [...this.#meanings].flatMap(([id, meaning]) => {
        const inText = printed.get(id);
        return inText === undefined ? [] : [[inText, meaning] as const];
      }),
    );
    const diagram = { text, shapes, notes: [] };
    return {
      diagram: appendHostListComments(diagram, this.counted, diagramLimits.characters),
      fits: text.length <= diagramLimits.characters && edgeCount(statements) <= diagramLimits.edges,
    };
  }

  /** Returns the statements with their top-level shapes grouped into one box per zone. */
  #groupedByZone(): MermaidStatement[] {
    const inside = new Map<string, MermaidStatement[]>();
    const statements: MermaidStatement[] = [];
    for (const statement of this.statements) {
      const zone =
        statement.kind === 'vertex' || statement.kind === 'subgraph'
          ? this.#zones.get(statement.id)
          : undefined;
      if (zone === undefined) {
        statements.push(statement);
        continue;
      }
      const known = inside.get(zone.id);
      if (known !== undefined) {
        known.push(statement);
        continue;
      }
      const children = [statement];
      inside.set(zone.id, children);
      const name = this.nameOf(zone);
      statements.push(mermaidBox(this.domainId(zone), name, children));
    }
    return statements;
  }
}
