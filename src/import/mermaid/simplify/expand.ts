import type {
  Flowchart,
  FlowchartEdge,
  FlowchartSubgraph,
  FlowchartVertex,
} from '../../flowchart.ts';
import { listedNames, singularLabel, componentOfRole, type LabelRole } from '../shapes/labels.ts';
import type { Outline } from './outline.ts';
import type { ShapeReading } from '../shapes/reading.ts';
import {
  addressesInLabel,
  firstLine,
  classifyBoxTitle,
  shapeNameFromLabel,
  type ShapeRole,
} from '../shapes/roles.ts';
import { parseWorkerCount } from '../own-views/view-habits.ts';
import { idOfCopy } from './flowchart-hosts.ts';

/** A diagram in which each shape represents one element. */
export interface Expansion {
  readonly flowchart: Flowchart;
  /** The role of each shape or subgraph. Those without a known role are missing. */
  readonly roleOf: ReadonlyMap<string, ShapeRole>;
  /** The original id in the text for each shape. */
  readonly originOf: ReadonlyMap<string, string>;
  /** Boxes that represent one host, according to a label. */
  readonly machines: ReadonlySet<string>;
  /** Labels whose count was ignored, because the diagram would become too large. */
  readonly notExpanded: readonly string[];
}

const mostShapes = 3_000;
const mostLines = 20_000;

/**
 * Expands the abbreviations of a diagram. `master ×3` becomes three shapes. A host whose label
 * lists programs becomes a box with these programs. A host's box with a count becomes that many
 * boxes.
 */
export function expandDiagramShorthand(
  outline: Outline,
  readings: ReadonlyMap<string, ShapeReading>,
): Expansion {
  return new Expander(outline, readings).expand();
}

class Expander implements Expansion {
  readonly #outline: Outline;
  readonly #readings: ReadonlyMap<string, ShapeReading>;
  readonly #vertices: FlowchartVertex[] = [];
  readonly #subgraphs: (Omit<FlowchartSubgraph, 'members'> & { members: string[] })[] = [];
  readonly #edges: FlowchartEdge[] = [];
  /** For each shape of the text, the shapes that replace it, including itself. */
  readonly #copies = new Map<string, string[]>();
  /** For each id, the enclosing box that has several copies. */
  readonly #copied = new Map<string, string>();
  readonly roleOf = new Map<string, ShapeRole>();
  readonly originOf = new Map<string, string>();
  readonly machines = new Set<string>();
  readonly notExpanded: string[] = [];
  /** VIPs that only appear in labels, by address. */
  readonly #vipAt = new Map<string, string>();
  #room: number;
  /**
   * The running total of workers from shapes such as `40 workers`, so that the next shape continues
   * the numbering.
   */
  #counted = 0;

  constructor(outline: Outline, readings: ReadonlyMap<string, ShapeReading>) {
    this.#outline = outline;
    this.#readings = readings;
    const { vertices, boxes } = outline;
    this.#room = mostShapes - vertices.size - boxes.size;
  }

  get flowchart(): Flowchart {
    const { direction } = this.#outline.flowchart;
    const textOrderOf = ({ id }: { readonly id: string }): number =>
      this.#outline.order.get(this.originOf.get(id) ?? id) ?? 0;
    const inOrder = <T extends { readonly id: string }>(list: readonly T[]): T[] =>
      list.toSorted((a, b) => textOrderOf(a) - textOrderOf(b));
    return {
      direction,
      vertices: inOrder(this.#vertices),
      edges: this.#edges,
      subgraphs: inOrder(this.#subgraphs),
    };
  }

  expand(): Expansion {
    const { boxes, free } = this.#outline;
    for (const vertex of free) this.#expandVertex(vertex, '', []);
    for (const box of boxes.values())
      if (box.parent === undefined) this.#expandBox(box.id, undefined);
    for (const edge of this.#outline.flowchart.edges) this.#expandEdge(edge);
    return this;
  }

  /**
   * Adds a box and its contents to the expanded diagram, once for each count in its title (`×3`).
   */
  #expandBox(id: string, parent: { members: string[]; suffix: string } | undefined): void {
    const box = this.#outline.boxes.get(id);
    if (box === undefined) return;
    const outer = parent?.suffix ?? '';
    const count = outer === '' ? this.#boxCopyCount(id) : 1;
    for (let n = 1; n <= count; n += 1) {
      const suffix = n === 1 ? outer : ` #${n}`;
      const own = `${id}${suffix}`;
      const title = count === 1 ? box.title : numberedLabel(box.title, n);
      const members: string[] = [];
      this.#subgraphs.push({ id: own, title, members });
      parent?.members.push(own);
      this.#recordOrigin(own, id);
      if (count > 1) this.machines.add(own);
      this.#assignBoxRoles(id, own, members);
      for (const vertex of box.vertices) this.#expandVertex(vertex, suffix, members);
      for (const inner of box.boxes) this.#expandBox(inner, { members, suffix });
    }
    if (count > 1) this.#markCopied(id, id);
  }

  #markCopied(id: string, copied: string): void {
    const box = this.#outline.boxes.get(id);
    for (const inner of [
      ...(box?.vertices.map((vertex) => vertex.id) ?? []),
      ...(box?.boxes ?? []),
    ]) {
      this.#copied.set(inner, copied);
      this.#markCopied(inner, copied);
    }
  }

  /** Sets the role of a box. If its title lists several programs, they become shapes in the box. */
  #assignBoxRoles(id: string, own: string, members: string[]): void {
    const reading = this.#readings.get(id);
    if (reading === undefined) return;
    const [first, ...more] = reading.roles;
    if (first === undefined) return;
    if (more.length === 0) {
      this.roleOf.set(own, first.role);
      return;
    }
    const title = this.#outline.boxes.get(id)?.title ?? '';
    if (this.#holdsRoles(id) || classifyBoxTitle(title) === 'several') return;
    this.machines.add(own);
    for (const each of reading.roles) this.#addRoleVertex(own, each.role, id, members);
  }

  #boxCopyCount(id: string): number {
    const reading = this.#readings.get(id);
    const count = Math.max(1, ...(reading?.roles.map((role) => role.count) ?? []));
    if (count === 1) return 1;
    const { shapes, kinds } = this.#summariseContents(id);
    // A box that already shows several elements is not multiplied.
    if (kinds.some((kind, at) => kinds.indexOf(kind) !== at)) return 1;
    return this.#reserveCopies(count, shapes + 1, this.#outline.boxes.get(id)?.title ?? id);
  }

