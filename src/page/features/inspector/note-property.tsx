import { useState, type ReactElement } from 'react';
import { canHaveNote } from '../../../design/model/notes.ts';
import type { WriteResult } from '../../platform/react/draft.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useWorkspace, useDocument } from '../../platform/react/workspace.tsx';
import { TextProperty } from './fields.tsx';
import { useWrite } from './subject.ts';
import { texts } from './texts.ts';

/** The first note on a host, device or failure domain. Without text, there is none. */
export function NoteProperty({ on }: { on: string }): ReactElement | null {
  const t = useTexts(texts);
  const write = useWrite();
  const { document } = useWorkspace();
  const isPossible = useDocument(({ topology }) => canHaveNote(topology, on));
  const first = useDocument(({ topology }) => topology.notes?.find((each) => each.on === on));
  // Fixed while the user types, so that an emptied field does not go on with the second note.
  const [id, setId] = useState(first?.id);
  const note = useDocument(({ topology }) =>
    topology.notes?.find((each) => each.id === id && each.on === on),
  );
  if (!isPossible) return null;
  const change = (text: string): WriteResult => {
    const mergeKey = `inspector:${on}:note`;
    if (text.trim() === '') return note && write({ type: 'remove-note', id: note.id }, mergeKey);
    if (note !== undefined) return write({ type: 'update-note', id: note.id, text }, mergeKey);
    const refused = write({ type: 'add-note', text, on }, mergeKey);
    if (refused === undefined) setId(document.getState().topology.notes?.at(-1)?.id);
    return refused;
  };
  return (
    <TextProperty
      label={t('fields.note')}
      layout="row"
      placeholder={t('addNote')}
      value={note?.text ?? ''}
      storedAs={(text) => text.trim()}
      // A field of one line would drop the line breaks.
      {...(note?.text.includes('\n') === true && { rows: 3 })}
      write={change}
    />
  );
}
