import type { MermaidEdge, MermaidVertex } from '../../../format/print-mermaid.ts';
import { quorumSize } from '../../../design/graph/quorum.ts';
import {
  etcdAccessOf,
  hostOf,
  storesInLinks,
  votersOf,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import type { Component, ControlPlane, EtcdCluster } from '../../../design/model/topology.ts';
import {
  type Fan,
  databaseVertex,
  mergeFanOutEdges,
  meaningOfElements,
  mermaidBox,
  mermaidVertex,
} from '../../../picture/mermaid/drawing.ts';
import { isDrawnAsItsHost } from '../../../picture/mermaid/hosts.ts';
import { assignStableNumbers } from '../../../picture/mermaid/numbers.ts';
import { earlierComponentVertex, earlierHostVertex, sortAsEarlierRelease } from './hosts.ts';
import { routeThroughJunctions } from './junctions.ts';
import { groupManyMastersInBox } from './rows.ts';
import type { EarlierWriter } from './writer.ts';

const texts = localizedTexts({
  title: '{name} ({voters} {voters|voter|voters}, quorum {quorum})',
  learner: 'learner',
  unclustered: 'no cluster',
});

export function drawEarlierEtcd(
  drawing: EarlierWriter,
  index: TopologyIndex,
  mostMeshed: number,
): void {
  const shapes = new Map<string, string>();
  const numbers = new Map(
    [index.controlPlanes, index.etcdMembers].flatMap((list) => [...assignStableNumbers(list)]),
  );
  const vertexOf = (component: Component): MermaidVertex => {
    if (drawing.options.beforeHostIds !== true) {
      return earlierComponentVertex(drawing, index, component, ['control-plane', 'etcd']);
    }
    const isMember = component.kind === 'etcd';
    const n = numbers.get(component.id) ?? 0;
    const id = drawing.newId(`${isMember ? 'd' : 'a'}${n}`, meaningOfElements(component));
    const label = drawing.labelWithAddress(drawing.nameOf(component), hostOf(index, component));
    return isMember ? databaseVertex(id, label) : mermaidVertex(id, label, 'stadium');
  };
  // A master and its stacked etcd member are one shape, inside the box of the etcd cluster.
  const stacked = new Map<string, MermaidVertex>();
  const masters = sortAsEarlierRelease(drawing, index, index.controlPlanes).map((controlPlane) => {
    const access =
      drawing.options.beforeHostIds === true ? undefined : etcdAccessOf(index, controlPlane);
    const [own] = access?.placement === 'stacked' ? access.members : [];
    const host = hostOf(index, controlPlane);
    if (
      own !== undefined &&
      host !== undefined &&
      isDrawnAsItsHost(index, controlPlane, ['control-plane'])
    ) {
      const { id, label = id } = earlierHostVertex(drawing, index, host, [controlPlane, own]);
      stacked.set(own.id, databaseVertex(id, label));
      return { id, controlPlane };
    }
    const vertex = vertexOf(controlPlane);
    drawing.statements.push(vertex);
    return { id: vertex.id, controlPlane };
  });
  const memberShape = (member: Component): MermaidVertex[] => {
    if (member.kind !== 'etcd' || shapes.has(member.id)) return [];
    const vertex = stacked.get(member.id) ?? vertexOf(member);
    shapes.set(member.id, vertex.id);
    const below = index.learners.has(member.id) ? [drawing.translate(texts.learner)] : [];
    return [{ ...vertex, label: [vertex.label, ...below].join('\n') }];
  };
  for (const cluster of index.topology.etcdClusters) {
    const id = drawing.newId(drawing.nameOf(cluster), meaningOfElements(cluster));
    const title = clusterTitle(drawing, index, cluster);
    const members = sortAsEarlierRelease(
      drawing,
      index,
      cluster.members.flatMap(({ component }) => index.components.get(component) ?? []),
    ).flatMap(memberShape);
    shapes.set(cluster.id, id);
    drawing.statements.push(
      members.length === 0
        ? databaseVertex(id, title)
        : mermaidBox(id, title, [
            ...members,
            ...peerEdges(
              members.map((member) => member.id),
              mostMeshed,
            ),
          ]),
    );
  }
  const free = index.etcdMembers.filter(({ id }) => !index.clusterOfMember.has(id));
  if (free.length > 0) {
    const title = drawing.translate(texts.unclustered);
    drawing.statements.push(
      mermaidBox(
        drawing.newId('unclustered'),
        title,
        sortAsEarlierRelease(drawing, index, free).flatMap(memberShape),
      ),
    );
  }
  const fans = masters.map(({ id, controlPlane }): Fan => ({
    from: id,
    to: etcdIdsUsedBy(index, controlPlane)
      .flatMap((target) => shapes.get(target) ?? [])
      .filter((to) => to !== id),
    style: { head: 'open' },
  }));
  const ids = masters.map(({ id }) => id);
  const lines = routeThroughJunctions(drawing, groupManyMastersInBox(drawing, ids, fans));
  drawing.statements.push(...mergeFanOutEdges(lines));
}

function clusterTitle(drawing: EarlierWriter, index: TopologyIndex, cluster: EtcdCluster): string {
  const voters = votersOf(index, cluster).length;
  const data = { name: drawing.nameOf(cluster), voters, quorum: quorumSize(voters) };
  return drawing.translate(texts.title, data);
}

function peerEdges(members: readonly string[], mostMeshed: number): MermaidEdge[] {
  if (members.length > mostMeshed) return [];
  return members.slice(0, -1).map((from, at) => ({
    kind: 'edge',
    from: [from],
    to: members.slice(at + 1),
    head: 'both',
  }));
}

/** Ids of the cluster or members that a master uses. */
function etcdIdsUsedBy(index: TopologyIndex, controlPlane: ControlPlane): readonly string[] {
  const access = etcdAccessOf(index, controlPlane);
  const own = access?.placement === 'stacked' ? access.members.map(({ id }) => id) : [];
  return [...new Set([...own, ...storesInLinks(index, controlPlane.id).map(({ to }) => to)])];
}
