import { type Fan, mermaidVertex } from '../../../picture/mermaid/drawing.ts';
import type { EarlierWriter } from './writer.ts';

/**
 * The most edges between two layers that a top-down diagram draws without a junction. With more,
 * Mermaid routes some across a shape.
 */
const mostDirectLines = 6;

/**
 * Routes edges from several shapes to the same targets through one junction dot. Otherwise Mermaid
 * draws the edge from the first load balancer to the last master through the second load balancer.
 * @param port the targets' port, shown in the dot
 */
export function routeThroughJunctions(
  drawing: EarlierWriter,
  fans: readonly Fan[],
  port?: string,
): readonly Fan[] {
  const { beforeHostIds, direction } = drawing.options;
  if (beforeHostIds === true) return fans;
  const keyOf = ({ to, style }: Fan): string => JSON.stringify([to.toSorted(), style.head]);
  const groups = new Map<string, Fan[]>();
  for (const fan of fans) if (!groups.get(keyOf(fan))?.push(fan)) groups.set(keyOf(fan), [fan]);
  return fans.flatMap((fan): Fan[] => {
    const group = groups.get(keyOf(fan)) ?? [];
    const isFew = direction === 'TD' && group.length * fan.to.length <= mostDirectLines;
    if (group.length < 2 || fan.to.length < 2 || isFew) return [fan];
    if (fan !== group[0]) return [];
    const dot = drawing.newId('each');
    drawing.statements.push(mermaidVertex(dot, port === undefined ? '' : `:${port}`, 'circle'));
    return [
      ...group.map(({ from, style: { line = 'solid' } }): Fan => ({
        from,
        to: [dot],
        style: { line, head: 'open' },
      })),
      { from: dot, to: fan.to, style: { head: fan.style.head ?? 'arrow' } },
    ];
  });
}
