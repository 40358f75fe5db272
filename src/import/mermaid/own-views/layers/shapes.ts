import { ipFamily } from '../../../../design/model/network/ip.ts';
import { softwareNames } from '../../../../design/model/load-balancing/load-balancer-settings.ts';
import { endpointKindHas } from '../../../../design/model/schema/endpoint-traits.ts';
import type { ComponentKind } from '../../../../design/model/topology.ts';
import { mermaidId } from '../../../../format/mermaid-id.ts';
import { processNames } from '../../../../picture/mermaid/words.ts';
import type {
  Flowchart,
  FlowchartSubgraph,
  FlowchartVertex,
  NamedPlace,
  StatedFacts,
} from '../../../flowchart.ts';
import { parseLocationLine } from '../../simplify/flowchart-places.ts';
import { firstLine } from '../../shapes/roles.ts';
import { parseWorkerCount } from '../view-habits.ts';
import {
  parseEndpointKindWords,
  layerPatterns,
  nameAfterOn,
  portSetting,
  softwareSetting,
} from './words.ts';

/**
 * One layer of a layered diagram, such as the masters: its subgraph, and its shapes in text order.
 */
export interface TextLayer {
  readonly frame: FlowchartSubgraph;
  readonly kind: ComponentKind | 'device' | 'empty';
  readonly shapes: readonly FlowchartVertex[];
}

type LayerShapes = Omit<TextLayer, 'frame'>;

export type StatedVertex = FlowchartVertex & { readonly stated: StatedFacts };

/** Resolves the host names that labels and arrows use in a layered diagram. */
export class LayerHosts {
  readonly #byName = new Map<string, FlowchartVertex>();
  readonly #endings: readonly string[];

