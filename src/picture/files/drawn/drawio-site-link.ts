import type { DrawioPageWriter } from '../../../format/drawio.ts';
import type { PictureColours } from '../../drawn/colours.ts';
import type { SiteLink } from '../../drawn/draw-site-links.ts';
import { bottomOf } from '../../drawn/table.ts';

/** Adds a link between zones as its label, with a line to it from each end. */
export function addSiteLink(
  page: DrawioPageWriter,
  { kind, ends, label, labelBox }: SiteLink,
  { bad, etcdLine, ground, text }: PictureColours,
): void {
  const isCut = kind === 'cut';
  const strokeColor = isCut ? bad : etcdLine;
  const shape = page.addShape(labelBox, [{ text: label, bold: true }], {
    rounded: 1,
    arcSize: 50,
    strokeColor,
    fillColor: isCut ? bad : ground,
    fontColor: isCut ? ground : text,
  });
  for (const { column, x } of ends) {
    page.addLine({ x, y: bottomOf(column) }, shape, [], {
      edgeStyle: 'orthogonalEdgeStyle',
      sourcePortConstraint: 'south',
      entryX: x < labelBox.x ? 0 : 1,
      entryY: 0.5,
      rounded: 0,
      strokeColor,
      strokeWidth: 3,
      dashed: isCut ? 1 : undefined,
      endArrow: 'none',
    });
  }
}
