import { ipFamily } from '../../../design/model/network/ip.ts';
import {
  componentKinds,
  failureDomainKinds,
  type ComponentKind,
  type FailureDomainKind,
} from '../../../design/model/topology.ts';
import { kindWords } from '../../../picture/mermaid/words.ts';
import type { Flowchart } from '../../flowchart.ts';
import { firstLine } from '../shapes/roles.ts';
import { isInside, indexSubgraphNesting } from '../simplify/outline.ts';
import { mapVertices } from './vertices.ts';
import { idsOf } from '../../../picture/mermaid/ids.ts';

/**
 * Returns the roles from a host label in Quorate's own format: the name, a line of roles, then
 * addresses. Empty for other labels.
 */
export function rolesInHostLabel(label: string): readonly ComponentKind[] {
  const [, line = '', ...more] = label.split('\n');
  const words = line.split(', ');
  const kinds = words.flatMap((word) => componentKinds.filter((kind) => kindWords[kind] === word));
  const isHost =
    kinds.length === words.length && more.every((each) => ipFamily(each) !== undefined);
  return isHost ? kinds : [];
}

/**
 * Whether the label has a host name such as `ingress-2` with the only role worker. Names such as
 * `master-1` are excluded, because they may have both roles.
 */
export function isNamedWorker(label: string): boolean {
  const [name = ''] = label.split('\n');
  const isHostName =
    /^[a-z\d.-]+$/.test(name) && /\d/.test(name) && !/master|control|\bcp/.test(name);
  return isHostName && rolesInHostLabel(label).join() === 'worker';
}

export function labelListsRoles(label: string): boolean {
  return rolesInHostLabel(label).length > 0;
}

/** The kind in the id of a box such as `zone1[FRA-1]`. */
export function domainOfId(id: string): FailureDomainKind | undefined {
  const word = /^([a-z]+)\d/.exec(id)?.[1];
  return failureDomainKinds.find((kind) => kind === word);
}

/**
 * Reverses sibling boxes that are in descending order, as in `master-3`, `master-2`, `master-1`.
 * They are written that way because Mermaid draws the last one first.
 */
export function withAscendingBoxes(flowchart: Flowchart): Flowchart {
  const { boxOf, boxes } = indexSubgraphNesting(flowchart);
  let { vertices, subgraphs } = flowchart;
  for (const parent of [undefined, ...boxes.keys()]) {
    const all = idsOf(flowchart.subgraphs).filter((id) => boxOf.get(id) === parent);
    // Quorate's views declare the hosts in their real order before the subgraphs, so descending
    // positions show reversed boxes. The etcd box comes after those.
    const firsts = all.map((box) =>
      flowchart.vertices.findIndex(({ id }) => isInside(boxOf, id, box)),
    );
    const end = firsts.findIndex((first, at) => first < 0 || first >= (firsts[at - 1] ?? Infinity));
    const frames = end < 0 ? all : all.slice(0, end);
    const isDeclared = frames.length > 1;
    const row = isDeclared ? frames : all;
    if (row.length < 2) continue;
    if (!isDeclared && !row.slice(1).every((id, at) => hasLowerSuffix(id, row[at] ?? ''))) continue;
    const reverseBoxes = <Shape extends { readonly id: string }>(
      shapes: readonly Shape[],
    ): Shape[] => {
      const next = row
        .toReversed()
        .flatMap((box) => shapes.filter(({ id }) => isInside(boxOf, id, box)));
      const moved = new Set(next);
      return shapes.map((shape) => (moved.has(shape) ? (next.shift() ?? shape) : shape));
    };
    [vertices, subgraphs] = [
      isDeclared ? vertices : reverseBoxes(vertices),
      reverseBoxes(subgraphs),
    ];
  }
  return { ...flowchart, vertices, subgraphs };
}

/**
 * The view `load-balancing` draws a load balancer as a box around its programs, also if it runs on
 * a master. A box with the name or address of a master gets that host, so that it is no further one.
 */
export function withBalancersOnMasters(flowchart: Flowchart): Flowchart {
  const hostLines = new Map<string, string>();
  const subgraphs = flowchart.subgraphs.map((box) => {
    if (!box.members.every((id) => /^[kf]\d+$/.test(id))) return box;
    const [name = '', address] = box.title.split(/ \(|\)/);
    const isNamesake = (label: string) => label.split(/[.\n]/)[0] === name.split('.')[0];
    const host = flowchart.vertices.find(
      ({ id, label }) =>
        !box.members.includes(id) &&
        (isNamesake(label) || label.split('\n')[1] === (address ?? '')),
    );
    if (host === undefined) return box;
    for (const id of box.members) hostLines.set(id, `\non host ${firstLine(host.label)}`);
    return { ...box, title: isNamesake(host.label) ? kindWords['load-balancer'] : name };
  });
  return mapVertices({ ...flowchart, subgraphs }, (each) => ({
    ...each,
    label: each.label + (hostLines.get(each.id) ?? ''),
  }));
}

/** Whether two ids differ only in the number or letter at their end, and the first is lower. */
function hasLowerSuffix(one: string, other: string): boolean {
  const [a, b] = [one, other].map((id) => /(?<!\d)\d+$|(?<=[-_])[a-z]$/.exec(id));
  if (!a || !b || one.slice(0, a.index) !== other.slice(0, b.index)) return false;
  return a[0].padStart(9, '0') < b[0].padStart(9, '0');
}

/** Parses a label such as `40 workers`, in English or Chinese. Undefined for any other label. */
export function parseWorkerCount(label: string): number | undefined {
  const [, count] = /^\s*(\d+)\s*(?:workers?|个工作节点)\s*$/.exec(label) ?? [];
  return count === undefined ? undefined : Number(count);
}
