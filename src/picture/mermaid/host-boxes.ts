import type {
  MermaidStatement,
  MermaidSubgraph,
  MermaidVertex,
} from '../../format/print-mermaid.ts';
import { endpointTargetOf } from '../../design/graph/endpoint-target.ts';
import {
  etcdAccessOf,
  hostOf,
  storesInLinks,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import {
  componentKinds,
  type Component,
  type EtcdCluster,
  type Host,
} from '../../design/model/topology.ts';
import {
  mermaidBox,
  databaseVertex,
  mergeFanOutEdges,
  withOrderingLinks,
  isNamedLikeHost,
  meaningOfElementPart,
  meaningOfHostBox,
  meaningOfElements,
  mermaidVertex,
  type DiagramWriter,
  type Fan,
} from './drawing.ts';
import { drawEndpoint, backendFanOuts } from './entries.ts';
import { componentVertex, componentsByRank, hostVertex } from './hosts.ts';
import { sortedByLocation } from './locations.ts';
import { assignStableNumbers } from './numbers.ts';
import { kindWords, processNames } from './words.ts';
import { workerShapes } from './workers.ts';

/** Draws each host of a master or etcd member as a box with its processes. It shows no locations. */
export class HostBoxes {
  readonly #drawing: DiagramWriter;
  readonly #index: TopologyIndex;
  /** The shape where the links of a component or of an external etcd cluster end. */
  readonly #shapes = new Map<string, string>();
  readonly #numbers: ReadonlyMap<string, number>;

  constructor(drawing: DiagramWriter, index: TopologyIndex) {
    this.#drawing = drawing;
    this.#index = index;
    this.#numbers = new Map(
      [index.controlPlanes, index.etcdMembers].flatMap((list) => [...assignStableNumbers(list)]),
    );
  }

  draw(): void {
    const [drawing, index] = [this.#drawing, this.#index];
    const { hosts, etcdClusters } = index.topology;
    const balancers = sortedByLocation(drawing, index, index.loadBalancers).map((each) =>
      this.#shapeInOwnLayer(each),
    );
    const boxes = hosts.flatMap((host) => {
      const [first] = componentsByRank(index, host);
      const isElsewhere =
        first === undefined || first.kind === 'worker' || this.#hasOwnLayer(first);
      return isElsewhere ? [] : [this.#hostShape(host)];
    });
    // The boxes are reversed below, because Mermaid draws the last one first unless lines end at
    // the boxes themselves.
    const ends = new Set(this.#shapes.values());
    const workers = workerShapes(drawing, index, (host) => this.#hostVertex(host));
    drawing.statements.push(
      ...balancers,
      ...(boxes.some(({ id }) => ends.has(id)) ? boxes : boxes.toReversed()),
      ...workers,
      ...etcdClusters.flatMap((cluster) => this.#externalEtcdShapes(cluster)),
    );
    this.#drawEdges();
    this.#drawWorkerEdges(workers);
  }

  /**
   * Whether a component is a load balancer or an external etcd member. These link to the masters of
   * other hosts, so they get their own layer even if they share a host with a master.
   */
  #hasOwnLayer({ id, kind }: Component): boolean {
    return (
      kind === 'load-balancer' || this.#index.clusterOfMember.get(id)?.placement === 'external'
    );
  }

  /**
   * The components drawn in a host's shape: its main one, and those that `#hasOwnLayer` does not move
   * to another layer.
   */
  #componentsDrawnOn(host: Host): readonly Component[] {
    return componentsByRank(this.#index, host).filter(
      (component, at) => at === 0 || !this.#hasOwnLayer(component),
    );
  }

  #shapeInOwnLayer(component: Component): MermaidVertex | MermaidSubgraph {
    const [drawing, index] = [this.#drawing, this.#index];
    const host = hostOf(index, component);
    if (host === undefined || this.#componentsDrawnOn(host)[0] !== component) {
      const guest = componentVertex(drawing, index, component, componentKinds);
      this.#shapes.set(component.id, guest.id);
      return guest;
    }
    return component.kind === 'etcd' ? this.#hostShape(host) : this.#hostVertex(host);
  }

  #hostVertex(host: Host): MermaidVertex {
    const components = this.#componentsDrawnOn(host);
    const vertex = hostVertex(this.#drawing, this.#index, host, components);
    for (const { id } of components) this.#shapes.set(id, vertex.id);
    return vertex;
  }

  /** A host as a box with its processes. */
  #hostShape(host: Host): MermaidVertex | MermaidSubgraph {
    const drawing = this.#drawing;
    const components = this.#componentsDrawnOn(host);
    const only = components.length === 1 ? components[0] : undefined;
    const id = drawing.hostId(host, meaningOfHostBox(host, components, only));
    const title = drawing.titleWithAddress(drawing.hostNameOf(host), host);
    if (only === undefined) {
      return mermaidBox(
        id,
        title,
        components.map((each) => this.#shapeInHost(each, host)),
      );
    }
    // Put the processes of a host's only component directly in the host's box, where its links end.
    // Two nested boxes with one name would confuse readers.
    const isPlain = only.kind === 'etcd' || isNamedLikeHost(only, host);
    const inside = isPlain ? this.#processShapes(only) : [this.#shapeInHost(only, host)];
    this.#shapes.set(only.id, id);
    return processBox(id, title, inside);
  }

  #shapeInHost(component: Component, host: Host): MermaidStatement {
    const drawing = this.#drawing;
    const role = kindWords[component.kind];
    const [own, isAlike] = [drawing.nameOf(component), isNamedLikeHost(component, host)];
    const id = drawing.newId(isAlike ? `${own}-${role}` : own, meaningOfElements(component));
    const name = isAlike ? role : own;
    this.#shapes.set(component.id, id);
    return component.kind === 'worker'
      ? mermaidVertex(id, name, 'round')
      : processBox(id, name, this.#processShapes(component));
  }

  #processShapes(component: Component): MermaidStatement[] {
    const n = this.#numbers.get(component.id) ?? 0;
    const id = (letter: string): string =>
      this.#drawing.newId(`${letter}${n}`, meaningOfElementPart(component));
    if (component.kind === 'etcd') return [databaseVertex(id('d'), processNames.etcd)];
    return [
      mermaidVertex(id('a'), processNames.apiServer, 'stadium'),
      mermaidVertex(id('c'), processNames.controllerManager, 'round'),
      mermaidVertex(id('s'), processNames.scheduler, 'round'),
    ];
  }

  /** One box around the members, so that each master needs one line to them. */
  #externalEtcdShapes(cluster: EtcdCluster): MermaidStatement[] {
    if (cluster.placement !== 'external') return [];
    const [drawing, index] = [this.#drawing, this.#index];
    const members = index.etcdMembers.filter(({ id }) => index.clusterOfMember.get(id) === cluster);
    const name = drawing.nameOf(cluster);
    const id = drawing.newId(name, meaningOfElements(cluster));
    this.#shapes.set(cluster.id, id);
    const inside = sortedByLocation(drawing, index, members).map((member) =>
      this.#shapeInOwnLayer(member),
    );
    return [
      inside.length === 0
        ? databaseVertex(id, name)
        : mermaidBox(id, name, withOrderingLinks(inside)),
    ];
  }

  #drawEdges(): void {
    const [drawing, index, shapes] = [this.#drawing, this.#index, this.#shapes];
    const fans = index.topology.endpoints.flatMap((endpoint) =>
      drawEndpoint(drawing, index, endpoint, shapes),
    );
    for (const { id } of sortedByLocation(drawing, index, index.loadBalancers)) {
      const from = shapes.get(id);
      if (from !== undefined) fans.push(...backendFanOuts(index, id, from, shapes, longer));
    }
    for (const master of sortedByLocation(drawing, index, index.controlPlanes)) {
      const from = shapes.get(master.id);
      if (from === undefined) continue;
      const access = etcdAccessOf(index, master);
      const stores = [
        ...(access?.placement === 'stacked' ? access.members.map(({ id }) => id) : []),
        ...storesInLinks(index, master.id).flatMap(({ to }) => this.#linkTargets(to)),
      ];
      const to = new Set(stores.flatMap((id) => shapes.get(id) ?? []));
      to.delete(from);
      fans.push({ from, to: [...to], style: { head: 'open' } });
    }
    drawing.statements.push(...mergeFanOutEdges(fans));
  }

  /**
   * Resolves the id of a stacked etcd cluster, which has no shape, to its members. Any other id is
   * kept.
   */
  #linkTargets(id: string): readonly string[] {
    const cluster = this.#index.clusters.get(id);
    return cluster?.placement === 'stacked' ? cluster.members.map((each) => each.component) : [id];
  }

  /** Draws lines from the workers to their API endpoint. */
  #drawWorkerEdges(workers: readonly MermaidVertex[]): void {
    const [drawing, index] = [this.#drawing, this.#index];
    const target = endpointTargetOf(index);
    const to = target && (this.#shapes.get(target.id) ?? drawing.shapeOf(target.id));
    if (to === undefined) return;
    drawing.statements.push(
      ...mergeFanOutEdges(workers.map(({ id }) => ({ from: id, to: [to], style: {} }))),
    );
  }
}

/**
 * A box with processes, one below the other. Mermaid places unlinked shapes at right angles to the
 * box's direction, hence `LR`.
 */
function processBox(
  id: string,
  title: string,
  inside: readonly MermaidStatement[],
): MermaidSubgraph {
  const box = mermaidBox(id, title, inside);
  return inside.length === 1 ? box : { ...box, direction: 'LR' };
}

/**
 * An edge style that makes the lines from load balancers to masters one rank longer: `--->` instead
 * of `-->`.
 */
const longer: Fan['style'] = { minLength: 2 };
