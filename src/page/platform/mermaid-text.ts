import { createStore } from 'zustand';
import { mermaidBlock } from '../../picture/files/formats/markdown.ts';
import { drawShortView, firstViewOf } from '../../picture/mermaid/short-view.ts';
import type { Diagram, ViewId } from '../../picture/mermaid/view.ts';
import { topologyIndex, type Workspace } from './react/workspace.tsx';

/** An edited Mermaid text, and the drawing that it started from. */
export interface MermaidDraft {
  readonly text: string;
  readonly drawn: Diagram;
}

/** What the user has done in the Mermaid panel of one design. */
export interface MermaidWork {
  /** Absent until the user chooses a view or types in one. */
  readonly view?: ViewId;
  readonly drafts?: { readonly [View in ViewId]?: MermaidDraft | undefined };
}

/** By design. It survives the closing of the panel and edits on the canvas. */
export const mermaidWork = createStore<Readonly<Record<string, MermaidWork | undefined>>>(
  () => ({}),
);

/** A diagram's text without the last line end, which an editor would show as an empty line. */
export function shownText({ text }: Diagram): string {
  return text.trimEnd();
}

/** Returns the text of the Mermaid panel as its button “Copy” gives it, even if the panel is closed. */
export function mermaidToCopy({ document, session, preferences }: Workspace): string {
  const { designId, topology } = document.getState();
  const { mermaidComponents, mermaidDirections, mermaidAsMarkdown } = preferences.getState();
  const index = topologyIndex(topology);
  const { view = firstViewOf(index), drafts } = mermaidWork.getState()[designId] ?? {};
  const options = {
    language: session.getState().language,
    components: mermaidComponents,
    direction: mermaidDirections[view],
  };
  const text = drafts?.[view]?.text ?? shownText(drawShortView(index, view, options));
  return mermaidAsMarkdown ? mermaidBlock(text) : text;
}
