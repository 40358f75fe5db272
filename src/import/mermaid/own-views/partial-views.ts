import { groupBy } from '../../../design/model/utils/group-by.ts';
import { apiServersId, kindWords, summaryPrefix } from '../../../picture/mermaid/words.ts';
import type { Flowchart, FlowchartEdge, FlowchartVertex, StatedFacts } from '../../flowchart.ts';
import { firstLine } from '../shapes/roles.ts';
import { parseLocationLine } from '../simplify/flowchart-places.ts';
import { layerPatterns, portSetting, softwareSetting } from './layers/words.ts';
import { domainOfId } from './view-habits.ts';
import { withRestoredLines } from './layers/shapes.ts';
import { byId, mapVertices } from './vertices.ts';
import { indexSubgraphNesting } from '../simplify/outline.ts';
import { idsOf } from '../../../picture/mermaid/ids.ts';

/** The wording of these views. Chinese is hard-coded, because that locale may not be loaded. */
const patterns = {
  proxy: /^(?:HAProxy|NGINX|LVS)(?: :(\d{1,5}))?$/i,
  readyz: /^(?:checks|检查) \/readyz$/,
  tcp: /^(?:checks TCP only|passive checks only|仅检查 TCP|仅被动检查)$/,
  apiServer: /^API server(?: :\d+)?$/,
  active: /^(?:active|主用)$/,
  standby: /^(?:standby|备用)$/,
  sameHost: /^(?:same host|同一主机)$/,
  cluster: /^(?:cluster |集群：|(?=no cluster$|不属于任何集群$))/,
  kindInTitle: /^([a-z]+) |^(地域|机架|宿主机|供电域|交换机)：/,
};

/**
 * Reads the labels of the views `load-balancing`, `traffic`, `etcd` and `failure-domains` as stated
 * facts.
 * @param earlier the same diagram before an edit, which may have removed what marks it as Quorate's
 */
export function withFactsOfPartialViews(edited: Flowchart, earlier: Flowchart): Flowchart {
  if (earlier.origin === undefined) return edited;
  const read = (flowchart: Flowchart) =>
    withEtcdFacts(withProxyFacts(withActiveBackends(flowchart, earlier)), earlier.countsVotes);
  if (earlier.processes) return read(edited);
  const stated = new Set(idsOf(read(earlier).vertices.filter((each) => each.stated)));
  const before = byId(earlier.vertices.filter(({ id }) => stated.has(id)));
  return read(mapVertices(edited, (each) => withRestoredLines(each, before)));
}

/** For an import without the design: reads `3 API servers` as masters, and drops the line below it. */
export function withCountedMasters(flowchart: Flowchart): Flowchart {
  return mapVertices(flowchart, (each) =>
    each.id === apiServersId ? { ...each, label: each.label.replace(/\D[^]*/, ' masters') } : each,
  );
}

/** Dissolves frames that are no locations, and shortens a title such as `rack H1` to the name. */
export function withPlainFrames(flowchart: Flowchart): Flowchart {
  const fillers = byId(flowchart.subgraphs.filter(({ id }) => id.startsWith(summaryPrefix)));
  const parents = new Map<string, string>();
  // Each is dissolved once, so that frames inside each other cannot loop.
  const contentOf = (id: string): readonly string[] => {
    const members = fillers.get(id)?.members;
    return fillers.delete(id) ? (members ?? []).flatMap(contentOf) : [id];
  };
  const frames = flowchart.subgraphs
    .filter(({ id }) => !id.startsWith(summaryPrefix))
    .map((each) => {
      const { parent: _, ...frame } = each;
      const [word = '', english, chinese] = patterns.kindInTitle.exec(frame.title) ?? [];
      const kind = domainOfId(frame.id);
      const saysKind = kind !== undefined && (english === kind || chinese !== undefined);
      const members = frame.members.flatMap(contentOf);
      for (const id of members) parents.set(id, frame.id);
      return { ...frame, members, title: frame.title.slice(saysKind ? word.length : 0) };
    });
  const subgraphs = frames.map((each) =>
    parents.has(each.id) ? { ...each, parent: parents.get(each.id)! } : each,
  );
  return { ...flowchart, subgraphs };
}

/** The lines from a standby load balancer are all dotted. Only those that say so lead to a standby. */
function withActiveBackends(flowchart: Flowchart, earlier: Flowchart): Flowchart {
  const waits = ({ label = '' }: FlowchartEdge) => patterns.standby.test(label);
  const incoming = [flowchart, earlier].flatMap(({ edges }) => [...groupBy(edges, ({ to }) => to)]);
  const idle = new Set(incoming.flatMap(([id, all]) => (all.every(waits) ? id : [])));
  const edges = flowchart.edges.map((edge): FlowchartEdge => {
    const { label = '', ...plain } = edge;
    // These labels repeat what the style of the line says.
    const line = waits(edge) || patterns.active.test(label) ? plain : edge;
    return idle.has(edge.from) && !waits(edge) ? { ...line, stroke: 'normal' } : line;
  });
  return { ...flowchart, edges };
}

