/** The notes of an import. Many hosts have a copy of the same file, so equal notes are merged. */
import { faultTexts, type Fault } from '../../../design/model/faults.ts';
import type { LeftOut } from '../../../design/model/left-out.ts';
import { message, verbatim, type Message } from '../../../design/model/message.ts';
import type { ConfigNote, FileLine } from '../facts.ts';
import { placed } from './evidence.ts';
import { placeText } from './known-hosts.ts';

/** Lists one location per file name, because many hosts have a copy of the same file. */
export function placesMessage(places: readonly FileLine[]): Message {
  const byName = new Map(
    places.toReversed().map((place) => [place.file.split('/').at(-1), placeText(place)]),
  );
  return verbatim([...byName.values()].toReversed());
}

/** Merges equal notes from several files into one with all locations. */
export function placedNotes(notes: readonly ConfigNote[]): Message[] {
  const places = new Map<string, { readonly said: Message; readonly at: string[] }>();
  for (const { at, message: said, leftOut } of notes) {
    // The design has these in its own list.
    if (leftOut !== undefined) continue;
    const key = JSON.stringify(said);
    const known = places.get(key);
    if (known === undefined) places.set(key, { said, at: [placeText(at)] });
    else known.at.push(placeText(at));
  }
  return [...places.values()].map(({ said, at }) => message(placed, { places: at, note: said }));
}

/** Merges equal faults of several elements into one note with all locations. */
export function faultNotes(faults: readonly Fault[]): Message[] {
  const places = new Map<string, { readonly fault: Fault; readonly at: Set<string> }>();
  for (const fault of faults) {
    const key = `${fault.kind} ${fault.about}`;
    const known = places.get(key) ?? { fault, at: new Set() };
    places.set(key, known);
    known.at.add(fault.place);
  }
  return [...places.values()].map(({ fault: { kind, about = '' }, at }) =>
    message(faultTexts[kind], { place: [...at], about }),
  );
}

/** The parts of the files that notes call left out. */
export function leftOutIn(notes: readonly ConfigNote[]): LeftOut[] {
  return notes.flatMap(({ at, leftOut }) => (leftOut ? { ...leftOut, place: placeText(at) } : []));
}
