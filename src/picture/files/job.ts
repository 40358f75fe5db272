import { drawView, viewOf } from '../mermaid/registry.ts';
import { captionOf } from './drawn/caption.ts';
import { viewOptions, type AskedOptions } from '../mermaid/view-options.ts';
import { carriedDrawingOf } from '../mermaid/design-comment.ts';
import type { ViewId } from '../mermaid/view.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { inLanguage, type Message } from '../../design/model/message.ts';
import {
  maskedSecretNotes,
  publishableDesign,
} from '../../design/model/secrets/publishable-design.ts';
import { shownDesign } from '../shown-design.ts';
import type { Topology } from '../../design/model/topology.ts';
import { encodeTopology } from '../../design/persistence/encoded-topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import type { CarriedDesign, DocJob, PictureTheme } from './doc-format.ts';
import type { Painter } from './painter.ts';

export interface JobOptions extends AskedOptions {
  /** Leaves out the shape with the heading and the verdict. */
  readonly noTitle?: boolean;
  readonly theme?: PictureTheme;
  readonly scale?: number | undefined;
  /** Whether the file can be opened as a design again. */
  readonly carry: boolean;
  /** Embeds the design inside the Mermaid text instead of in an HTML comment. */
  readonly noComment?: boolean;
  /** Theme if neither the caller nor the design sets one. */
  readonly readerTheme?: PictureTheme;
}

/** Prepares a view of a design for any format. */
export function prepareMermaidExport(
  index: TopologyIndex,
  view: ViewId,
  { theme, scale, carry, noComment, noTitle, readerTheme = 'light', ...asked }: JobOptions,
  painter: Painter,
): DocJob {
  const { topology } = index;
  const { carried, notes } = designToEmbed(topology, carry);
  const options = viewOptions(index, viewOf(view), asked);
  const { language } = options;
  const titled = { ...options, caption: noTitle ? undefined : captionOf(index, { language }) };
  const { shownText } = shownDesign(index, options.addresses !== 'none');
  const title = viewOf(view).titleOf?.(options) ?? viewOf(view).title;
  const viewTitle = inLanguage(title, language);
  return {
    title: noTitle ? viewTitle : `${shownText(topology.metadata.name)} · ${viewTitle}`,
    diagram: drawView(index, view, titled),
    language,
    theme: theme ?? topology.views[view]?.theme ?? readerTheme,
    scale,
    noComment,
    carried: carried && { ...carried, drawn: carriedDrawingOf(index, view, options) },
    notes,
    painter,
  };
}

/** The design to embed in an exported file, and a note on the secrets that it lacks. */
export function designToEmbed(
  topology: Topology,
  carry: boolean,
): {
  readonly carried: Pick<CarriedDesign, 'word' | 'document'> | undefined;
  readonly notes: readonly Message[];
} {
  if (!carry) return { carried: undefined, notes: [] };
  const carried = {
    word: encodeTopology(topology),
    document: writeDocument(publishableDesign(topology)),
  };
  return { carried, notes: maskedSecretNotes(topology) };
}
