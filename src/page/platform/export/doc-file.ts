import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { DocFile } from '../../../picture/files/doc-format.ts';
import {
  preparePictureExport,
  type DrawnOptions,
} from '../../../picture/files/drawn/prepare-picture-export.ts';
import { exportPictureAs, type DrawnFormat } from '../../../picture/files/drawn/write-drawn.ts';
import { browserPainter } from '../drawing/browser-painter.ts';

export interface PageDocFile extends DocFile {
  /** Notes on anything that is missing from the exported file, and why. */
  readonly lacks: readonly Message[];
}

/**
 * Exports a design as it is drawn on the canvas.
 * @throws PictureError if the picture cannot be drawn
 */
export async function exportCanvasPicture(
  topology: Topology,
  format: DrawnFormat,
  options: DrawnOptions,
): Promise<PageDocFile> {
  const file = await exportPictureAs(
    format,
    preparePictureExport(indexTopology(topology), options, browserPainter),
  );
  return { ...file, lacks: file.notes };
}