  /**
   * @param earlier the layers before an edit, because other labels may still use a host's old name
   */
  constructor(
    layers: readonly LayerShapes[],
    endings: readonly string[],
    earlier: readonly LayerShapes[],
  ) {
    this.#endings = endings;
    // Indexes masters and etcd first, so that a co-located component with the same name does not
    // shadow its host.
    const shapes = layers
      .toSorted((a, b) => layerPriorityOf(a) - layerPriorityOf(b))
      .flatMap((layer) => layer.shapes);
    const named = shapes.filter(({ label }) => !layerPatterns.on.test(label));
    // Indexes by label, then by shape ID. After a label is renamed, other labels still use the old
    // name, which is the ID.
    for (const keyOf of [
      ({ label }: FlowchartVertex) => firstLine(label),
      ({ id }: FlowchartVertex) => id,
    ]) {
      for (const shape of named)
        if (!this.#byName.has(keyOf(shape))) this.#byName.set(keyOf(shape), shape);
    }
    for (const was of earlier.flatMap((layer) => layer.shapes)) {
      const name = firstLine(was.label);
      if (!this.#byName.has(name))
        this.#byName.set(name, named.find(({ id }) => id === was.id) ?? was);
    }
  }

  /**
   * Returns the full name, with its DNS suffix, of the host called `name`. Undefined if it has no
   * shape.
   */
  findFullName(name: string | undefined): string | undefined {
    if (name === undefined) return undefined;
    const keys = [name, ...this.#endings.map((ending) => mermaidId(name + ending))];
    const [shape] = keys.flatMap((key) => this.#byName.get(key) ?? []);
    return shape && this.nameOf(shape);
  }

  nameOf({ id, label }: FlowchartVertex): string {
    return withSuffixOfId(firstLine(label), id, this.#endings);
  }
}

/** Returns `name` with the DNS suffix found in its shape's ID: `cp-1.corp` for `cp-1-corp[cp-1]`. */
function withSuffixOfId(name: string, id: string, endings: readonly string[]): string {
  if (name.includes('.')) return name;
  const matchesId = (ending: string): boolean =>
    id.endsWith(mermaidId(`a${ending}`).slice(1)) ||
    // A long ID is truncated, so a prefix also matches.
    (id.length > mermaidId(name).length && mermaidId(name + ending).startsWith(id));
  return name + (endings.filter(matchesId).toSorted((a, b) => b.length - a.length)[0] ?? '');
}

/** Restores the DNS suffixes of hosts that are in no layer, as in the views other than `cluster`. */
export function withFullHostNames(flowchart: Flowchart, endings: readonly string[]): Flowchart {
  const restore = (id: string, label: string): string =>
    label === id
      ? label
      : label.replace(/^[\w-]+(?=$|\n| \()/, (name) => withSuffixOfId(name, id, endings));
  return {
    ...flowchart,
    vertices: flowchart.vertices.map((each) => ({ ...each, label: restore(each.id, each.label) })),
    subgraphs: flowchart.subgraphs.map((each) => ({
      ...each,
      title: restore(each.id, each.title),
    })),
  };
}

const layerPriorityOf = ({ kind }: LayerShapes): number =>
  kind === 'control-plane' ? 0 : kind === 'etcd' ? 1 : 2;

/**
 * Restores the lower lines of a label that the user replaced with only a new name, so that the edit
 * is just a rename.
 * @param before the shapes before the edit, by ID
 */
export function withRestoredLines(
  shape: FlowchartVertex,
  before: ReadonlyMap<string, FlowchartVertex>,
): FlowchartVertex {
  const { on } = layerPatterns;
  const { id, label } = shape;
  const [first = '', ...lines] = (before.get(id) ?? shape).label.split('\n');
  if (label.includes('\n') || [id, first, ''].includes(label) || on.test(label)) return shape;
  return { ...shape, label: [label, ...(on.test(first) ? [first] : []), ...lines].join('\n') };
}

/**
 * Parses a location line such as `in rack R1`. Without a kind, as in `in Frankfurt`, it is a zone.
 */
export function parseLocationOrZone(line: string): NamedPlace | undefined {
  const name = line.replace(layerPatterns.in, '').slice(0, 512);
  return (
    parseLocationLine(line) ?? (layerPatterns.in.test(line) ? { kind: 'zone', name } : undefined)
  );
}

type LocationChain = readonly NamedPlace[];

/** Returns `place` with its enclosing locations, taken from the first of `chains` that has it. */
export function locationChainTo(
  place: NamedPlace | undefined,
  chains: readonly LocationChain[],
): LocationChain | undefined {
  const isSame = ({ kind, name }: NamedPlace): boolean =>
    kind === place?.kind && name === place.name;
  const chain = chains.find((each) => each.some(isSame));
  return chain?.slice(0, chain.findIndex(isSame) + 1);
}

/** Moves the owner that the first line of a note names, such as `cp-1:` or `in fra:`, to `stated`. */
export function readFootnote(
  note: FlowchartVertex,
  hosts: LayerHosts,
  chains: readonly LocationChain[],
): FlowchartVertex {
  const [heading = '', ...lines] = note.label.split('\n');
  if (!heading.endsWith(':') || lines.length === 0) return note;
  const owner = heading.slice(0, -1);
  const name = hosts.findFullName(owner);
  const places =
    name === undefined
      ? locationChainTo(parseLocationOrZone(owner), chains)
      : [{ kind: 'host', name } as const];
  return places
    ? { ...note, label: lines.join('\n'), stated: { roles: [], places, settings: {} } }
    : note;
}

const fixedLines = new Set<string>([
  ...Object.values(processNames),
  ...Object.values(softwareNames),
]);

/** Moves the facts of a label to `stated`. The label keeps the name, the address and unknown lines. */
export function readLayerShape(
  vertex: FlowchartVertex,
  { frame, kind }: TextLayer,
  hosts: LayerHosts,
): StatedVertex {
  const { on, alsoWorker, learner, etcdOnly } = layerPatterns;
  const isUnnamed = on.test(vertex.label);
  const lines = vertex.label.split('\n', 30).slice(isUnnamed ? 0 : 1);
  const locationOfLine = (line: string): NamedPlace | undefined => {
    const name = nameAfterOn(line);
    if (name === undefined) return parseLocationOrZone(line);
    const host = hosts.findFullName(name);
    return host === undefined
      ? (parseLocationLine(line) ?? { kind: 'host', name })
      : { kind: 'host', name: host };
  };
  const places = lines.flatMap((line) => locationOfLine(line) ?? []);
  const host = places.find((each) => each.kind === 'host');
  const name = isUnnamed && host !== undefined ? host.name : hosts.nameOf(vertex);
  const others = lines.filter(
    (line) =>
      !locationOfLine(line) &&
      !fixedLines.has(line) &&
      ![alsoWorker, learner, etcdOnly].some((pattern) => pattern.test(line)),
  );
  const role = kind === 'device' ? 'load-balancer' : kind === 'empty' ? 'worker' : kind;
  const isAlsoWorker = kind !== 'worker' && lines.some((line) => alsoWorker.test(line));
  // A shape such as `40 workers` keeps no further lines, because those such as `13 racks` are only
  // summaries.
  const kept =
    kind === 'device' ? ['appliance'] : parseWorkerCount(name) === undefined ? others : [];
  return {
    ...vertex,
    label: [name, ...kept].join('\n'),
    stated: {
      roles: isAlsoWorker ? [role, 'worker'] : [role],
      // A component on another shape's host keeps only that host, which already has the location.
      places: host === undefined ? places : [host],
      settings:
        kind === 'load-balancer'
          ? (vertex.stated?.settings ??
            softwareSetting(lines.find((line) => fixedLines.has(line)) ?? frame.title))
          : {},
      isUnnamed,
      ...(kind === 'empty' && { hasNoRole: true }),
      isLearner: lines.some((line) => learner.test(line)),
    },
  };
}

/**
 * Reads an endpoint from a stadium shape with lines such as `api (VIP)` and `10.0.0.10:6443`.
 * Undefined for any other shape.
 */
export function readLayerEndpoint(vertex: FlowchartVertex): StatedVertex | undefined {
  const [first = '', ...below] = vertex.label.split('\n');
  const at = first.lastIndexOf(' (');
  const found = at > 0 && first.endsWith(')') && parseEndpointKindWords(first.slice(at + 2, -1));
  if (!found || vertex.shape !== 'stadium') return undefined;
  const [kind, own] = found;
  // Only the port follows if the name is also the address.
  const last = (below.pop() ?? '').replace(layerPatterns.port, () => `${first.slice(0, at)}:`);
  const [ending = '', digits] = (ipFamily(last) === undefined && /:(\d{1,5})$/.exec(last)) || [];
  const address = last
    .slice(0, last.length - ending.length)
    .replace(/^\[|\]$/g, '')
    .slice(0, 253);
  const settings = {
    ...own,
    ...(endpointKindHas(kind, 'address') && address !== '' && { address }),
    ...portSetting(digits),
  };
  const label = [first.slice(0, at), ...below, address].join('\n').trim();
  return { ...vertex, label, stated: { roles: [kind], places: [], settings } };
}
