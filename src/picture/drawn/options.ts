import type { PlayedScene } from '../../verdict/analysis/scenario/played-scene.ts';
import type { Language } from '../../design/model/message.ts';
import type { VerdictColour } from '../../verdict/analysis/colour.ts';
import type { Sign } from '../../verdict/statement/statement.ts';

/** What a picture shows. */
export interface ContentOptions {
  readonly language: Language;
  /** Leaves out all text, for a picture that is too small for it. */
  readonly small?: boolean;
  /** Each one is shown unless it is false. */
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
  /** The effects of the failures: who holds each address, and what can still serve requests. */
  readonly scene?: PlayedScene | undefined;
}

/** Elements to outline. */
export interface Marks {
  readonly ids: ReadonlySet<string>;
  /** Whether the outline says that they are wrong or right. Without it, all others are pale. */
  readonly tone?: 'bad' | 'good';
}

/** The result of a loss, such as `survives losing 2 hosts`. */
export interface SurvivalSign {
  readonly text: string;
  readonly state: Sign['state'];
}

export interface PictureOptions extends Omit<ContentOptions, 'small' | 'regionFrame'> {
  /** `auto` follows the reader's setting. */
  readonly theme: 'light' | 'dark' | 'auto';
  /** Title of the picture. False for none. */
  readonly title?: string | false;
  /** Shown instead of the title, which then only names the file. */
  readonly heading?: string | undefined;
  /** The installer, the place of etcd and the cloud, below the title. */
  readonly subtitle?: string;
  /** Drawn unless it is false. `owned` leaves out those of the design, for a page that has them. */
  readonly notes?: boolean | 'owned';
  /** The colour of a heading that is the result of a failure. */
  readonly tone?: VerdictColour | undefined;
  readonly signs?: readonly SurvivalSign[] | undefined;
  /** What the analysis says about the design, below the title. The picture never works it out. */
  readonly verdict?: string;
  /** Drawn unless it is false. */
  readonly legend?: boolean;
  readonly marked?: Marks | undefined;
  /** Pixels that the picture may be wide. It gets wider only if the cards do not fit. */
  readonly width?: number;
}
