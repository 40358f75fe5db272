import { domainChain, hostOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { describeInnerLocations } from '../../../design/model/wording/domain-counts.ts';
import { memoizeWeak } from '../../../design/model/utils/memoize.ts';
import { failureDomainKindNames } from '../../../design/model/wording/kind-names.ts';
import { localizedTexts, renderMessage } from '../../../design/model/message.ts';
import type { FailureDomain, Host } from '../../../design/model/topology.ts';
import type {
  MermaidStatement,
  MermaidSubgraph,
  MermaidVertex,
} from '../../../format/print-mermaid.ts';
import { plainText } from '../../../format/text.ts';
import { mermaidBox } from '../../../picture/mermaid/drawing.ts';
import { deepestNesting, nameStartsWithKind } from '../../../picture/mermaid/locations.ts';
import { earlierGridOf } from './canvas-frames.ts';
import type { EarlierWriter } from './writer.ts';

const texts = localizedTexts({
  in: 'in {place}',
  on: 'on {name}',
});

export interface HostShape {
  readonly host: Host | undefined;
  readonly shape: MermaidVertex | MermaidSubgraph;
}

/** The locations of a host that the diagram shows, the outermost first. */
export function earlierShownLocations(
  drawing: EarlierWriter,
  index: TopologyIndex,
  host: Host | undefined,
): readonly FailureDomain[] {
  if (drawing.options.grouping !== 'zone') return [];
  return domainChain(index, host?.failureDomain).toReversed().slice(0, deepestNesting);
}

/**
 * How many frames a diagram may have beyond those of the canvas. With more, it is taller than a
 * page.
 */
const mostFurtherFrames = 5;

/**
 * The locations that get a frame: those framed on the canvas, and those of the masters if that adds
 * only a few.
 */
const framedLocations = memoizeWeak((index: TopologyIndex): ReadonlySet<FailureDomain> => {
  const ofMasters = index.controlPlanes.flatMap((each) =>
    domainChain(index, hostOf(index, each)?.failureDomain),
  );
  const { frames } = earlierGridOf(index);
  const all = new Set([...frames, ...ofMasters]);
  return all.size - frames.length > mostFurtherFrames ? new Set(frames) : all;
});

/**
 * Returns the ID of the innermost framed location of a worker, or '' if there is none. As on the
 * canvas, racks with only workers may have no frame.
 */
export function frameOfWorker(drawing: EarlierWriter, index: TopologyIndex, host: Host): string {
  const framed = framedLocations(index);
  return earlierShownLocations(drawing, index, host).findLast((each) => framed.has(each))?.id ?? '';
}

/** Returns the locations of a host that are nested inside `frame`, the outermost first. */
export function unframedLocations(
  drawing: EarlierWriter,
  index: TopologyIndex,
  host: Host,
  frame: string,
): readonly FailureDomain[] {
  const all = earlierShownLocations(drawing, index, host);
  return all.slice(all.findIndex(({ id }) => id === frame) + 1);
}

/** Appends a summary of the workers' locations inside `frame` to the label, such as `13 racks`. */
export function withUnframedLocations(
  drawing: EarlierWriter,
  index: TopologyIndex,
  hosts: readonly Host[],
  frame: string,
  vertex: MermaidVertex,
): MermaidVertex {
  const inner = hosts.flatMap((host) => unframedLocations(drawing, index, host, frame).slice(-1));
  const text = describeInnerLocations(inner, hosts.length);
  if (text === undefined) return vertex;
  const line = drawing.shorten(plainText(renderMessage(text, drawing.options.language)));
  return { ...vertex, label: `${vertex.label}\n${line}` };
}

/** Whether the frames already say which region a zone is in, so that a label can leave it out. */
function isRegionShown(index: TopologyIndex, [region, zone]: readonly FailureDomain[]): boolean {
  if (region?.kind !== 'region' || zone === undefined) return false;
  const namesakes = index.topology.failureDomains.filter(({ name }) => name === zone.name);
  return (
    namesakes.length === 1 &&
    index.controlPlanes.some((each) =>
      domainChain(index, hostOf(index, each)?.failureDomain).includes(zone),
    )
  );
}

/** Adds the locations of a host to the label of its shape, one in each line: `in zone FRA-1`. */
export function withEarlierLocationLines(
  drawing: EarlierWriter,
  index: TopologyIndex,
  host: Host | undefined,
  vertex: MermaidVertex,
): MermaidVertex {
  const all = earlierShownLocations(drawing, index, host);
  const lines = (isRegionShown(index, all) ? all.slice(1) : all).map((domain) => {
    const { kind } = domain;
    const own = drawing.nameOf(domain);
    const word = failureDomainKindNames[kind];
    const place = nameStartsWithKind(own, kind) ? own : `${drawing.translate(word)} ${own}`;
    return kind === 'region' || kind === 'zone' || kind === 'rack'
      ? drawing.translate(texts.in, { place })
      : drawing.translate(texts.on, { name: place });
  });
  return { ...vertex, label: [vertex.label, ...lines].join('\n') };
}

/** Puts shapes into the frames of their locations. */
export function nestInLocationFrames(
  drawing: EarlierWriter,
  index: TopologyIndex,
  shapes: readonly HostShape[],
): MermaidStatement[] {
  const inside = new Map<string | undefined, MermaidStatement[]>();
  const innerFrames = new Map<string | undefined, Set<FailureDomain>>();
  for (const { host, shape } of shapes) {
    let around: string | undefined;
    for (const domain of earlierShownLocations(drawing, index, host)) {
      innerFrames.set(around, (innerFrames.get(around) ?? new Set<FailureDomain>()).add(domain));
      around = domain.id;
    }
    const own = inside.get(around) ?? [];
    inside.set(around, own);
    own.push(shape);
  }
  const contentsOfFrame = (id: string | undefined): MermaidStatement[] => {
    const frames = index.topology.failureDomains
      .filter((domain) => innerFrames.get(id)?.has(domain) === true)
      .map((domain) =>
        mermaidBox(drawing.domainId(domain), drawing.nameOf(domain), contentsOfFrame(domain.id)),
      );
    return [...frames, ...(inside.get(id) ?? [])];
  };
  return contentsOfFrame(undefined);
}
