import { renderMessage, type Message } from '../../design/model/message.ts';

/** Thrown if a picture cannot be created. `reason` explains it to the user. */
export class PictureError extends Error {
  readonly reason: Message;

  constructor(reason: Message) {
    super(renderMessage(reason, 'en'));
    this.name = 'PictureError';
    this.reason = reason;
  }
}

export interface PaintedPng {
  readonly bytes: Uint8Array;
  /** What the picture lacks, and why. */
  readonly notes: readonly Message[];
}

/** Arimo as TrueType files. It has the widths of Arial, for which pictures are laid out. */
export type PictureFonts = Readonly<Record<'regular' | 'bold', Uint8Array>>;

/** Renders pictures: with the browser in the page, without one on the command line. */
export interface Painter {
  /**
   * Renders an SVG as a PNG.
   * @param ground CSS colour of the background
   * @param scale pixels for each unit of the SVG
   * @throws PictureError
   */
  readonly png: (svg: string, ground: string, scale: number) => Promise<PaintedPng>;
  /**
   * Loads the fonts to embed in a PDF.
   * @throws PictureError
   */
  readonly fonts: () => Promise<PictureFonts>;
}
