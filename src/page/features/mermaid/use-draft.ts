import { useEffect, useState } from 'react';
import { createStore, useStore } from 'zustand';
import type { Command } from '../../../design/commands/command.ts';
import type { Diagram, ViewId } from '../../../picture/mermaid/view.ts';
import type { ParsedFlowchart } from '../../../import/flowchart.ts';
import type { Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { reconcile } from '../../../import/two-way/reconcile.ts';
import { parseFlowchart } from '../../platform/mermaid-parser.ts';
import { useDocument } from '../../platform/react/workspace.tsx';

/** Milliseconds without a key press until the text is read. */
const pause = 400;

/** An edited Mermaid text, and the drawing that it started from. */
interface Draft {
  readonly text: string;
  readonly drawn: Diagram;
}

/** By design and view. Drafts survive the closing of the panel and edits on the canvas. */
const drafts = createStore<Readonly<Record<string, Draft | undefined>>>(() => ({}));

/** What the edits of the text would do to the design as it is now. */
export type Proposal =
  | Extract<ParsedFlowchart, { ok: false }>
  | {
      readonly ok: true;
      readonly commands: readonly Command[];
      readonly topology: Topology;
      /** Edits that the design cannot express. */
      readonly notes: readonly Message[];
    };

export interface DraftState {
  readonly text: string;
  readonly isEdited: boolean;
  /** Undefined without edits, and while they are read. */
  readonly proposal: Proposal | undefined;
  readonly type: (text: string) => void;
  readonly discard: () => void;
}

/** The Mermaid text of a view. It follows the canvas until the user edits it. */
export function useMermaidDraft(view: ViewId, diagram: Diagram): DraftState {
  const { designId, topology } = useDocument(({ designId, topology }) => ({ designId, topology }));
  const key = `${designId} ${view}`;
  const draft = useStore(drafts, (all) => all[key]);
  const [read, setRead] = useState<{ draft: Draft; base: Topology; proposal: Proposal }>();
  useEffect(() => {
    if (draft === undefined) return undefined;
    let isWanted = true;
    const timer = setTimeout(() => {
      void propose(topology, view, draft).then((proposal) => {
        if (isWanted) setRead({ draft, base: topology, proposal });
      });
    }, pause);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [draft, topology, view]);
  const drawn = draft?.drawn ?? diagram;
  return {
    text: draft?.text ?? diagram.text,
    isEdited: draft !== undefined,
    proposal: read?.draft === draft && read?.base === topology ? read.proposal : undefined,
    type: (text) => drafts.setState({ [key]: text === drawn.text ? undefined : { text, drawn } }),
    discard: () => drafts.setState({ [key]: undefined }),
  };
}

async function propose(base: Topology, view: ViewId, { text, drawn }: Draft): Promise<Proposal> {
  const edited = await parseFlowchart(text);
  if (!edited.ok) return edited;
  const known = await parseFlowchart(drawn.text);
  if (!known.ok) return known;
  const before = { flowchart: known.flowchart, shapes: drawn.shapes };
  return { ok: true, ...reconcile(base, view, before, edited.flowchart) };
}
