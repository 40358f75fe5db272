import type { SvgElement } from '../../format/svg-element.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { readEncodedTopology } from '../../design/persistence/read-encoded-topology.ts';
import { drawPicture } from '../../picture/drawn/draw-picture.ts';
import type { PictureOptions } from '../../picture/drawn/options.ts';
import type { DesignExample } from './example.ts';

/**
 * Draws the bad or good example design of a rule's help page, with the `marked` shapes outlined.
 */
export function drawExample(
  { design, marked }: DesignExample,
  tone: 'bad' | 'good',
  options: Pick<PictureOptions, 'language' | 'theme'>,
): SvgElement {
  const read = readEncodedTopology(design, '');
  if (!read.ok) throw new Error('The design of an example cannot be read.');
  return drawPicture(indexTopology(read.topology), {
    ...options,
    title: false,
    legend: false,
    marked: { ids: new Set(marked), tone },
  });
}
