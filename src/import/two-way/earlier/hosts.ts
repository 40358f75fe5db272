import { isDevice } from '../../../design/model/load-balancing/devices.ts';
import { hostOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import type {
  Component,
  ComponentKind,
  FailureDomain,
  Host,
} from '../../../design/model/topology.ts';
import type { MermaidVertex } from '../../../format/print-mermaid.ts';
import {
  isNamedLikeHost,
  meaningOfElements,
  meaningOfHostBox,
  mermaidVertex,
} from '../../../picture/mermaid/drawing.ts';
import { componentsByRank, roleVertex, isDrawnAsItsHost } from '../../../picture/mermaid/hosts.ts';
import { componentCountText } from '../../../picture/mermaid/summary.ts';
import { kindWords } from '../../../picture/mermaid/words.ts';
import type { EarlierWriter } from './writer.ts';

const texts = localizedTexts({
  onHost: 'on host {name}',
});

/** Up to version 0.3, more workers than this were one shape. */
export const earlierMostWorkers = 10;

/** Components in the order of their hosts, as on the canvas. */
export function sortAsEarlierRelease<Kind extends Component>(
  { options }: EarlierWriter,
  { topology }: TopologyIndex,
  components: readonly Kind[],
): readonly Kind[] {
  if (options.beforeHostIds === true) return components;
  const places = new Map(topology.hosts.map(({ id }, at) => [id, at]));
  return components.toSorted((a, b) => (places.get(a.host) ?? 0) - (places.get(b.host) ?? 0));
}

/**
 * Draws a host as one shape: its name, and below it the roles unless the name has them, as in
 * `cp-1` above `master, etcd`.
 * @param components those that the shape represents. Its edges belong to the first one
 */
export function earlierHostVertex(
  drawing: EarlierWriter,
  index: TopologyIndex,
  host: Host,
  components: readonly Component[],
): MermaidVertex {
  const name = drawing.nameOf(host);
  const roles = [...new Set(components.map(({ kind }) => kindWords[kind]))].join(', ');
  const isSaid = name
    .toLowerCase()
    .split(/[^a-z]+/)
    .includes(roles.toLowerCase());
  const label = roles === '' || isSaid || isDevice(host.id) ? name : `${name}\n${roles}`;
  const [first] = components;
  const id = drawing.hostId(host, meaningOfHostBox(host, componentsByRank(index, host), first));
  return roleVertex(id, drawing.labelWithAddress(label, host), first?.kind);
}

/**
 * Draws one component as a shape. The main component of a host is drawn as that host. Any other
 * names its host, as in `lb-1` above `on host master-1`.
 * @param shown the kinds of components that the view has
 */
export function earlierComponentVertex(
  drawing: EarlierWriter,
  index: TopologyIndex,
  component: Component,
  shown: readonly ComponentKind[],
): MermaidVertex {
  const host = hostOf(index, component);
  if (host !== undefined && isDrawnAsItsHost(index, component, shown)) {
    return earlierHostVertex(drawing, index, host, [component]);
  }
  const role = kindWords[component.kind];
  const name = drawing.nameOf(component);
  const isAlike = host !== undefined && isNamedLikeHost(component, host);
  const id = drawing.newId(isAlike ? `${name}-${role}` : name, meaningOfElements(component));
  const below =
    host === undefined ? [] : [drawing.translate(texts.onHost, { name: drawing.nameOf(host) })];
  return roleVertex(id, [isAlike ? role : name, ...below].join('\n'), component.kind);
}

/** Whether release 0.4 merged the workers of each location into one shape. */
export function hadManyWorkers(index: TopologyIndex): boolean {
  return index.workers.length > 6;
}

/**
 * One shape for hosts with only workers: `12 workers`.
 * @param placesOf the locations of a host that have no frame, the outermost first
 */
export function earlierWorkersVertex(
  drawing: EarlierWriter,
  index: TopologyIndex,
  hosts: readonly Host[],
  placesOf: (host: Host) => readonly FailureDomain[] = () => [],
): MermaidVertex {
  const count = hosts.flatMap((host) => index.componentsOnHost.get(host.id) ?? []).length;
  const id = drawing.newId('workers');
  const listed = hosts.map((host) => ({
    name: host.name.trim() || host.id,
    address: drawing.addressOf(host),
    places: placesOf(host).map((each) => ({ kind: each.kind, name: drawing.nameOf(each) })),
  }));
  if (drawing.options.beforeHostIds !== true) drawing.counted.set(id, listed);
  return mermaidVertex(id, componentCountText(drawing, 'worker', count), 'round');
}
