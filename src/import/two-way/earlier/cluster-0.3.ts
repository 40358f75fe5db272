import type { MermaidStatement } from '../../../format/print-mermaid.ts';
import { endpointTargetOf } from '../../../design/graph/endpoint-target.ts';
import {
  etcdAccessOf,
  storesInLinks,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import type { Component, EtcdCluster, Host } from '../../../design/model/topology.ts';
import {
  type Fan,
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
import { assignStableNumbers } from '../../../picture/mermaid/numbers.ts';
import { componentCountText } from '../../../picture/mermaid/summary.ts';
import { apiServerWord, kindWords, processNames } from '../../../picture/mermaid/words.ts';
import { drawEarlierEndpoint } from './entries.ts';
import { earlierMostWorkers } from './hosts.ts';
import { groupManyMastersInBox, mostMastersInRow } from './rows.ts';
import type { EarlierWriter } from './writer.ts';

/** The view `cluster` up to version 0.3. */
export class ClusterOfVersion3 {
  readonly #drawing: EarlierWriter;
  readonly #index: TopologyIndex;
  /** The shape where a component's links end: its own, or its host's if it is alone there. */
  readonly #shapes = new Map<string, string>();
  /** The box of an external cluster with its hosts. */
  readonly #clusterBoxes = new Map<string, string>();
  readonly #etcdTargets = new Map<string, readonly string[]>();
  readonly #numbers = new Map<string, number>();
  readonly #workerShapes: string[] = [];
  readonly #workersAsOne: boolean;
  /** Whether each component is drawn as one shape, without its processes. */
  readonly #rolesOnly: boolean;

  constructor(drawing: EarlierWriter, index: TopologyIndex, rolesOnly: boolean) {
    this.#drawing = drawing;
    this.#index = index;
    this.#rolesOnly = rolesOnly;
    for (const list of [index.controlPlanes, index.etcdMembers, index.workers]) {
      for (const [id, n] of assignStableNumbers(list)) this.#numbers.set(id, n);
    }
    this.#workersAsOne = index.workers.length > earlierMostWorkers;
  }

  draw(): void {
    const { hosts } = this.#index.topology;
    const inClusters = new Map<string, Host[]>();
    for (const host of hosts) {
      const cluster = this.#clusterAround(host);
      if (cluster === undefined) this.#drawTopLevelHost(host);
      else if (!inClusters.get(cluster.id)?.push(host)) inClusters.set(cluster.id, [host]);
    }
    for (const cluster of this.#index.topology.etcdClusters) {
      this.#drawCluster(cluster, inClusters.get(cluster.id) ?? []);
    }
    this.#drawWorkersAsOne();
    this.#drawEdges();
  }

  #drawTopLevelHost(host: Host): void {
    for (const shape of this.#hostShape(host)) {
      if (shape.kind === 'vertex' || shape.kind === 'subgraph') {
        this.#drawing.recordZone(shape.id, this.#index, host);
      }
      this.#statements.push(shape);
    }
  }

  get #statements(): MermaidStatement[] {
    return this.#drawing.statements;
  }

  #componentsOn(host: Host): readonly Component[] {
    return this.#index.componentsOnHost.get(host.id) ?? [];
  }

  /**
   * Returns the external cluster whose box contains the host. The host must have only members of
   * that cluster, and no master.
   */
  #clusterAround(host: Host): EtcdCluster | undefined {
    if (this.#drawing.options.grouping === 'zone') return undefined;
    const components = this.#componentsOn(host);
    const members = components.filter((component) => component.kind === 'etcd');
    const [cluster, ...others] = new Set(
      members.map((member) => this.#index.clusterOfMember.get(member.id)),
    );
    const fits = others.length === 0 && !components.some(({ kind }) => kind === 'control-plane');
    return cluster?.placement === 'external' && fits ? cluster : undefined;
  }

  #hostShape(host: Host): MermaidStatement[] {
    const components = this.#componentsOn(host);
    const [only, ...others] = components;
    if (only === undefined) return [];
    if (others.length === 0) {
      if (only.kind === 'load-balancer' || only.kind === 'worker')
        return this.#balancerOrWorkerShape(only, host);
      return [
        this.#isOneShape(only)
          ? this.#singleRoleVertex(host, only)
          : this.#singleRoleBox(host, only),
      ];
    }
    const id = this.#drawing.newId(this.#drawing.nameOf(host), meaningOfHostBox(host, components));
    return [
      mermaidBox(
        id,
        this.#drawing.titleWithAddress(this.#drawing.nameOf(host), host),
        components.flatMap((component) => this.#shapesInSharedHost(component, host)),
      ),
    ];
  }

  /** Whether to leave out the processes. Many masters with them would not fit into a page. */
  #isOneShape({ kind }: Component): boolean {
    const { former, grouping } = this.#drawing.options;
    const many = this.#index.controlPlanes.length > mostMastersInRow;
    const rows = many && former !== true && grouping !== 'zone';
    return this.#rolesOnly || (rows && kind === 'control-plane');
  }

  /** Draws a host with a single master or etcd member as one box. Links end at the host. */
  #singleRoleBox(host: Host, component: Component): MermaidStatement {
    const id = this.#boxId(host, component);
    this.#shapes.set(component.id, id);
    const parts = this.#processShapes(component);
    const named =
      component.kind === 'control-plane' && component.name.trim() !== host.name.trim()
        ? [mermaidBox(this.#boxId(component), this.#drawing.nameOf(component), parts)]
        : parts;
    return mermaidBox(id, this.#drawing.titleWithAddress(this.#drawing.nameOf(host), host), named);
  }

  /** A host with one master or one etcd member, as one shape. */
  #singleRoleVertex(host: Host, component: Component): MermaidStatement {
    const id = this.#boxId(host, component);
    this.#shapes.set(component.id, id);
    const own = this.#drawing.nameOf(component);
    const name = this.#drawing.nameOf(host);
    return roleVertex(
      id,
      this.#drawing.labelWithAddress(own === name ? name : `${name}\n${own}`, host),
      component,
    );
  }

  #shapesInSharedHost(component: Component, host: Host): MermaidStatement[] {
    if (component.kind === 'load-balancer' || component.kind === 'worker') {
      return this.#balancerOrWorkerShape(component);
    }
    // A component named like its host is labelled with its role, to avoid two nested boxes with the
    // same name.
    const alike = isNamedLikeHost(component, host);
    const role = kindWords[component.kind];
    const name = alike ? role : this.#drawing.nameOf(component);
    const id = alike
      ? this.#drawing.newId(
          `${role}${this.#numbers.get(component.id) ?? 0}`,
          meaningOfElements(component),
        )
      : this.#boxId(component);
    this.#shapes.set(component.id, id);
    if (!this.#rolesOnly) return [mermaidBox(id, name, this.#processShapes(component))];
    const isServer =
      alike && component.kind === 'control-plane' && this.#drawing.options.beforeNotes !== true;
    return [roleVertex(id, isServer ? apiServerWord : name, component)];
  }

  /** @param alone the host, if its shape also represents the component */
  #balancerOrWorkerShape(component: Component, alone?: Host): MermaidStatement[] {
    const name = this.#drawing.labelWithAddress(this.#drawing.nameOf(component), alone);
    if (component.kind !== 'worker') {
      const id = this.#boxId(component, alone);
      this.#shapes.set(component.id, id);
      return [mermaidVertex(id, name, 'rect')];
    }
    if (this.#workersAsOne) return [];
    const n = this.#numbers.get(component.id) ?? 0;
    const meaning = meaningOfElements(component, ...(alone === undefined ? [] : [alone]));
    const id = this.#drawing.newId(`w${n}`, meaning);
    this.#workerShapes.push(id);
    return [mermaidVertex(id, name, 'round')];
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

  #boxId(element: Host | Component, together?: Host | Component): string {
    const elements = together === undefined ? [element] : [element, together];
    return this.#drawing.newId(this.#drawing.nameOf(element), meaningOfElements(...elements));
  }

  #drawCluster(cluster: EtcdCluster, hosts: readonly Host[]): void {
    const name = this.#drawing.nameOf(cluster);
    if (hosts.length > 0) {
      const id = this.#drawing.newId(name, meaningOfElements(cluster));
      this.#clusterBoxes.set(cluster.id, id);
      this.#statements.push(
        mermaidBox(id, name, withOrderingLinks(hosts.flatMap((host) => this.#hostShape(host)))),
      );
    } else if (cluster.placement === 'external' && cluster.members.length === 0) {
      const id = this.#drawing.newId(name, meaningOfElements(cluster));
      this.#clusterBoxes.set(cluster.id, id);
      this.#statements.push(databaseVertex(id, name));
    }
  }

  #drawWorkersAsOne(): void {
    if (!this.#workersAsOne) return;
    const count = this.#index.workers.length;
    const id = this.#drawing.newId('workers');
    this.#workerShapes.push(id);
    this.#statements.push(
      mermaidVertex(id, componentCountText(this.#drawing, 'worker', count), 'round'),
    );
  }

  #drawEdges(): void {
    const fans: Fan[] = [];
    for (const endpoint of this.#index.topology.endpoints) {
      fans.push(...drawEarlierEndpoint(this.#drawing, this.#index, endpoint, this.#shapes));
    }
    for (const { id } of this.#index.loadBalancers) {
      const from = this.#shapes.get(id);
      if (from === undefined) continue;
      fans.push(...backendFanOuts(this.#index, id, from, this.#shapes));
    }
    for (const controlPlane of this.#index.controlPlanes) {
      const from = this.#shapes.get(controlPlane.id);
      if (from === undefined) continue;
      const access = etcdAccessOf(this.#index, controlPlane);
      const own = access?.placement === 'stacked' ? access.members : [];
      const to = new Set<string>(own.flatMap(({ id }) => this.#shapes.get(id) ?? []));
      for (const link of storesInLinks(this.#index, controlPlane.id)) {
        for (const shape of this.#etcdShapes(link.to)) to.add(shape);
      }
      fans.push({ from, to: [...to], style: { head: 'open' } });
    }
    const masters = this.#index.controlPlanes.flatMap(({ id }) => this.#shapes.get(id) ?? []);
    this.#statements.push(...mergeFanOutEdges(groupManyMastersInBox(this.#drawing, masters, fans)));
    this.#drawWorkerEdges();
  }

  /**
   * Draws edges from the workers to the API endpoint. Texts grouped by host were stored without
   * them, and must be reproduced exactly to detect edits.
   */
  #drawWorkerEdges(): void {
    const { grouping, workersApart } = this.#drawing.options;
    const endpointTarget = endpointTargetOf(this.#index);
    if (grouping !== 'zone' || workersApart === true || endpointTarget === undefined) return;
    const to = this.#shapes.get(endpointTarget.id) ?? this.#drawing.shapeOf(endpointTarget.id);
    if (to === undefined) return;
    this.#statements.push(
      ...mergeFanOutEdges(this.#workerShapes.map((from) => ({ from, to: [to], style: {} }))),
    );
  }

  #etcdShapes(id: string): readonly string[] {
    const known = this.#etcdTargets.get(id);
    if (known !== undefined) return known;
    const found = this.#findEtcdShapes(id);
    this.#etcdTargets.set(id, found);
    return found;
  }

  /** Returns the shapes of an etcd cluster or member. A cluster's box represents its contents. */
  #findEtcdShapes(id: string): string[] {
    const cluster = this.#index.clusters.get(id);
    if (cluster === undefined) return [this.#shapes.get(id)].filter((shape) => shape !== undefined);
    const around = this.#clusterBoxes.get(id);
    const outside = cluster.members.filter(({ component }) => {
      const host = this.#index.hosts.get(this.#index.components.get(component)?.host ?? '');
      return host !== undefined && this.#clusterAround(host) !== cluster;
    });
    return [
      ...(around === undefined ? [] : [around]),
      ...outside.flatMap(({ component }) => this.#shapes.get(component) ?? []),
    ];
  }
}

function roleVertex(id: string, label: string, { kind }: Component): MermaidStatement {
  return kind === 'etcd' ? databaseVertex(id, label) : mermaidVertex(id, label, 'stadium');
}