  #summariseContents(id: string): { shapes: number; kinds: string[] } {
    const box = this.#outline.boxes.get(id);
    let shapes = 0;
    // Several processes of one master count only once.
    const kinds: string[] = [];
    const roles = new Set<ShapeRole>();
    for (const vertex of box?.vertices ?? []) {
      shapes += 1;
      for (const each of this.#readings.get(vertex.id)?.roles ?? []) {
        if (each.count > 1 || roles.has(each.role)) kinds.push(each.role);
        roles.add(each.role);
      }
    }
    kinds.push(...roles);
    for (const inner of box?.boxes ?? []) {
      const below = this.#summariseContents(inner);
      shapes += below.shapes + 1;
      kinds.push(...below.kinds);
      if (this.#readings.get(inner)?.domain !== undefined) kinds.push('domain', 'domain');
    }
    return { shapes, kinds };
  }

  #holdsRoles(id: string): boolean {
    return this.#summariseContents(id).kinds.length > 0;
  }

  #expandVertex(vertex: FlowchartVertex, suffix: string, members: string[]): void {
    const reading = this.#readings.get(vertex.id);
    const roles = reading?.roles ?? [];
    const own = `${vertex.id}${suffix}`;
    const [first, ...more] = roles;
    if (first === undefined || reading === undefined) {
      this.#addVertex({ ...vertex, id: own }, undefined, vertex.id, members);
      return;
    }
    const held = more.find((each) => each.role === 'vip');
    if (held !== undefined) {
      this.#addBalancerWithVip(vertex, own, roles, members);
    } else if (reading.apart) {
      roles.forEach((each, at) => {
        const start = at === 0 ? own : `${own} ${each.role}`;
        this.#addCopies({ ...vertex, id: start, label: each.text }, each, vertex.id, members);
      });
    } else if (more.length === 0) {
      this.#addCopies({ ...vertex, id: own }, first, vertex.id, members);
    } else {
      this.#addHostBoxes(vertex, own, roles, members);
    }
  }

  #addCopies(vertex: FlowchartVertex, role: LabelRole, origin: string, members: string[]): void {
    const count = this.#reserveCopies(role.count, 1, vertex.label);
    const addresses = addressRange(vertex.label, count);
    const isCount = parseWorkerCount(vertex.label) !== undefined;
    const before = isCount ? this.#counted : 0;
    if (isCount) this.#counted += count;
    for (let n = 1; n <= count; n += 1) {
      const id = idOfCopy(vertex.id, n);
      const host = vertex.hosts?.[n - 1];
      const unlisted =
        count === 1 ? vertex.label : numberedLabel(vertex.label, before + n, addresses[n - 1]);
      const label = host === undefined ? unlisted : `${host.name}\n${host.address ?? ''}`.trim();
      this.#addVertex({ ...vertex, id, label }, role.role, origin, members);
    }
  }

  /** Draws one or more hosts with the programs in their label. */
  #addHostBoxes(
    vertex: FlowchartVertex,
    own: string,
    roles: readonly LabelRole[],
    members: string[],
  ): void {
    const wanted = Math.max(...roles.map((each) => each.count));
    const count = this.#reserveCopies(wanted, roles.length + 1, vertex.label);
    const addresses = addressRange(vertex.label, count);
    for (let n = 1; n <= count; n += 1) {
      const id = n === 1 ? own : `${own} #${n}`;
      const title = count === 1 ? vertex.label : numberedLabel(vertex.label, n, addresses[n - 1]);
      const inside: string[] = [];
      this.#subgraphs.push({ id, title, members: inside });
      members.push(id);
      this.#recordOrigin(id, vertex.id);
      this.machines.add(id);
      for (const { role } of roles) this.#addRoleVertex(id, role, vertex.id, inside, vertex.label);
    }
  }

  #addRoleVertex(
    box: string,
    role: ShapeRole,
    origin: string,
    members: string[],
    label = '',
  ): void {
    const id = `${box} ${role}`;
    // Only a load balancer keeps the label, which can name its software.
    const text = componentOfRole(role) === 'load-balancer' ? label : '';
    this.#vertices.push({ id, label: text, shape: 'rect', classes: [] });
    members.push(id);
    this.roleOf.set(id, role);
    this.originOf.set(id, origin);
  }

  /** Draws a load balancer whose label also contains the VIP that it holds. */
  #addBalancerWithVip(
    vertex: FlowchartVertex,
    own: string,
    roles: readonly LabelRole[],
    members: string[],
  ): void {
    const at = vertex.label.search(/\bv-?ips?\b|virtual|floating|虚拟|浮动|漂移/i);
    const address = addressesInLabel(vertex.label.slice(Math.max(0, at)))[0];
    const rest = roles.filter(({ role }) => role !== 'vip');
    const label = address === undefined ? vertex.label : vertex.label.replace(address, '');
    const [first] = rest;
    if (first === undefined) return;
    this.#addCopies({ ...vertex, id: own, label }, first, vertex.id, members);
    const vip = `${own} vip`;
    const known = address === undefined ? undefined : this.#vipAt.get(address);
    if (known === undefined) {
      if (address !== undefined) this.#vipAt.set(address, vip);
      const shown = { ...vertex, id: vip, label: address === undefined ? 'VIP' : `VIP ${address}` };
      this.#vertices.push(shown);
      this.roleOf.set(vip, 'vip');
      this.originOf.set(vip, vertex.id);
    }
    const line = { from: known ?? vip, stroke: 'normal', arrows: 'to' } as const;
    for (const to of this.#copies.get(vertex.id) ?? [own]) this.#edges.push({ ...line, to });
  }

  #addVertex(
    vertex: FlowchartVertex,
    role: ShapeRole | undefined,
    origin: string,
    members: string[],
  ): void {
    this.#vertices.push(vertex);
    members.push(vertex.id);
    if (role !== undefined) this.roleOf.set(vertex.id, role);
    this.#recordOrigin(vertex.id, origin);
  }

  #recordOrigin(id: string, origin: string): void {
    this.originOf.set(id, origin);
    const copies = this.#copies.get(origin);
    if (copies === undefined) this.#copies.set(origin, [id]);
    else copies.push(id);
  }

  /** Returns the count, or 1 if the diagram would become too large. */
  #reserveCopies(count: number, shapes: number, label: string): number {
    if (count <= 1) return 1;
    const cost = (count - 1) * shapes;
    if (cost > this.#room) {
      this.notExpanded.push(label);
      return 1;
    }
    this.#room -= cost;
    return count;
  }

  #expandEdge(edge: FlowchartEdge): void {
    const froms = this.#copies.get(edge.from) ?? [edge.from];
    const tos = this.#copies.get(edge.to) ?? [edge.to];
    if (froms.length === 1 && tos.length === 1) {
      this.#edges.push(edge);
      return;
    }
    // An edge inside a copied box is repeated within each copy. Other edges connect all pairs of
    // copies.
    const inside =
      this.#copied.has(edge.from) && this.#copied.get(edge.from) === this.#copied.get(edge.to);
    const pairs = inside
      ? froms.map((from, at) => [from, tos[at] ?? tos[0] ?? edge.to] as const)
      : froms.flatMap((from) => tos.map((to) => [from, to] as const));
    if (this.#edges.length + pairs.length > mostLines) {
      this.#edges.push(edge);
      return;
    }
    for (const [from, to] of pairs) this.#edges.push({ ...edge, from, to, drawn: edge });
  }
}

/** The n-th of several: `Worker nodes (4)` → `Worker node 2`. */
function numberedLabel(label: string, n: number, address?: string): string {
  const name =
    shapeNameFromLabel(firstLine(singularLabel(label))) || shapeNameFromLabel(singularLabel(label));
  const shown = listedNames(label)[n - 1] ?? `${name} ${n}`.trim();
  return address === undefined ? shown : `${shown}\n${address}`;
}

/** Returns the addresses of `count` hosts, if the label lists that many or has a range of them. */
function addressRange(label: string, count: number): readonly string[] {
  const listed = addressesInLabel(label);
  if (listed.length === count) return listed;
  const [, net = '', from = '', to = ''] =
    /(?<![\d.])((?:\d{1,3}\.){3})(\d{1,3})\s*(?:-|–|~|\.{2,3}|至|到)\s*(?:(?:\d{1,3}\.){3})?(\d{1,3})(?![\d.])/.exec(
      label,
    ) ?? [];
  if (net === '' || Number(to) - Number(from) + 1 !== count || Number(to) > 254) return [];
  return Array.from({ length: count }, (_, at) => `${net}${Number(from) + at}`);
}
