import { failureDomainKinds, type FailureDomainKind } from '../../design/model/topology.ts';
import { kindWords } from '../../picture/mermaid/words.ts';
import type { Flowchart } from '../flowchart.ts';
import { isInside, outlineOf } from './outline.ts';

/** Whether a label is that of a host in the view of the zones: its name, and its roles below. */
export function listsRoles(label: string): boolean {
  const [, roles = '', more] = label.split('\n');
  const words: readonly string[] = Object.values(kindWords);
  return more === undefined && roles.split(', ').every((role) => words.includes(role));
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
    const row = flowchart.subgraphs.map(({ id }) => id).filter((id) => boxOf.get(id) === parent);
    if (row.length < 2 || !row.slice(1).every((id, at) => isBefore(id, row[at] ?? ''))) continue;
    const turned = <Shape extends { readonly id: string }>(shapes: readonly Shape[]): Shape[] => {
      const next = row
        .toReversed()
        .flatMap((box) => shapes.filter(({ id }) => isInside(boxOf, id, box)));
      const moved = new Set(next);
      return shapes.map((shape) => (moved.has(shape) ? (next.shift() ?? shape) : shape));
    };
    [vertices, subgraphs] = [turned(vertices), turned(subgraphs)];
  }
  return { ...flowchart, vertices, subgraphs };
}

/** Whether two ids differ only in the number or letter at their end, and the first is lower. */
function isBefore(one: string, other: string): boolean {
  const [a, b] = [one, other].map((id) => /(?<!\d)\d+$|(?<=[-_])[a-z]$/.exec(id));
  if (!a || !b || one.slice(0, a.index) !== other.slice(0, b.index)) return false;
  return a[0].padStart(9, '0') < b[0].padStart(9, '0');
}
