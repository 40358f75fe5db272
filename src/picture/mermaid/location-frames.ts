import { localizedTexts } from '../../design/model/message.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import { failureDomainKindNames } from '../../design/model/wording/kind-names.ts';
import { blankLine } from '../../format/mermaid-label.ts';
import type { MermaidSubgraph } from '../../format/print-mermaid.ts';
import { type DiagramWriter, gapVertex, mermaidBox } from './drawing.ts';
import { chainsDown, labelWidthOf } from './rows.ts';
import { summaryPrefix } from './words.ts';
import { wrappedRow, filledColumn, type FrameContent } from './zones/table.ts';

/** A frame with the locations and hosts directly in it. */
export interface LocationFrame {
  readonly id: string;
  readonly title: string;
  readonly inner: readonly LocationFrame[];
  /** The hosts of each layer. Every place has the same layers. */
  readonly layers: readonly (readonly FrameContent[])[];
}

const texts = localizedTexts({ title: { en: '{kind} {name}', as: 'frame of a location' } });

/** `FRA-1`, `rack H1` or `Big rack`. Only a frame with an id such as `rack1` gets its kind. */
export function locationFrameTitle(drawing: DiagramWriter, domain: FailureDomain): string {
  const name = drawing.nameOf(domain);
  if (domain.kind === 'zone' || name.toLowerCase().includes(domain.kind)) return name;
  const kind = drawing.translate(failureDomainKindNames[domain.kind]);
  return drawing.translate(texts.title, { kind, name });
}

/** On a page of 830 px, a drawing of this width in pixels still has text of 12.5 px. */
const widestDrawing = 1_060;
const most = { columns: 5, rows: 7, hostsInRow: 6, hostsInColumn: 3 };

/**
 * Draws places side by side, with level tops and rows. Mermaid lays out each frame alone and then
 * centres it, so all columns are filled up to the same structure with invisible shapes and frames.
 * @returns the outermost frames, and the chains of ids that keep their contents in order
 */
export function arrangePlaces(drawing: DiagramWriter, places: readonly LocationFrame[]) {
  const chains: string[][] = [];
  const gap = () => gapVertex(drawing, summaryPrefix);
  // The height of a host's box cannot be matched, so such columns are not filled up.
  const isTable = drawing.options.detail === 'roles';

  const frames = (
    columns: readonly (LocationFrame | undefined)[],
    length: number,
    depth: number,
  ) => {
    const count = Math.max(...columns.map((each) => each?.inner.length ?? 0));
    const inner = Array.from({ length: count }, (_, at): FrameContent[][] =>
      frames(
        columns.map((each) => each?.inner[at]),
        length,
        depth + 1,
      ).map((frame) => [frame]),
    );
    const rows = [...inner, ...hostRows(columns, length, depth + count === 0)];
    // Mermaid stacks unlinked shapes across the direction of their frame, with less space than links need.
    const isColumn = isTable && count === 0 && rows.flat().every((cell) => cell.length < 2);
    return columns.map((place, at): MermaidSubgraph => {
      const cells = filledColumn(rows, at, gap);
      if (!isColumn) chains.push(...chainsDown(cells));
      const look = place ? (depth % 2 === 1 ? 'box' : 'layer') : 'gap';
      const children = cells.length > 0 ? cells.flat() : [gap()];
      return {
        ...mermaidBox(place?.id ?? gap().id, place?.title ?? blankLine, children, look),
        direction: isColumn ? 'LR' : 'TB',
      };
    });
  };

  const bands = wrappedRow([places], most.columns).map(([columns = []]) => {
    const length = hostsInRow(columns);
    return (isTable ? [columns] : columns.map((each) => [each])).flatMap((group) =>
      frames(group, length, 0),
    );
  });
  return { bands, chains: [...chains, ...chainsDown(bands)] };
}

/** One cell for each column in each row. With `byLayer`, each layer begins a new row. */
function hostRows(
  columns: readonly (LocationFrame | undefined)[],
  length: number,
  byLayer: boolean,
) {
  const layers = byLayer
    ? (columns[0]?.layers ?? []).map((_, at) => columns.map((each) => each?.layers[at] ?? []))
    : [columns.map((each) => each?.layers.flat() ?? [])];
  return layers.flatMap((layer) => wrappedRow(layer, length));
}

/** One host in each row if that gives a short table. Otherwise as many as fit on a page. */
function hostsInRow(columns: readonly LocationFrame[]): number {
  const isFlat = columns.every(({ inner }) => inner.length === 0);
  if (isFlat && columns.length > 1 && hostRows(columns, 1, true).length <= most.rows) return 1;
  const shapeWidth = (each: FrameContent) =>
    each.kind === 'vertex' ? labelWidthOf(each.label ?? '') + 16 : 220;
  const widthOf = (place: LocationFrame, length: number): number =>
    [
      ...place.inner.map((each) => widthOf(each, length)),
      ...hostRows([place], length, isFlat).map(([cell = []]) =>
        cell.reduce((sum, each) => sum + shapeWidth(each), 0),
      ),
    ].reduce((a, b) => Math.max(a, b), labelWidthOf(place.title)) + 30;
  // Mermaid 13 breaks longer rows in some frames only, so the columns would not be level.
  let length = columns.length > 1 ? most.hostsInColumn : most.hostsInRow;
  while (
    length > 1 &&
    columns.reduce((sum, each) => sum + widthOf(each, length), 0) > widestDrawing
  )
    length -= 1;
  return length;
}
