import type { ViewId } from '../../picture/mermaid/view.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { DocFile, FormatId } from '../../picture/files/doc-format.ts';
import { drawnJob, type DrawnOptions } from '../../picture/files/drawn/drawn-job.ts';
import { writeDrawn, type DrawnFormat } from '../../picture/files/drawn/write-drawn.ts';
import { docJob, type JobOptions } from '../../picture/files/job.ts';
import { writeDoc } from '../../picture/files/registry.ts';
import { browserPainter } from './browser-painter.ts';

export interface PageDocFile extends DocFile {
  /** What the file lacks, and why, apart from the notes of the diagram itself. */
  readonly lacks: readonly Message[];
}

/**
 * Exports a view of a design in the given format. The pictures are drawn in this page.
 * @throws PictureError if the picture cannot be drawn
 */
export async function docFile(
  topology: Topology,
  view: ViewId,
  format: FormatId,
  options: JobOptions,
): Promise<PageDocFile> {
  const job = docJob(indexTopology(topology), view, options, browserPainter);
  const file = await writeDoc(format, job);
  return { ...file, lacks: file.notes.filter((note) => !job.diagram.notes.includes(note)) };
}

/**
 * Exports a design as it is drawn on the canvas.
 * @throws PictureError if the picture cannot be drawn
 */
export async function drawnFile(
  topology: Topology,
  format: DrawnFormat,
  options: DrawnOptions,
): Promise<PageDocFile> {
  const file = await writeDrawn(format, drawnJob(indexTopology(topology), options, browserPainter));
  return { ...file, lacks: file.notes };
}
