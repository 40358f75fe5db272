import type { DocFile, DocFormat, DocJob, FormatId } from './doc-format.ts';
import { asciidocFormat } from './formats/asciidoc.ts';
import { htmlFormat } from './formats/html.ts';
import { hugoFormat } from './formats/hugo.ts';
import { markdownFormat } from './formats/markdown.ts';
import { mermaidFormat } from './formats/mermaid.ts';
import { pdfFormat } from './formats/pdf.ts';
import { pngFormat } from './formats/png.ts';
import { svgFormat } from './formats/svg.ts';

export const docFormats: Readonly<Record<FormatId, DocFormat>> = {
  mermaid: mermaidFormat,
  markdown: markdownFormat,
  hugo: hugoFormat,
  asciidoc: asciidocFormat,
  html: htmlFormat,
  svg: svgFormat,
  png: pngFormat,
  pdf: pdfFormat,
};

/** A file format for Mermaid diagrams, or `drawio`, which exists only for Quorate's own picture. */
export type FileFormat = FormatId | 'drawio';

/** How files of a format are named and served. */
export function fileTypeOf(
  format: FileFormat,
): Pick<DocFormat, 'extension' | 'mediaType' | 'scale'> {
  return format === 'drawio'
    ? { extension: 'drawio', mediaType: 'application/vnd.jgraph.mxfile' }
    : docFormats[format];
}

/**
 * Writes the diagram of a job in a format, with notes about everything that was omitted.
 * @throws PictureError if the picture cannot be drawn
 */
export async function exportMermaidAs(format: FormatId, job: DocJob): Promise<DocFile> {
  const { content, notes } = await docFormats[format].write(job);
  return { content, notes: [...job.notes, ...notes] };
}
