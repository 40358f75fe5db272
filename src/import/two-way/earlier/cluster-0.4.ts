import type {
  MermaidStatement,
  MermaidSubgraph,
  MermaidVertex,
} from '../../../format/print-mermaid.ts';
import { endpointTargetOf } from '../../../design/graph/endpoint-target.ts';
import {
  etcdAccessOf,
  hostOf,
  storesInLinks,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import {
  componentKinds,
  type Component,
  type EtcdCluster,
  type Host,
} from '../../../design/model/topology.ts';
import {
  databaseVertex,
  mergeFanOutEdges,
  withOrderingLinks,
  isNamedLikeHost,
  meaningOfElements,
  meaningOfHostBox,
  mermaidBox,
  mermaidVertex,
  meaningOfElementPart,
} from '../../../picture/mermaid/drawing.ts';
import { backendFanOuts } from '../../../picture/mermaid/entries.ts';
import { isWorkerOnlyHost, componentsByRank } from '../../../picture/mermaid/hosts.ts';
import { assignStableNumbers } from '../../../picture/mermaid/numbers.ts';
import { kindWords, processNames } from '../../../picture/mermaid/words.ts';
import { drawEarlierEndpoint } from './entries.ts';
import {
  type HostShape,
  earlierShownLocations,
  frameOfWorker,
  nestInLocationFrames,
  unframedLocations,
  withEarlierLocationLines,
  withUnframedLocations,
} from './frames.ts';
import {
  earlierComponentVertex,
  earlierHostVertex,
  earlierWorkersVertex,
  hadManyWorkers,
  sortAsEarlierRelease,
} from './hosts.ts';
import { routeThroughJunctions } from './junctions.ts';
import { groupManyMastersInBox, mostMastersInRow } from './rows.ts';
import type { EarlierWriter } from './writer.ts';

/** The view `cluster` of version 0.4. */
export class ClusterOfVersion4 {
  readonly #drawing: EarlierWriter;
  readonly #index: TopologyIndex;
  /** The shape where the links of a component or of an external etcd cluster end. */
  readonly #shapes = new Map<string, string>();
  readonly #numbers: ReadonlyMap<string, number>;
  /** Whether each host is drawn as one shape, without its processes. */
  readonly #rolesOnly: boolean;

  constructor(drawing: EarlierWriter, index: TopologyIndex, rolesOnly: boolean) {
    this.#drawing = drawing;
    this.#index = index;
    // Omits the processes if there are many masters, which would not fit into a page with them.
    this.#rolesOnly = rolesOnly || index.controlPlanes.length > mostMastersInRow;
    this.#numbers = new Map(
      [index.controlPlanes, index.etcdMembers].flatMap((list) => [...assignStableNumbers(list)]),
    );
  }

  draw(): void {
    const [drawing, index] = [this.#drawing, this.#index];
    const { hosts, etcdClusters } = index.topology;
    const balancers = sortAsEarlierRelease(drawing, index, index.loadBalancers).map((each) =>
      this.#shapeInOwnLayer(each),
    );
    const framed = hosts.flatMap((host): HostShape[] => {
      const [first] = componentsByRank(index, host);
      const isElsewhere =
        first === undefined || first.kind === 'worker' || this.#hasOwnLayer(first);
      if (isElsewhere) return [];
      const shape = this.#hostShape(host);
      return [{ host, shape }];
    });
    const workers = this.#workerShapes();
    drawing.statements.push(
      ...balancers,
      ...nestInLocationFrames(drawing, index, [...framed, ...workers]),
      ...etcdClusters.flatMap((cluster) => this.#externalEtcdShapes(cluster)),
    );
    this.#drawEdges();
    // Draws worker edges only if no worker is inside a location frame. Edges from only some would
    // suggest that the others are not connected.
    if (workers.every(({ host }) => earlierShownLocations(drawing, index, host).length === 0))
      this.#drawWorkerEdges(workers);
  }

  /**
   * Whether a component is a load balancer or external etcd member. These are drawn in their own
   * layer, even if they share a host with a master.
   */
  #hasOwnLayer({ id, kind }: Component): boolean {
    return (
      kind === 'load-balancer' || this.#index.clusterOfMember.get(id)?.placement === 'external'
    );
  }

  /**
   * Returns the components drawn in a host's shape: its main one, and those that have no layer of
   * their own.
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
      const guest = earlierComponentVertex(drawing, index, component, componentKinds);
      this.#shapes.set(component.id, guest.id);
      return guest;
    }
    // Uses a plain shape if a location must be shown, because a box title has no room for it.
    return component.kind === 'etcd' && earlierShownLocations(drawing, index, host).length === 0
      ? this.#hostShape(host)
      : withEarlierLocationLines(drawing, index, host, this.#earlierHostVertex(host));
  }

  #earlierHostVertex(host: Host): MermaidVertex {
    const components = this.#componentsDrawnOn(host);
    const vertex = earlierHostVertex(this.#drawing, this.#index, host, components);
    for (const { id } of components) this.#shapes.set(id, vertex.id);
    return vertex;
  }

  /** A host as a box with its processes, if the diagram shows them. */
  #hostShape(host: Host): MermaidVertex | MermaidSubgraph {
    if (this.#rolesOnly) return this.#earlierHostVertex(host);
    const drawing = this.#drawing;
    const components = this.#componentsDrawnOn(host);
    const only = components.length === 1 ? components[0] : undefined;
    const id = drawing.hostId(host, meaningOfHostBox(host, components, only));
    const title = drawing.titleWithAddress(drawing.nameOf(host), host);
    if (only === undefined) {
      return mermaidBox(
        id,
        title,
        components.map((each) => this.#shapeInHost(each, host)),
      );
    }
    // Omits the inner box for etcd and for a component named like its host, to avoid a repeated
    // name. Links end at the host's box.
    const isPlain = only.kind === 'etcd' || isNamedLikeHost(only, host);
    const inside = isPlain ? this.#processShapes(only) : [this.#shapeInHost(only, host)];
    this.#shapes.set(only.id, id);
    return mermaidBox(id, title, inside);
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
      : mermaidBox(id, name, this.#processShapes(component));
  }

  #processShapes(component: Component): MermaidStatement[] {
    const n = this.#numbers.get(component.id) ?? 0;
    const newProcessId = (letter: string): string =>
      this.#drawing.newId(`${letter}${n}`, meaningOfElementPart(component));
    if (component.kind === 'etcd') return [databaseVertex(newProcessId('d'), processNames.etcd)];
    return [
      mermaidVertex(newProcessId('a'), processNames.apiServer, 'stadium'),
      mermaidVertex(newProcessId('c'), processNames.controllerManager, 'round'),
      mermaidVertex(newProcessId('s'), processNames.scheduler, 'round'),
    ];
  }

  /**
   * Returns the shapes of hosts with only workers. If there are many, each location gets one shape
   * with their count.
   */
  #workerShapes(): HostShape[] {
    const [drawing, index] = [this.#drawing, this.#index];
    const all = index.topology.hosts.filter((each) => isWorkerOnlyHost(index, each));
    if (!hadManyWorkers(index))
      return all.map((host) => ({ host, shape: this.#earlierHostVertex(host) }));
    const groups = groupBy(all, (host) => frameOfWorker(drawing, index, host));
    return [...groups].flatMap(([frame, hosts]): HostShape[] => {
      const [first, second] = hosts;
      if (first === undefined) return [];
      if (second === undefined) return [{ host: first, shape: this.#earlierHostVertex(first) }];
      const shape = earlierWorkersVertex(drawing, index, hosts, (each) =>
        unframedLocations(drawing, index, each, frame),
      );
      const host = { ...first, failureDomain: frame };
      return [{ host, shape: withUnframedLocations(drawing, index, hosts, frame, shape) }];
    });
  }

  /** One box around the members, so that each master needs one line to them. */
  #externalEtcdShapes(cluster: EtcdCluster): MermaidStatement[] {
    if (cluster.placement !== 'external') return [];
    const [drawing, index] = [this.#drawing, this.#index];
    const members = index.etcdMembers.filter(({ id }) => index.clusterOfMember.get(id) === cluster);
    const name = drawing.nameOf(cluster);
    const id = drawing.newId(name, meaningOfElements(cluster));
    this.#shapes.set(cluster.id, id);
    const inside = sortAsEarlierRelease(drawing, index, members).map((member) =>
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
      drawEarlierEndpoint(drawing, index, endpoint, shapes),
    );
    for (const { id } of sortAsEarlierRelease(drawing, index, index.loadBalancers)) {
      const from = shapes.get(id);
      if (from !== undefined) fans.push(...backendFanOuts(index, id, from, shapes));
    }
    const masters = sortAsEarlierRelease(drawing, index, index.controlPlanes);
    for (const master of masters) {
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
    const ids = masters.flatMap(({ id }) => shapes.get(id) ?? []);
    const lines = routeThroughJunctions(drawing, groupManyMastersInBox(drawing, ids, fans));
    drawing.statements.push(...mergeFanOutEdges(lines));
  }

  /** A stacked cluster has no shape, so a link to it leads to its members. */
  #linkTargets(id: string): readonly string[] {
    const cluster = this.#index.clusters.get(id);
    return cluster?.placement === 'stacked' ? cluster.members.map((each) => each.component) : [id];
  }

  /**
   * Draws lines from the workers outside frames to what they connect to. A line from inside would
   * stretch the frame over the load balancers.
   */
  #drawWorkerEdges(workers: readonly HostShape[]): void {
    const [drawing, index] = [this.#drawing, this.#index];
    const target = endpointTargetOf(index);
    const to = target && (this.#shapes.get(target.id) ?? drawing.shapeOf(target.id));
    if (to === undefined) return;
    drawing.statements.push(
      ...mergeFanOutEdges(workers.map(({ shape }) => ({ from: shape.id, to: [to], style: {} }))),
    );
  }
}
