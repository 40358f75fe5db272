import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, type Language } from '../../design/model/message.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import { drawPicture } from '../../picture/drawn/draw-picture.ts';
import { captionOf } from '../../picture/files/drawn/caption.ts';
import type { BlockPart } from '../../report/blocks/block.ts';
import type { SaidVerdict } from '../../verdict/statement/statement.ts';
import type { BundleFile } from '../exporter.ts';
import { fileAt } from '../files.ts';

const texts = localizedTexts({ alternative: 'The cluster’s hosts and their connections' });

const path = 'docs/picture.svg';

/**
 * The most hosts for which the README gets a picture. With more, drawing it would noticeably slow
 * the export.
 */
export const mostHostsInPicture = 200;

/** The picture for the README. None for an empty or a very large design. */
export function pictureFiles(
  index: TopologyIndex,
  verdict: SaidVerdict,
  language: Language,
): readonly BundleFile[] {
  if (index.hosts.size === 0 || index.hosts.size > mostHostsInPicture) return [];
  const shown = { language, theme: 'light', ...captionOf(index, { language }, verdict) } as const;
  // The picture omits the design's notes, because the README prints them as text.
  const svg = svgMarkup(drawPicture(index, { ...shown, notes: false }));
  return [{ path, content: `${svg.trimEnd()}\n`, mode: 0o644, syntax: 'text' }];
}

/** Shows the picture, if the bundle has one. */
export function pictureBlock(written: readonly BundleFile[]): BlockPart {
  return fileAt(path, written) && { kind: 'picture', source: path, alternative: texts.alternative };
}
