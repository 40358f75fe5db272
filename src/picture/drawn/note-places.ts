import { rectsOverlap, type Position, type Rect } from '../../design/layout/rect.ts';
import { maxUnbreakableWidth } from '../../design/layout/text-size.ts';
import type { DesignNote } from '../../design/model/topology.ts';
import { noteMetrics, widthForNote, wrapNoteText, type WrittenNote } from './note-text.ts';

/**
 * A note with its position, on the canvas or in the picture. It covers no card and no other note.
 */

export interface PlacedNote extends Pick<WrittenNote, 'heading' | 'lines'> {
  readonly id: string;
  readonly text: string;
  readonly on: string | undefined;
  readonly rect: Rect;
  /** The corners of the dotted line from its owner. Empty if there is none. */
  readonly leader: readonly Position[];
}

export interface NoteOwner {
  readonly name: string;
  /** Undefined if the owner has no shape of its own. */
  readonly rect: Rect | undefined;
  readonly isFrame: boolean;
}

export interface NoteSurroundings {
  /** The bounds of the drawing. Notes placed below it stay within its width. */
  readonly area: Rect;
  readonly cards: readonly Rect[];
  readonly frames: readonly Rect[];
  /** Other rectangles that no note may cover, such as endpoint bars. */
  readonly others: readonly Rect[];
  /** Texts below the cards, which no note covers and no line crosses. */
  readonly names?: readonly Rect[];
  readonly ownerOf: (id: string) => NoteOwner;
}

const gap = 8;
/** The gap between the drawing and the notes below it. */
const drop = 22;
/** Height of the name of a frame. */
const frameHead = 38;
/** How far a note below the drawing may be shifted sideways from its leader line. */
const aside = 48;

const rightOf = ({ x, width }: Rect): number => x + width;
const bottomOf = ({ y, height }: Rect): number => y + height;
const mirrorRect = (rect: Rect): Rect => ({ ...rect, x: -rightOf(rect) });

function noteAt(
  { id, text, on }: DesignNote,
  { heading, lines, width, height }: WrittenNote,
  { x, y }: Position,
  leader: readonly Position[] = [],
): PlacedNote {
  return { id, text, on, heading, lines, rect: { x, y, width, height }, leader };
}

/** Places the notes of the design side by side from a corner, in as many rows as they need. */
export function placeNotesInRows(
  notes: readonly DesignNote[],
  corner: Position,
  width: number,
): readonly PlacedNote[] {
  let { x, y } = corner;
  let bottom = y;
  return notes.map((note) => {
    const written = wrapNoteText(note.text, Math.min(width, 1.4 * noteMetrics.widest));
    if (x > corner.x && x + written.width > corner.x + width) [x, y] = [corner.x, bottom + gap];
    const result = noteAt(note, written, { x, y });
    x += written.width + gap;
    bottom = Math.max(bottom, y + written.height);
    return result;
  });
}

/** Places the notes of hosts and failure domains: in a free cell, or else below the drawing. */
export function placeAttachedNotes(
  notes: readonly DesignNote[],
  around: NoteSurroundings,
): readonly PlacedNote[] {
  const done: PlacedNote[] = [];
  for (const note of notes) {
    const owner = around.ownerOf(note.on ?? '');
    const { cards, others, names = [] } = around;
    const taken = [...cards, ...others, ...names, ...done.map(({ rect }) => rect)];
    const near =
      owner.rect &&
      (owner.isFrame ? placeInFrame : placeBesideCard)(note, owner.rect, around, taken);
    done.push(near ?? placeBelowDrawing(note, owner, around, done));
  }
  return done;
}

/**
 * Places a note inside a location's frame, in a row where it has no card. Undefined if the note
 * fits in none.
 */
