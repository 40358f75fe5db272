import { failureDomainKindNames } from '../../design/model/kind-names.ts';
import { failureDomainKinds, type FailureDomainKind } from '../../design/model/topology.ts';
import { saysKind } from '../../picture/mermaid/locations.ts';
import {
  flowchartLimits,
  type Flowchart,
  type FlowchartSubgraph,
  type NamedPlace,
} from '../flowchart.ts';
import type { Correction } from './corrections.ts';
import { boxesAround, outlineOf } from './outline.ts';
import { domainOfTitle, firstLine, nameIn } from './roles.ts';
import { domainOfId } from './view-habits.ts';
import { countedPlaces } from './flowchart-hosts.ts';

/** By the id of a shape, the outermost place first. */
export type NamedPlaces = ReadonlyMap<string, readonly NamedPlace[]>;

/** The words that the views write, whether the Chinese texts are loaded or not. */
const chineseWords: Readonly<Record<NamedPlace['kind'], string>> = {
  host: '主机',
  region: '地域',
  zone: '可用区',
  rack: '机架',
  hypervisor: '宿主机',
  power: '供电域',
  switch: '交换机',
};

export function placeInLine(line: string): NamedPlace | undefined {
  const start = /^(?:in |on |位于 ?)/.exec(line)?.[0];
  if (start === undefined) return undefined;
  const text = line.slice(start.length).slice(0, 512);
  for (const kind of [...failureDomainKinds, 'host'] as const) {
    const english = kind === 'host' ? kind : failureDomainKindNames[kind].en;
    const word = [`${english} `, chineseWords[kind]].find((each) => text.startsWith(each));
    if (word !== undefined) return { kind, name: text.slice(word.length).trim() };
    if (kind !== 'host' && saysKind(text, kind)) return { kind, name: text };
  }
  return undefined;
}

/** Takes the lines that name a place out of the labels, so that “on host master-1” is no role. */
export function splitPlaces(flowchart: Flowchart): {
  readonly rest: Flowchart;
  readonly places: NamedPlaces;
} {
  const places = new Map<string, readonly NamedPlace[]>();
  const vertices = flowchart.vertices.map((vertex) => {
    if (vertex.stated !== undefined) {
      if (vertex.stated.places.length > 0)
        places.set(vertex.id, vertex.stated.places.slice(0, mostPlaces));
      return vertex;
    }
    const [name = '', ...lines] = vertex.label.split('\n');
    // A line such as `3 racks` only sums up the list.
    if (vertex.hosts?.some((host) => host.places.length > 0)) return { ...vertex, label: name };
    const named = lines.flatMap((line) => placeInLine(line) ?? []);
    if (named.length === 0) return vertex;
    places.set(vertex.id, named.slice(0, mostPlaces));
    const others = lines.filter((line) => placeInLine(line) === undefined);
    return { ...vertex, label: [name, ...others].join('\n') };
  });
  return { rest: { ...flowchart, vertices }, places };
}

/** More places in one label would only make a hostile text slow. */
const mostPlaces = 12;

/**
 * Finds the boxes and shapes that labels name as their places, and adds an empty box for each
 * location that has none.
 * @returns the places, in the form in which a user would correct them
 */
export function findPlaces(
  flowchart: Flowchart,
  places: NamedPlaces,
): {
  readonly flowchart: Flowchart;
  readonly placed: readonly Correction[];
  /** The boxes of the hosts that comments list, by the ids of their copies of a shape. */
  readonly counted: ReadonlyMap<string, string | undefined>;
} {
  const outline = outlineOf(flowchart);
  const keyOf = (parent: string | undefined, { kind, name }: NamedPlace): string =>
    JSON.stringify([parent, kind, name]);
  const frames = new Map<string, string>();
  const hosts = new Map<string, string>();
  const kindOf = ({ id, title }: { id: string; title: string }): FailureDomainKind | undefined =>
    domainOfId(id) ?? domainOfTitle(title);
  for (const box of outline.boxes.values()) {
    const kind = kindOf(box);
    const parent = boxesAround(outline, box.id).find((each) => kindOf(each) !== undefined)?.id;
    if (kind !== undefined) frames.set(keyOf(parent, { kind, name: box.title }), box.id);
    else if (!hosts.has(nameIn(box.title))) hosts.set(nameIn(box.title), box.id);
  }
  for (const { id, label } of flowchart.vertices) {
    const isGuest = places.get(id)?.some(({ kind }) => kind === 'host') === true;
    if (!isGuest && !hosts.has(firstLine(label))) hosts.set(firstLine(label), id);
  }
  // A label can leave out the region of a zone that has a frame.
  for (const box of outline.boxes.values()) {
    const kind = kindOf(box);
    const key = kind && keyOf(undefined, { kind, name: box.title });
    if (key !== undefined && !frames.has(key)) frames.set(key, box.id);
  }
  const boxes = new Map<string, FlowchartSubgraph>(flowchart.subgraphs.map((box) => [box.id, box]));
  const frameOf = (named: readonly NamedPlace[], outer?: string): string | undefined => {
    let zone = outer;
    for (const place of named) {
      const key = keyOf(zone, place);
      let id = frames.get(key);
      if (id === undefined) {
        if (boxes.size >= flowchartLimits.subgraphs) break;
        // No id of a text has a space.
        id = `${place.kind}${boxes.size} named`;
        frames.set(key, id);
        const around = boxes.get(zone ?? '');
        if (around !== undefined)
          boxes.set(around.id, { ...around, members: [...around.members, id] });
        boxes.set(id, {
          id,
          title: place.name,
          members: [],
          ...(place.kind !== 'host' && { domain: place.kind }),
          ...(around && { parent: around.id }),
        });
      }
      zone = id;
    }
    return zone;
  };
  const placed = [...places].flatMap(([node, named]): Correction[] => {
    const on = named.find(({ kind }) => kind === 'host');
    if (on !== undefined) {
      const host = hosts.get(on.name);
      return host === undefined ? [] : [{ node, host }];
    }
    const zone = frameOf(named);
    return zone === undefined ? [] : [{ node, zone }];
  });
  const counted = new Map(
    countedPlaces(flowchart).flatMap(({ shape, copy, named }) => {
      const outer = boxesAround(outline, shape).find((each) => kindOf(each) !== undefined)?.id;
      return named.length === 0 ? [] : [[copy, frameOf(named, outer)] as const];
    }),
  );
  return { flowchart: { ...flowchart, subgraphs: [...boxes.values()] }, placed, counted };
}
