import { ipFamily } from '../../design/model/ip.ts';
import {
  componentKinds,
  failureDomainKinds,
  type ComponentKind,
  type FailureDomainKind,
} from '../../design/model/topology.ts';
import { kindWords } from '../../picture/mermaid/words.ts';
import type { Flowchart } from '../flowchart.ts';
import { isInside, outlineOf } from './outline.ts';

/** The roles in the label of a host in a view, which has them between its name and its address. */
export function rolesOfHost(label: string): readonly ComponentKind[] {
  const [, line = '', ...more] = label.split('\n');
  const words = line.split(', ');
  const kinds = words.flatMap((word) => componentKinds.filter((kind) => kindWords[kind] === word));
  const isHost =
    kinds.length === words.length && more.every((each) => ipFamily(each) !== undefined);
  return isHost ? kinds : [];
}

/** Whether a label says that a host such as `ingress-2` is only a worker. `master-1` may be both. */
export function isNamedWorker(label: string): boolean {
  const [name = ''] = label.split('\n');
  const isHostName =
    /^[a-z\d.-]+$/.test(name) && /\d/.test(name) && !/master|control|\bcp/.test(name);
  return isHostName && rolesOfHost(label).join() === 'worker';
}

export function listsRoles(label: string): boolean {
  return rolesOfHost(label).length > 0;
}

/** The kind in the id of a box such as `zone1[FRA-1]`. */
export function domainOfId(id: string): FailureDomainKind | undefined {
  const word = /^([a-z]+)\d/.exec(id)?.[1];
  return failureDomainKinds.find((kind) => kind === word);
}

/**
 * Turns boxes around that count down, as `master-3`, `master-2`, `master-1`. They are written so
 * because Mermaid draws the last one first.
 */
export function countingUp(flowchart: Flowchart): Flowchart {
  const { boxOf, boxes } = outlineOf(flowchart);
  let { vertices, subgraphs } = flowchart;
  for (const parent of [undefined, ...boxes.keys()]) {
    const all = flowchart.subgraphs.map(({ id }) => id).filter((id) => boxOf.get(id) === parent);
    // The hosts of a view are declared in order, before their frames. The box of etcd follows.
    const firsts = all.map((box) =>
      flowchart.vertices.findIndex(({ id }) => isInside(boxOf, id, box)),
    );
    const end = firsts.findIndex((first, at) => first < 0 || first >= (firsts[at - 1] ?? Infinity));
    const frames = end < 0 ? all : all.slice(0, end);
    const isDeclared = frames.length > 1;
    const row = isDeclared ? frames : all;
    if (row.length < 2) continue;
    if (!isDeclared && !row.slice(1).every((id, at) => isBefore(id, row[at] ?? ''))) continue;
    const turned = <Shape extends { readonly id: string }>(shapes: readonly Shape[]): Shape[] => {
      const next = row
        .toReversed()
        .flatMap((box) => shapes.filter(({ id }) => isInside(boxOf, id, box)));
      const moved = new Set(next);
      return shapes.map((shape) => (moved.has(shape) ? (next.shift() ?? shape) : shape));
    };
    [vertices, subgraphs] = [isDeclared ? vertices : turned(vertices), turned(subgraphs)];
  }
  return { ...flowchart, vertices, subgraphs };
}

/** Whether two ids differ only in the number or letter at their end, and the first is lower. */
function isBefore(one: string, other: string): boolean {
  const [a, b] = [one, other].map((id) => /(?<!\d)\d+$|(?<=[-_])[a-z]$/.exec(id));
  if (!a || !b || one.slice(0, a.index) !== other.slice(0, b.index)) return false;
  return a[0].padStart(9, '0') < b[0].padStart(9, '0');
}

/** The number of workers in a label, in any language, whether its texts are loaded or not. */
export function workersIn(label: string): number | undefined {
  const [, count] = /^\s*(\d+)\s*(?:workers?|个工作节点)\s*$/.exec(label) ?? [];
  return count === undefined ? undefined : Number(count);
}
