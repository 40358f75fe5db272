import { sameValue } from '../../design/model/utils/same-value.ts';
import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { localizedTexts } from '../../design/model/message.ts';
import { notesInDesign } from '../../design/model/notes.ts';
import { secretMask } from '../../design/model/secrets/secret-patterns.ts';
import { addressMask } from '../../picture/shown-design.ts';
import { pickNoteOwner, type DrawnNote } from '../mermaid/simplify/flowchart-notes.ts';
import { oneLine } from '../mermaid/shapes/label-readings.ts';
import { byId } from '../mermaid/own-views/vertices.ts';
import { earlierIdOf } from './comparison.ts';
import { findNamedHostOrDomain } from './place-edits.ts';
import type { ComparedTexts } from './text-edits.ts';

const texts = localizedTexts({
  shortened: 'The note “{start}…” is too long to edit here. Edit it on the canvas.',
  masked:
    'The diagram hides a secret or an address in the note “{start}”. Edit that note on the canvas.',
});

/** Counts the masks in a note. Storing a mask that the diagram added would lose what it hides. */
const countMasks = (text: string): number =>
  text.split(secretMask).length + text.split(addressMask).length - 2;

/** Adds, changes, moves and removes notes. Notes that the view does not show stay as they are. */
export function planNoteEdits(
  { plan, before, oldShapes, shapes }: ComparedTexts,
  old: readonly DrawnNote[],
  edited: readonly DrawnNote[],
): void {
  const ownerOf = ({ on = '', places = [] }: DrawnNote): string | undefined =>
    findNamedHostOrDomain(withDeviceCards(plan.index), places)?.id ??
    pickNoteOwner(plan.index, (shapes.get(on) ?? oldShapes.get(on))?.elements ?? []);
  const excerptOf = ({ text }: DrawnNote): string => [...oneLine(text)].slice(0, 30).join('');
  const left = byId(edited.filter(({ text }) => text !== ''));
  for (const was of old) {
    const is = left.get(was.id);
    left.delete(was.id);
    const note = notesInDesign(plan.index.topology).find(
      ({ id }) => id === oldShapes.get(was.id)?.note,
    );
    if (note === undefined) continue;
    const { id } = note;
    if (is === undefined) {
      plan.run({ type: 'remove-note', id }, excerptOf(was));
      continue;
    }
    if (is.text !== was.text) {
      const isShortened = was.text.endsWith('…') && !note.text.trim().endsWith('…');
      if (isShortened) plan.addNote(texts.shortened, { start: excerptOf(was) });
      else if (countMasks(is.text) > 0 && countMasks(was.text) > countMasks(note.text))
        plan.addNote(texts.masked, { start: excerptOf(was) });
      else plan.run({ type: 'update-note', id, text: is.text }, excerptOf(is));
    }
    const place = earlierIdOf(before, is.on);
    if ((place !== was.on || !sameValue(was.places, is.places)) && ownerOf(is) !== note.on) {
      plan.run({ type: 'update-note', id, on: ownerOf(is) ?? null }, excerptOf(is));
    }
  }
  for (const is of left.values()) {
    const on = ownerOf(is);
    plan.run({ type: 'add-note', text: is.text, ...(on !== undefined && { on }) }, excerptOf(is));
  }
}