const linesBelowName = ({ label }: FlowchartVertex): string[] => label.split('\n').slice(1);

/** Gives a shape its role, and moves its locations and the lines that `isRead` from the label. */
function withStated(
  vertex: FlowchartVertex,
  facts: Omit<StatedFacts, 'places'>,
  isRead: (line: string) => boolean,
): FlowchartVertex {
  const lines = linesBelowName(vertex);
  const places = lines.flatMap((line) => parseLocationLine(line) ?? []);
  const host = places.find(({ kind }) => kind === 'host');
  const isUnnamed =
    host !== undefined && firstLine(vertex.label) === kindWords[facts.roles[0] as 'etcd'];
  const kept = lines.filter((line) => !isRead(line) && !parseLocationLine(line));
  return {
    ...vertex,
    label: [isUnnamed ? host.name : firstLine(vertex.label), ...kept].join('\n'),
    stated: { ...facts, places: host ? [host] : places, isUnnamed },
  };
}

function proxySettingOf(line: string): StatedFacts['settings'] | undefined {
  const [proxy, digits] = patterns.proxy.exec(line) ?? [];
  if (proxy) return { ...softwareSetting(proxy), ...portSetting(digits) };
  const healthCheck = (['readyz', 'tcp'] as const).find((each) => patterns[each].test(line));
  return healthCheck && { healthCheck };
}

/** A load balancer has its software, port and health check in its label, or in its host's box. */
function withProxyFacts(flowchart: Flowchart): Flowchart {
  const inBoxes = groupBy(flowchart.processes ?? [], ({ host }) => host);
  const { boxOf } = indexSubgraphNesting(flowchart);
  return mapVertices(flowchart, (vertex) => {
    const inBox = inBoxes.get(vertex.id)?.flatMap(({ label }) => label.split('\n'));
    const isLoose = vertex.shape === 'rect' && !boxOf.has(vertex.id);
    const lines = inBox ?? (isLoose ? linesBelowName(vertex) : []);
    if (!lines.some((line) => patterns.proxy.test(line))) return vertex;
    const settings = Object.fromEntries(
      lines.flatMap((line) => Object.entries(proxySettingOf(line) ?? {})),
    );
    const facts = { roles: ['load-balancer'], settings } as const;
    return inBox
      ? { ...vertex, stated: { ...facts, places: [] } }
      : withStated(
          vertex,
          facts,
          (line) =>
            !!proxySettingOf(line) || patterns.active.test(line) || patterns.standby.test(line),
        );
  });
}

/** Reads API servers as masters, and the host, vote and cluster of each etcd member. */
function withEtcdFacts(flowchart: Flowchart, countsVotes = false): Flowchart {
  const { boxOf, vertices: shapes } = indexSubgraphNesting(flowchart);
  const masters = new Map<string, string>();
  const edges = flowchart.edges.map((edge) => {
    const { label = '', ...plain } = edge;
    if (!patterns.sameHost.test(label)) return edge;
    masters.set(edge.to, firstLine(shapes.get(edge.from)?.label ?? ''));
    return plain;
  });
  const clusterOf = (vertex: FlowchartVertex) =>
    linesBelowName(vertex)
      .find((line) => vertex.shape === 'cylinder' && patterns.cluster.test(line))
      ?.replace(patterns.cluster, '');
  const vertices = flowchart.vertices.map((vertex) => {
    const [name = '', role = '', ...more] = vertex.label.split('\n');
    if (patterns.apiServer.test(role))
      return { ...vertex, label: [name, kindWords['control-plane'], ...more].join('\n') };
    const master = masters.get(vertex.id);
    if (vertex.shape !== 'cylinder' || !(countsVotes || clusterOf(vertex))) return vertex;
    const { learner } = layerPatterns;
    const isLearner = linesBelowName(vertex).some((line) => learner.test(line));
    return withStated(
      master ? { ...vertex, label: `${vertex.label}\non host ${master}` } : vertex,
      { roles: ['etcd'], settings: {}, isLearner },
      (line) => line === kindWords.etcd || learner.test(line) || patterns.cluster.test(line),
    );
  });
  const named = flowchart.vertices.filter((each) => !boxOf.has(each.id) && clusterOf(each));
  const clusters = [...groupBy(named, (each) => clusterOf(each) ?? '')].map(([title, members]) => ({
    // The space avoids collisions, because Mermaid IDs cannot contain one.
    id: `cluster ${title}`,
    title,
    members: idsOf(members),
    placement: members.every(({ id }) => masters.has(id))
      ? ('stacked' as const)
      : ('external' as const),
  }));
  return { ...flowchart, vertices, edges, subgraphs: [...flowchart.subgraphs, ...clusters] };
}
