/** The notes of an import. Many hosts have a copy of the same file, so equal notes are merged. */
import { faultTexts, type Fault } from '../../../design/model/provenance/faults.ts';
import type { LeftOut } from '../../../design/model/provenance/left-out.ts';
import { message, verbatim, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { ConfigNote, FileLine } from '../facts.ts';
import { placed } from './evidence.ts';
import { formatFileLine } from './known-hosts.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { faultyElements } from '../../../verdict/conditions/imported-faults.ts';

/** Lists one location per file name, because many hosts have a copy of the same file. */
export function fileLinesMessage(places: readonly FileLine[]): Message {
  const byName = new Map(
    places.toReversed().map((place) => [place.file.split('/').at(-1), formatFileLine(place)]),
  );
  return verbatim([...byName.values()].toReversed());
}

/** Merges equal notes from several files into one with all locations. */
export function mergeEqualNotes(notes: readonly ConfigNote[]): Message[] {
  const places = new Map<string, { readonly said: Message; readonly at: string[] }>();
  for (const { at, message: said, leftOut } of notes) {
    // Notes with `leftOut` are skipped here, because `checks.leftOut` lists them.
    if (leftOut !== undefined) continue;
    const key = JSON.stringify(said);
    const known = places.get(key);
    if (known === undefined) places.set(key, { said, at: [formatFileLine(at)] });
    else known.at.push(formatFileLine(at));
  }
  return [...places.values()].map(({ said, at }) => message(placed, { places: at, note: said }));
}

/** Merges equal faults of several elements into one note with all locations. */
export function faultNotes(topology: Topology): Message[] {
  const index = indexTopology(topology);
  const all = faultyElements(index).flatMap(({ id, faults }) =>
    faults.map((fault: Fault) => ({ ...fault, element: index.hosts.get(id)?.name ?? '' })),
  );
  const alike = groupBy(all, ({ kind, about, element }) => `${kind} ${about} ${element}`);
  return [...alike.values()].map((faults) => {
    const [{ kind, about = '', element }] = faults;
    const place = [...new Set(faults.map((each) => each.place))];
    return message(faultTexts[kind], { place, about, element });
  });
}

/** Converts notes with `leftOut` or `doubt` into entries for `checks.leftOut`. */
export function leftOutEntriesOf(notes: readonly ConfigNote[]): LeftOut[] {
  return notes.flatMap(({ at, doubt, leftOut = doubt && { kind: doubt[0], about: doubt[1] } }) =>
    leftOut ? { ...leftOut, place: formatFileLine(at) } : [],
  );
}
