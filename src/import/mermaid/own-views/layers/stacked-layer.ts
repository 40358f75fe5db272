import { layerIds, processNames } from '../../../../picture/mermaid/words.ts';
import type { Flowchart, FlowchartEdge, FlowchartVertex } from '../../../flowchart.ts';
import { firstLine } from '../../shapes/roles.ts';
import { layerPatterns } from './words.ts';

const etcdFrame = 'quorate-stacked-etcd';

/**
 * Moves the cylinders in the frame “Masters with etcd” into their own frame, as in a diagram with a
 * row for etcd. The line to a master becomes `on cp-1` in the member's label.
 */
export function withOwnEtcdLayer(flowchart: Flowchart): Flowchart {
  const { vertices, edges, subgraphs } = flowchart;
  const frame = subgraphs.find(({ id }) => id.startsWith(layerIds['control-plane']));
  const inside = new Map(
    vertices.flatMap((each) =>
      frame?.members.includes(each.id) ? [[each.id, each] as const] : [],
    ),
  );
  const isMember = (id: string): boolean => inside.get(id)?.shape === 'cylinder';
  const members = [...inside.keys()].filter(isMember);
  if (frame === undefined || members.length === 0) return flowchart;
  const isPair = ({ from, to }: FlowchartEdge): boolean =>
    inside.has(from) && inside.has(to) && isMember(from) !== isMember(to);
  const pairs = edges.filter(isPair);
  const withHost = (member: FlowchartVertex): FlowchartVertex => {
    const pair = pairs.find(({ from, to }) => from === member.id || to === member.id);
    const master = pair && inside.get(pair.from === member.id ? pair.to : pair.from);
    if (master === undefined) return member;
    const [name = '', ...more] = member.label.split('\n');
    const own = name === processNames.etcd ? [] : [name];
    return { ...member, label: [...own, `on ${firstLine(master.label)}`, ...more].join('\n') };
  };
  const label = `stacked${layerPatterns.assumed.test(frame.title) ? ' (assumed)' : ''}: local member`;
  return {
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
}
