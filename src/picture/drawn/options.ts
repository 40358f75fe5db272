import type { PlayedScene } from '../../verdict/analysis/scenario/played-scene.ts';
import type { Language } from '../../design/model/message.ts';
import type { VerdictColour } from '../../verdict/analysis/colour-of-states.ts';

/** What a picture shows. */
export interface ContentOptions {
  readonly language: Language;
  /** Leaves out all text, for a picture that is too small for it. */
  readonly small?: boolean;
  /** Whether to show addresses and workers. Both default to true. */
  readonly addresses?: boolean;
  readonly workers?: boolean;
  /** Writes the port beside each arrow. */
  readonly ports?: boolean;

  /** Draws a frame around a single region, too. */
  readonly regionFrame?: boolean;
  /** Ids of the elements to draw, each with everything in it. If absent, the whole design. */
  readonly only?: readonly string[] | undefined;
  /** Ids of elements that have failed. */
  readonly failed?: readonly string[];
  /** The cuts of the simulated scenario: two locations that cannot reach each other, or an isolated one. */
  readonly cuts?: readonly (readonly string[])[] | undefined;
  /** The effects of the failures: who holds each address, and what can still serve requests. */
  readonly scene?: PlayedScene | undefined;
}

/** Elements to outline. */
export interface Marks {
  readonly ids: ReadonlySet<string>;
  /** Colours the outline as bad, amber or good. Without a tone, all other elements are faded instead. */
  readonly tone?: 'bad' | 'amber' | 'good';
}

export interface PictureOptions extends Omit<ContentOptions, 'small' | 'regionFrame'> {
  /** `auto` follows the reader's setting. */
  readonly theme: 'light' | 'dark' | 'auto';
  /** Title of the picture. False for none. */
  readonly title?: string | false;
  /** Drawn instead of `title`, which then appears only in the file's metadata. */
  readonly heading?: string | undefined;
  /** The installer, the place of etcd and the cloud, below the title. */
  readonly subtitle?: string;
  /**
   * Notes are drawn by default. `owned` draws only those attached to an element, for a document
   * that prints the general ones itself.
   */
  readonly notes?: boolean | 'owned';
  /** The colour of the heading, if it states the result of a simulated failure. */
  readonly tone?: VerdictColour | undefined;
  readonly verdictColour?: VerdictColour | undefined;
  /** The verdict text below the title. The caller must compute it. */
  readonly verdict?: string;
  /** Whether to draw the legend. True by default. */
  readonly legend?: boolean;
  readonly marked?: Marks | undefined;
  /** Pixels that the picture may be wide. It gets wider only if the cards do not fit. */
  readonly width?: number;
}