function placeInFrame(
  note: DesignNote,
  frame: Rect,
  { cards, frames }: NoteSurroundings,
  taken: readonly Rect[],
): PlacedNote | undefined {
  const room = frame.width - 2 * gap;
  if (!breaksNoWord(note, room)) return undefined;
  const written = wrapNoteText(note.text, room);
  const inner = frames.filter((each) => each.y > frame.y && rectsOverlap(each, frame));
  const isEmpty = !cards.some((card) => rectsOverlap(card, frame));
  const inside = { ...frame, y: frame.y + frameHead, height: frame.height - frameHead - gap };
  const rows = [
    ...new Map(cards.map((card) => [card.y, card])).values(),
    ...(isEmpty ? [inside] : []),
  ].filter((row) => row.y > frame.y && bottomOf(row) < bottomOf(frame));
  for (const row of rows.toSorted((a, b) => a.y - b.y)) {
    const cell = { ...row, x: frame.x, width: frame.width };
    if (written.height > cell.height + gap || mayPeerLineCross(cell, cards)) continue;
    const y = cell.y + Math.max(-gap / 2, Math.min(13, (cell.height - written.height) / 2));
    const result = noteAt(note, written, { x: frame.x + (frame.width - written.width) / 2, y });
    const isFree = ![...taken, ...inner].some(
      (each) => rectsOverlap(each, cell) || rectsOverlap(each, result.rect),
    );
    if (isFree) return result;
  }
  return undefined;
}

function breaksNoWord({ text }: DesignNote, width: number): boolean {
  return maxUnbreakableWidth(text, noteMetrics) + 2 * noteMetrics.side <= width;
}

/**
 * Whether the line between etcd members might cross `cell`: it is below the first row, with cards
 * on both sides.
 */
function mayPeerLineCross(cell: Rect, cards: readonly Rect[]): boolean {
  const level = cards.filter(({ y }) => y === cell.y);
  return (
    cards.some(({ y }) => y < cell.y) &&
    level.some(({ x }) => x < cell.x) &&
    level.some(({ x }) => x > cell.x)
  );
}

/**
 * Places a note to the right of a card, or else to its left, by mirroring all rectangles and trying
 * the right again.
 */
function placeBesideCard(
  note: DesignNote,
  card: Rect,
  { area, cards, frames }: NoteSurroundings,
  taken: readonly Rect[],
): PlacedNote | undefined {
  const right = placeRightOfCard(note, card, { area, cards, frames }, taken);
  if (right !== undefined) return right;
  const mirror = {
    area: mirrorRect(area),
    cards: cards.map(mirrorRect),
    frames: frames.map(mirrorRect),
  };
  const left = placeRightOfCard(note, mirrorRect(card), mirror, taken.map(mirrorRect));
  if (left === undefined) return undefined;
  const leader = left.leader.map(({ x, y }) => ({ x: -x, y }));
  return { ...left, rect: mirrorRect(left.rect), leader };
}

/**
 * Places a note to the right of a card. Undefined if it does not fit, or if the card is in the last
 * row.
 */
function placeRightOfCard(
  note: DesignNote,
  card: Rect,
  { area, cards, frames }: Pick<NoteSurroundings, 'area' | 'cards' | 'frames'>,
  taken: readonly Rect[],
): PlacedNote | undefined {
  if (!cards.some(({ y }) => y >= bottomOf(card))) return undefined;
  const x = rightOf(card) + 2 * gap;
  const row = { ...card, x: rightOf(card) + 1, width: Infinity };
  const end = Math.min(
    rightOf(area),
    ...frames.flatMap((frame) =>
      rectsOverlap(frame, row) ? [(frame.x > card.x ? frame.x : rightOf(frame)) - gap] : [],
    ),
    ...taken.flatMap((each) => (rectsOverlap(each, row) ? [each.x - 2 * gap] : [])),
  );
  if (!breaksNoWord(note, end - x) || mayPeerLineCross({ ...card, x }, cards)) return undefined;
  const written = wrapNoteText(note.text, Math.min(end - x, widthForNote(note.text)));
  if (written.height > card.height + gap) return undefined;
  const y = card.y + Math.min(13, (card.height - written.height) / 2);
  const middle = y + written.height / 2;
  return noteAt(note, written, { x, y }, [
    { x: rightOf(card), y: middle },
    { x, y: middle },
  ]);
}

