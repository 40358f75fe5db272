import { layerIds, onlyMemberSuffix, processNames } from '../../../../picture/mermaid/words.ts';
import {
  type Flowchart,
  type FlowchartEdge,
  type FlowchartVertex,
  withoutVertices,
} from '../../../flowchart.ts';
import { firstLine } from '../../shapes/roles.ts';
import { isNoteShape } from '../../simplify/flowchart-notes.ts';
import { layerPatterns } from './words.ts';
import { byId } from '../vertices.ts';

const etcdFrame = 'quorate-stacked-etcd';

/**
 * Moves the cylinders in the frame “Masters with etcd” into their own frame, as in a diagram with a
 * row for etcd. The line to a master becomes `on cp-1` in the member's label.
 */
export function withOwnEtcdLayer(flowchart: Flowchart): Flowchart {
  const { vertices, edges, subgraphs } = flowchart;
  const frame = subgraphs.find(({ id }) => id.startsWith(layerIds['control-plane']));
  const framed = new Set(frame?.members);
  const inside = byId(vertices.filter((each) => framed.has(each.id) && !isNoteShape(each)));
  const isCylinder = (id: string): boolean => inside.get(id)?.shape === 'cylinder';
  const isPair = ({ from, to }: FlowchartEdge): boolean =>
    inside.has(from) && inside.has(to) && isCylinder(from) !== isCylinder(to);
  const pairs = edges.filter(isPair);
  // The shape of a host without a master stands for its member, so its cylinder is left out.
  const repeated = pairs.filter(
    ({ from, to }) =>
      to.endsWith(onlyMemberSuffix) && isCylinder(to) && inside.get(from)?.shape === 'rect',
  );
  const isMember = (id: string): boolean =>
    isCylinder(id) || repeated.some(({ from }) => from === id);
  const members = [...inside.keys()].filter(isMember);
  if (frame === undefined || members.length === 0) return flowchart;
  const withHost = (member: FlowchartVertex): FlowchartVertex => {
    if (!isCylinder(member.id)) return { ...member, shape: 'cylinder' };
    const pair = pairs.find(({ from, to }) => from === member.id || to === member.id);
    const master = pair && inside.get(pair.from === member.id ? pair.to : pair.from);
    if (master === undefined) return member;
    const [name = '', ...more] = member.label.split('\n');
    const own = name === processNames.etcd ? [] : [name];
    return { ...member, label: [...own, `on ${firstLine(master.label)}`, ...more].join('\n') };
  };
  const label = routeInTitle(frame.title);
  const moved: Flowchart = {
    ...flowchart,
    vertices: vertices.map((each) => (isMember(each.id) ? withHost(each) : each)),
    edges: [
      ...edges.filter((each) => !isPair(each)),
      { from: frame.id, to: etcdFrame, label, stroke: 'normal', arrows: 'to' },
    ],
    subgraphs: [
      ...subgraphs.map((each) =>
        each === frame ? { ...frame, members: frame.members.filter((id) => !isMember(id)) } : each,
      ),
      { id: etcdFrame, title: processNames.etcd, members },
    ],
  };
  return withoutVertices(moved, new Set(repeated.map(({ to }) => to)));
}

/** What the title of the masters' frame says about etcd, as the label of an arrow. */
function routeInTitle(title: string): string {
  const { usesAll, ownService, assumed } = layerPatterns;
  if (usesAll.test(title)) return 'external: all members';
  if (ownService.test(title)) return 'external: local member';
  return `stacked${assumed.test(title) ? ' (assumed)' : ''}: local member`;
}
