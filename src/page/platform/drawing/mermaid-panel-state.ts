import { createStore } from 'zustand';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Language } from '../../../design/model/message.ts';
import { captionOf } from '../../../picture/files/drawn/caption.ts';
import { mermaidBlock } from '../../../picture/files/formats/markdown.ts';
import {
  drawViewWithPanelOptions,
  defaultViewOf,
  offeredPanelViews,
  panelViews,
  viewIdOf,
  type PanelView,
} from '../../../picture/mermaid/short-view.ts';
import { withoutVerdict } from '../../../picture/mermaid/title.ts';
import type { Diagram } from '../../../picture/mermaid/view.ts';
import type { Preferences } from '../../store/preferences-store.ts';
import { topologyIndex, type Workspace } from '../react/workspace.tsx';

/** An edited Mermaid text, and the drawing that it started from. */
export interface MermaidDraft {
  readonly text: string;
  readonly drawn: Diagram;
}

/** What the user has done in the Mermaid panel of one design. */
export interface MermaidWork {
  /** Absent until the user chooses a view or types in one. */
  readonly view?: PanelView;
  readonly drafts?: { readonly [View in PanelView]?: MermaidDraft | undefined };
}

/**
 * The state of the Mermaid panel, by design id. It survives closing the panel and edits on the
 * canvas.
 */
export const mermaidWork = createStore<Readonly<Record<string, MermaidWork | undefined>>>(
  () => ({}),
);

const confirmUnload = (event: BeforeUnloadEvent): void => event.preventDefault();

// Drafts are not stored, so the browser asks before the page closes with one.
mermaidWork.subscribe((all) => {
  const hasDraft = Object.values(all).some((work) =>
    Object.values(work?.drafts ?? {}).some(Boolean),
  );
  if (hasDraft) addEventListener('beforeunload', confirmUnload);
  else removeEventListener('beforeunload', confirmUnload);
});

/**
 * The views that have a tab in the Mermaid panel: those offered for the design, and any with a
 * draft that the user typed.
 */
export function mermaidTabsOf(
  index: TopologyIndex,
  work: MermaidWork | undefined,
): readonly PanelView[] {
  const offered = offeredPanelViews(index);
  return panelViews.filter((id) => offered.includes(id) || work?.drafts?.[id] !== undefined);
}

/** The view that the user chose, or the default view if that one has no tab. */
export function shownMermaidView(index: TopologyIndex, work: MermaidWork | undefined): PanelView {
  return mermaidTabsOf(index, work).find((id) => id === work?.view) ?? defaultViewOf(index);
}

type MermaidPreferences = Pick<
  Preferences,
  'mermaidComponents' | 'mermaidAddresses' | 'mermaidDirections' | 'mermaidTitle'
>;

/** A view with the options of the Mermaid panel, which Export uses too. */
export function drawMermaidView(
  index: TopologyIndex,
  view: PanelView,
  language: Language,
  { mermaidComponents, mermaidAddresses, mermaidDirections, mermaidTitle }: MermaidPreferences,
): Diagram {
  return drawViewWithPanelOptions(index, view, {
    language,
    caption: mermaidTitle ? captionOf(index, { language }) : undefined,
    components: mermaidComponents,
    addresses: mermaidAddresses,
    direction: mermaidDirections[viewIdOf(view)],
  });
}

/**
 * The text that the panel shows and that Export copies. It has no final line break, which an editor
 * would show as an empty line.
 */
export function mermaidTextOf({ text }: Diagram): string {
  return text.trimEnd();
}

/**
 * The Mermaid text of the present design, with the view and options of the Mermaid panel.
 * @param source `panel` gives the unapplied draft instead, if there is one
 */
export function mermaidToCopy(
  { document, session, preferences }: Workspace,
  source: 'design' | 'panel',
): string {
  const { designId, topology } = document.getState();
  const chosen = preferences.getState();
  const index = topologyIndex(topology);
  const work = mermaidWork.getState()[designId];
  const view = shownMermaidView(index, work);
  const draft = source === 'panel' ? work?.drafts?.[view] : undefined;
  const text = draft
    ? withoutVerdict(draft.text.trimEnd())
    : mermaidTextOf(drawMermaidView(index, view, session.getState().language, chosen));
  return chosen.mermaidAsMarkdown ? mermaidBlock(text) : text;
}
