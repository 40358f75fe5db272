import type { EtcdCluster } from '../../../../design/model/topology.ts';
import type { FlowchartEdge, FlowchartVertex } from '../../../flowchart.ts';
import { firstLine } from '../../shapes/roles.ts';
import { LayerHosts } from './shapes.ts';
import { layerPatterns } from './words.ts';

/** Limits the expanded edges, so that hostile input cannot slow down the import. */
export const mostLayerLines = 20_000;

/** The name of the host that a shape is, or runs on. */
function hostNameOf({ label, stated }: FlowchartVertex): string {
  return stated?.places.find(({ kind }) => kind === 'host')?.name ?? firstLine(label);
}

/**
 * Expands an arrow from or to a subgraph into the edges that its label describes, such as `all masters`
 * or `lb-2 to cp-2, cp-3 (standby)`. Without such words, each source reaches each target.
 * @param placement set if the arrow ends at the etcd subgraph, which is kept and represents all
 * members
 * @param onUnknown called with each name that matches no host
 */
export function expandLayerArrow(
  { label = '', ...arrow }: FlowchartEdge,
  [sources, targets]: readonly [readonly FlowchartVertex[], readonly FlowchartVertex[]],
  hosts: LayerHosts,
  placement: EtcdCluster['placement'] | undefined,
  onUnknown: (name: string) => void,
): FlowchartEdge[] {
  const { stacked, external, standby, oneActive, toAny, toOwn, to, each, own } = layerPatterns;
  const shapesNamedIn = (
    shapes: readonly FlowchartVertex[],
    list: string,
  ): readonly FlowchartVertex[] =>
    each.test(list)
      ? shapes
      : [...new Set(list.split(/[,，、]/).map((name) => name.trim()))].flatMap((name) => {
          const host = hosts.findFullName(name) ?? name;
          const found = shapes.filter((shape) => hostNameOf(shape) === host);
          if (found.length === 0 && hosts.findFullName(name) === undefined) onUnknown(name);
          return found;
        });
  const lines: FlowchartEdge[] = [];
  const routes = label
    .replaceAll('• ', '')
    .replace(stacked, '')
    .replace(external, '')
    .replace(/(?<=,|(?:^| )to)\n/gm, ' ');
  for (const line of routes.split('\n')) {
    const isWhole = [oneActive, toAny, toOwn].some((pattern) => pattern.test(line));
    const parts = (isWhole ? '' : line)
      .replace(standby, '')
      .split(to)
      .map((part) => part.trim());
    const [from = '', reached = ''] =
      parts.length === 2 ? parts : ['', parts.find((part) => own.test(part))];
    const isOwn = own.test(reached) || toOwn.test(line);
    // A master needs no link to the stacked member on its host.
    if (placement === 'stacked' && isOwn) continue;
    const all = isOwn ? targets : shapesNamedIn(targets, reached);
    for (const source of shapesNamedIn(sources, from)) {
      const ends = all.filter((target) => !isOwn || hostNameOf(target) === hostNameOf(source));
      const ids = placement && !isOwn && each.test(reached) ? [arrow.to] : ends.map(({ id }) => id);
      for (const [at, id] of ids.entries()) {
        const waits = standby.test(line) || (at > 0 && oneActive.test(line));
        lines.push({ ...arrow, from: source.id, to: id, ...(waits && { stroke: 'dotted' }) });
      }
      if (lines.length > mostLayerLines) return lines;
    }
  }
  return lines;
}
