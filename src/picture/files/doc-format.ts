import type { Diagram } from '../mermaid/view.ts';
import type { Language, Message } from '../../design/model/message.ts';
import type { pictureThemes } from '../../design/model/topology.ts';
import type { CarriedDrawing } from '../mermaid/design-comment.ts';
import type { Painter } from './painter.ts';

export type PictureTheme = (typeof pictureThemes)[number];

/** The design that is embedded in a file, so that Quorate can open it again. */
export interface CarriedDesign {
  /** The encoded design from `encodeTopology`. */
  readonly word: string;
  /** The text of the topology file, for formats with attachments. */
  readonly document: string;
  readonly drawn: CarriedDrawing;
}

/** Everything that a `DocFormat` needs to write one Mermaid diagram. */
export interface DocJob {
  /** Description of the picture, free text. */
  readonly title: string;
  readonly diagram: Diagram;
  readonly language: Language;
  readonly theme: PictureTheme;
  /** Pixels per unit of the picture, 1 to 4. If absent, the format's default. */
  readonly scale?: number | undefined;
  /** The design to embed in the file. Without it, Quorate cannot open the file again. */
  readonly carried?: CarriedDesign | undefined;
  /**
   * Embeds the design inside the Mermaid text instead of in an HTML comment, which Hugo removes and
   * MDX rejects.
   */
  readonly noComment?: boolean | undefined;
  /**
   * Warnings for the user that apply to every format, such as a design that could not be embedded.
   * They are not part of the file.
   */
  readonly notes: readonly Message[];
  readonly painter: Painter;
}

export interface DocFile {
  readonly content: string | Uint8Array<ArrayBuffer>;
  /** What is missing from the file, and why. */
  readonly notes: readonly Message[];
}

/** A format in which a diagram can be added to a document. */
export interface DocFormat {
  readonly id: FormatId;
  /** File name extension, without a dot. */
  readonly extension: string;
  readonly mediaType: string;
  /** Themes that the format supports. Empty if the program that displays the diagram decides. */
  readonly themes: readonly PictureTheme[];
  /** Default pixels per unit. Absent for formats without pixels. */
  readonly scale?: number;
  /** @throws PictureError if the picture cannot be drawn */
  readonly write: (job: DocJob) => Promise<DocFile>;
}

export const formatIds = [
  'mermaid',
  'markdown',
  'hugo',
  'asciidoc',
  'html',
  'svg',
  'png',
  'pdf',
] as const;
export type FormatId = (typeof formatIds)[number];

export const scales = [1, 2, 3, 4] as const;
