import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Command } from '../../../design/commands/command.ts';
import { sanitizeMermaidSource } from '../../../import/mermaid/parse/mermaid-source.ts';
import { describeTextEdits } from '../../../import/two-way/describe-edits.ts';
import { type PanelView, viewIdOf } from '../../../picture/mermaid/short-view.ts';
import { withoutVerdict } from '../../../picture/mermaid/title.ts';
import type { Diagram, ViewOptions } from '../../../picture/mermaid/view.ts';
import type { ParsedFlowchart } from '../../../import/flowchart.ts';
import { message, type Localized, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { directionOf, reconcileTextEdits } from '../../../import/two-way/reconcile.ts';
import {
  mermaidTextOf,
  mermaidWork,
  type MermaidDraft,
} from '../../platform/drawing/mermaid-panel-state.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useDocument, useWorkspace } from '../../platform/react/workspace.tsx';
import { flowchartDirectionOf } from './diagram-text.ts';
import { parseFlowchart } from '../../../import/mermaid/parse/flowchart-parser.ts';

/** Milliseconds without a key press until the text is read. */
const pause = 300;

const editedText: Localized = { en: 'Apply the Mermaid text' };

/** What the edits of a text would do to the design. */
export interface TextProposal {
  readonly ok: true;
  /** The text without typed directives, which could change how Mermaid draws, and without the old verdict. */
  readonly text: string;
  readonly boxes: number;
  readonly direction: ViewOptions['direction'];
  readonly commands: readonly Command[];
  /** Undefined if the design stays as it is. */
  readonly summary: Message | undefined;
  /** Edits that the design cannot express. */
  readonly notes: readonly Message[];
}

export type TextMistake = Extract<ParsedFlowchart, { ok: false }>;

export interface DraftState {
  readonly draft: MermaidDraft | undefined;
  /** The proposal from the last text that had no syntax error. */
  readonly proposal: TextProposal | undefined;
  readonly mistake: TextMistake | undefined;
  readonly type: (text: string) => void;
  readonly discard: () => void;
  /** Applies the text as one undo step. */
  readonly apply: () => Promise<void>;
}

/** The last parse result of a draft. It is kept while the next is computed, to avoid flicker. */
interface DraftReading {
  readonly drawn: Diagram;
  readonly proposal: TextProposal | undefined;
  readonly mistake?: TextMistake;
}

/**
 * Manages the user's unapplied edits of a view's Mermaid text. Without edits, the text is generated
 * from the design.
 */
export function useMermaidDraft(view: PanelView, diagram: Diagram): DraftState {
  const { document, preferences } = useWorkspace();
  const edit = useEdit();
  const { designId, topology } = useDocument(({ designId, topology }) => ({ designId, topology }));
  const draft = useStore(mermaidWork, (all) => all[designId]?.drafts?.[view]);
  const [read, setRead] = useState<DraftReading>();
  useEffect(() => {
    if (draft === undefined) return undefined;
    let isWanted = true;
    const timer = setTimeout(() => {
      void proposeEdits(topology, view, draft).then((result) => {
        if (isWanted) setRead((last) => mergeParseResult(last, draft.drawn, result));
      });
    }, pause);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [draft, topology, view]);

  const storeDraft = (next: MermaidDraft | undefined): void => {
    if (next === undefined) setRead(undefined);
    mermaidWork.setState((all) => ({
      [designId]: { view, drafts: { ...all[designId]?.drafts, [view]: next } },
    }));
  };
  const drawn = draft?.drawn ?? diagram;
  const current = draft !== undefined && read?.drawn === drawn ? read : undefined;
  return {
    draft,
    proposal: current?.proposal,
    mistake: current?.mistake,
    type: (text) => storeDraft(text === mermaidTextOf(drawn) ? undefined : { text, drawn }),
    discard: () => storeDraft(undefined),
    async apply() {
      if (draft === undefined) return;
      // Parses again, because the debounced result may lack the last keystrokes.
      const result = await proposeEdits(topology, view, draft);
      if (!result.ok || document.getState().topology !== topology) return;
      const { commands, direction } = result;
      const label = message(editedText);
      if (commands.length > 0 && !edit({ type: 'batch', label, commands }).ok) return;
      const { mermaidDirections, set } = preferences.getState();
      if (view !== 'zones' && direction !== flowchartDirectionOf(diagram)) {
        set({ mermaidDirections: { ...mermaidDirections, [view]: direction } });
      }
      storeDraft(undefined);
    },
  };
}

function mergeParseResult(
  last: DraftReading | undefined,
  drawn: Diagram,
  result: TextProposal | TextMistake,
): DraftReading {
  if (result.ok) return { drawn, proposal: result };
  return { drawn, proposal: last?.drawn === drawn ? last.proposal : undefined, mistake: result };
}

/** What **Apply** would do to `base`. */
export async function proposeEdits(
  base: Topology,
  view: PanelView,
  draft: MermaidDraft,
): Promise<TextProposal | TextMistake> {
  const { drawn } = draft;
  const text = draft.text.trimEnd();
  const edited = await parseFlowchart(text);
  if (!edited.ok) return edited;
  const known = await parseFlowchart(drawn.text);
  if (!known.ok) return known;
  const { direction, vertices, subgraphs } = edited.flowchart;
  // Gives both flowcharts the same direction, because it is a panel option and must not count as an
  // edit.
  const before = { flowchart: { ...known.flowchart, direction }, shapes: drawn.shapes };
  const { commands, notes, topology } = reconcileTextEdits(
    base,
    viewIdOf(view),
    before,
    edited.flowchart,
  );
  // Keeps the title and the `%%{…}%%` spacing directives of the generated text, so that the diagram
  // does not jump on the first keystroke.
  const title = /^---\n.*\n---$/m.exec(drawn.text) ?? [];
  const spacing = drawn.text.split('\n').filter((line) => line.trimStart().startsWith('%%{'));
  return {
    ok: true,
    text: [...title, sanitizeMermaidSource(withoutVerdict(text)).text, ...spacing].join('\n'),
    boxes: vertices.length + subgraphs.length,
    direction: directionOf(direction),
    commands,
    summary: commands.length === 0 ? undefined : describeTextEdits(base, topology),
    notes,
  };
}
