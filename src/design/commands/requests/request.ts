import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Localized } from '../../model/message.ts';
import type { Command } from '../command.ts';
import { DesignDraft } from '../draft.ts';

/** Applies edits in turn. Unlike a draft, it throws the reason for a refusal. */
export interface RequestEditor {
  /** The design with all edits so far. */
  readonly index: TopologyIndex;
  run(command: Command): void;
}

/** Applies an edit that needs a draft. If the draft refuses it, nothing changes. */
export function runDraft(editor: RequestEditor, edit: (draft: DesignDraft) => void): void {
  const draft = new DesignDraft(editor.index);
  edit(draft);
  for (const command of draft.commands ?? []) editor.run(command);
}

/** What an edit gets for each kind of field. Its caller turns names into ids. */
interface FieldValues {
  readonly text: string;
  readonly flag: boolean;
  readonly seconds: number;
  readonly element: string;
  readonly elements: readonly string[];
  readonly location: string;
  /** New things with their locations, written as `NAME in LOCATION`. */
  readonly placed: readonly { readonly name: string; readonly location: string | undefined }[];
}

/** A kind of field, or the texts to choose from. */
export type RequestField = keyof FieldValues | readonly string[];
type Fields = Readonly<Record<string, RequestField>>;
type ValuesOf<F extends Fields> = {
  readonly [Key in keyof F]: F[Key] extends keyof FieldValues
    ? FieldValues[F[Key]]
    : F[Key][number];
};

/** An edit of the page that can be asked for in words, with names instead of a pointer. */
export interface EditRequest<Needs extends Fields = Fields, May extends Fields = Fields> {
  readonly about: Localized;
  readonly needs: Needs;
  readonly may: May;
  /** Throws `EditRefusal`. */
  edit(editor: RequestEditor, values: ValuesOf<Needs> & Partial<ValuesOf<May>>): void;
}

export function editRequest<const Needs extends Fields, const May extends Fields>(
  request: EditRequest<Needs, May>,
): EditRequest {
  return request;
}
