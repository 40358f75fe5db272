/** The thick lines between the etcd members, or the load balancers, of a row. None crosses a cut. */
import {
  isInSlot,
  type Card,
  type CardPart,
  type DesignTable,
  type LineColour,
  type Row,
  type Slot,
} from './table.ts';

/** A working component, drawn as a card or as a part of one. */
export interface Peer {
  readonly card: Card;
  readonly shape: Card | CardPart;
}

type Pair = readonly [left: Peer, right: Peer];

export interface PeerLine {
  /** Undefined if the cards have no parts. */
  readonly slot: Slot | undefined;
  readonly colour: LineColour;
  /** The neighbours that a straight line joins. It passes behind the cards between them. */
  readonly joins: readonly Pair[];
  /** Peers that reach each other, but have a cut between their columns. */
  readonly bypasses: readonly Pair[];
}

export function peerLinesOf({ key, cards, slots }: Row, isCut: DesignTable['isCut']): PeerLine[] {
  const fromLeft = cards.toSorted((a, b) => a.box.x - b.box.x);
  const lineOf = (slot: Slot | undefined, colour: LineColour): PeerLine => {
    const peers = fromLeft.flatMap((card) => {
      const shapes = slot ? card.parts.filter((part) => isInSlot(part, slot)) : [card];
      const shape = shapes.find(({ down, unusable }) => !down && !unusable);
      return shape === undefined || card.down ? [] : { card, shape };
    });
    return { slot, colour, ...joinPeers(peers, fromLeft, isCut) };
  };
  if (slots.length === 0) return key.startsWith('etcd:') ? [lineOf(undefined, 'etcdLine')] : [];
  return slots.flatMap((slot) => (slot.joined === undefined ? [] : lineOf(slot, slot.joined)));
}

function joinPeers(
  peers: readonly Peer[],
  cards: readonly Card[],
  isCut: DesignTable['isCut'],
): Pick<PeerLine, 'joins' | 'bypasses'> {
  const joins: Pair[] = [];
  /** The runs of peers that straight lines join. */
  const runs: Peer[][] = [];
  for (const [at, peer] of peers.entries()) {
    const before = peers[at - 1];
    if (before !== undefined && !hasCutBetween(before.card, peer.card, cards, isCut)) {
      joins.push([before, peer]);
      runs.at(-1)?.push(peer);
    } else runs.push([peer]);
  }
  const bypasses = runs.flatMap((run, at): Pair[] => {
    const later = runs.slice(at + 1).flat();
    for (const left of run.toReversed()) {
      const right = later.find(({ card }) => !isCut(left.card, card));
      if (right !== undefined) return [[left, right]];
    }
    return [];
  });
  return { joins, bypasses };
}

/** Whether the ends cannot reach each other, or the line would pass a column that one of them cannot reach. */
function hasCutBetween(
  left: Card,
  right: Card,
  cards: readonly Card[],
  isCut: DesignTable['isCut'],
): boolean {
  const passed = cards
    .slice(cards.indexOf(left) + 1, cards.indexOf(right))
    .filter(({ column }) => column !== left.column && column !== right.column);
  return isCut(left, right) || passed.some((each) => isCut(left, each) || isCut(each, right));
}
