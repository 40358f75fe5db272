import { type Fan, mermaidBox } from '../../../picture/mermaid/drawing.ts';
import { haveSameEdges } from '../../../picture/mermaid/request-path.ts';
import { componentCountText } from '../../../picture/mermaid/summary.ts';
import type { EarlierWriter } from './writer.ts';

/** The maximum number of masters side by side. More make the diagram too wide for a page. */
export const mostMastersInRow = 8;

/**
 * Groups many masters in one box if they all have the same edges. One edge to the box replaces
 * those to each master.
 * @param masters the IDs of their shapes, which must be at the top level
 * @returns the remaining edges
 */
export function groupManyMastersInBox(
  drawing: EarlierWriter,
  masters: readonly string[],
  fans: readonly Fan[],
): readonly Fan[] {
  const { grouping, former } = drawing.options;
  if (masters.length <= mostMastersInRow || grouping === 'zone' || former === true) return fans;
  const inside = new Set(masters);
  const shapes = drawing.statements.filter(
    (statement) => statement.kind === 'vertex' && inside.has(statement.id),
  );
  if (shapes.length !== inside.size || !haveSameEdges(inside, fans)) return fans;
  const id = drawing.newId('masters');
  const at = drawing.statements.findIndex((statement) => shapes.includes(statement));
  const others = drawing.statements.filter((statement) => !shapes.includes(statement));
  const group = mermaidBox(
    id,
    componentCountText(drawing, 'control-plane', masters.length),
    shapes,
  );
  drawing.statements.splice(0, Infinity, ...others);
  drawing.statements.splice(at, 0, group);
  const [first] = masters;
  return fans
    .filter(({ from }) => !inside.has(from) || from === first)
    .map((fan) => ({
      ...fan,
      from: inside.has(fan.from) ? id : fan.from,
      to: [...new Set(fan.to.map((each) => (inside.has(each) ? id : each)))],
    }));
}
