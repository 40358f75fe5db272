import type { PlayedScenario } from '../../../verdict/analysis/scenario/scenario-report.ts';
import type { SvgElement } from '../../../format/svg-element.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { inLanguage, type Language, type Message } from '../../../design/model/message.ts';
import type { SaidVerdict } from '../../../verdict/statement/statement.ts';
import { drawPicture } from '../../drawn/draw-picture.ts';
import type { PictureOptions } from '../../drawn/options.ts';
import { shownDesign } from '../../shown-design.ts';
import { pictureTexts } from '../../words.ts';
import type { CarriedDesign, PictureTheme } from '../doc-format.ts';
import { designToEmbed } from '../job.ts';
import type { Painter } from '../painter.ts';
import { captionOf, type Caption } from './caption.ts';

export interface DrawnOptions extends Omit<
  PictureOptions,
  'theme' | Exclude<keyof Caption, 'title'>
> {
  /** The simulated scenario. */
  readonly played?: PlayedScenario | undefined;
  readonly theme: PictureTheme;
  /** Pixels per unit of the picture, from 1 to 4. By default, the format decides. */
  readonly scale?: number | undefined;
  /** Whether the file can be opened as a design again. */
  readonly carry: boolean;
}

/** A design as drawn on the canvas, to be written in some format. */
export interface DrawnJob extends Pick<Caption, 'title' | 'heading' | 'verdict'> {
  readonly index: TopologyIndex;
  readonly language: Language;
  readonly theme: PictureTheme;
  readonly scale?: number | undefined;
  /** What the picture shows. */
  readonly shown: Omit<PictureOptions, 'theme'>;
  readonly draw: (theme: PictureTheme) => SvgElement;
  readonly carried?: Pick<CarriedDesign, 'word' | 'document'> | undefined;
  readonly notes: readonly Message[];
  readonly painter: Painter;
}

/**
 * Prepares the drawn picture of a design for any file format.
 * @param known see {@link captionOf}
 */
export function preparePictureExport(
  design: TopologyIndex,
  { theme, scale, carry, played, ...options }: DrawnOptions,
  painter: DrawnJob['painter'],
  known?: SaidVerdict | null,
): DrawnJob {
  const { withShownTexts } = shownDesign(design, options.addresses !== false);
  const whole = withShownTexts(captionOf(design, { ...options, played }, known));
  // Without its header, a picture must not have the name or the verdict in its metadata either.
  const untitled = inLanguage(pictureTexts.untitled, options.language);
  const { topology } = design;
  const [index, caption] =
    options.title === false
      ? [
          indexTopology({ ...topology, metadata: { ...topology.metadata, name: untitled } }),
          { ...whole, title: untitled, heading: untitled, subtitle: '', verdict: '' },
        ]
      : [design, whole];
  const { title, heading, verdict } = caption;
  const shown = { ...options, ...caption, title: options.title === false ? options.title : title };
  return {
    index,
    title,
    heading,
    verdict,
    language: options.language,
    theme,
    scale,
    shown,
    draw: (wanted) => drawPicture(index, { ...shown, theme: wanted === 'both' ? 'auto' : wanted }),
    ...designToEmbed(topology, carry),
    painter,
  };
}