function isFreeBelow(x: number, from: Rect, cards: readonly Rect[]): boolean {
  return !cards.some((card) => card.y >= bottomOf(from) && x > card.x - 2 && x < rightOf(card) + 2);
}

/**
 * The first corners of a leader line, from the bottom of a shape to the nearest x at which it can
 * run down between the cards.
 */
function leaderLineStart(
  from: Rect,
  isFrame: boolean,
  { cards, names = [] }: NoteSurroundings,
): readonly Position[] {
  const obstacles = [...cards, ...names];
  const wanted = from.x + (isFrame ? Math.min(30, from.width / 4) : from.width / 2);
  const y = bottomOf(from);
  const lanes = [wanted, ...obstacles.flatMap((each) => [each.x - 3, rightOf(each) + 3])];
  const x =
    lanes
      .toSorted((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))
      .find((lane) => isFreeBelow(lane, from, obstacles)) ?? wanted;
  // Avoid starting at the middle of a card, where its request arrow leaves.
  const meetsLink =
    !isFrame &&
    Math.abs(x - wanted) < gap &&
    cards.some((card) => card.y >= y && rectsOverlap(card, { ...from, height: Infinity }));
  const start = Math.max(from.x + gap, Math.min(rightOf(from) - gap, meetsLink ? x - 3 * gap : x));
  if (start === x) return [{ x, y }];
  return [
    { x: start, y },
    { x: start, y: y + 5 },
    { x, y: y + 5 },
  ];
}

function placeBelowDrawing(
  note: DesignNote,
  { name, rect: from, isFrame }: NoteOwner,
  around: NoteSurroundings,
  done: readonly PlacedNote[],
): PlacedNote {
  const { area, cards } = around;
  const way = from === undefined ? [] : leaderLineStart(from, isFrame, around);
  const lane = way.at(-1)?.x ?? area.x;
  const widest = Math.min(area.width, Math.max(widthForNote(note.text), from?.width ?? 0));
  const top = bottomOf(area) + drop;
  const placeWithHeading = (heading: string): PlacedNote => {
    const written = wrapNoteText(note.text, widest, heading);
    const wanted = lane - (isFrame ? Math.min(22, written.width / 2) : written.width / 2);
    const others = done.flatMap(({ rect }) => (rect.y >= top ? [rect] : []));
    const spots = [
      wanted,
      ...others.flatMap((rect) => [rightOf(rect) + gap, rect.x - gap - written.width]),
    ].map((near) => {
      const x = Math.max(area.x, Math.min(rightOf(area) - written.width, near));
      const above = others.filter(
        (rect) => rect.x < x + written.width + gap / 2 && x < rightOf(rect) + gap / 2,
      );
      const y = Math.max(top, ...above.map((rect) => bottomOf(rect) + gap));
      return { x, y, end: Math.max(x + gap, Math.min(x + written.width - gap, lane)) };
    });
    const { x, y, end } = spots.reduce((best, spot) =>
      spot.y < best.y && (way.length === 0 || Math.abs(spot.end - lane) <= aside) ? spot : best,
    );
    const bend = [lane, end].map((each) => ({ x: each, y: top - gap }));
    return noteAt(
      note,
      written,
      { x, y },
      way.length === 0 ? [] : [...way, ...bend, { x: end, y }],
    );
  };
  // Add the owner's name as a heading, unless the leader line is short, straight and passes no
  // other note.
  const isPlain = from !== undefined && way.length === 1 && isFreeBelow(lane, from, cards);
  const isLowest = isPlain && !cards.some(({ y }) => y >= bottomOf(from));
  const plain = placeWithHeading('');
  return isLowest && plain.rect.y === top ? plain : placeWithHeading(name);
}
