import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Message } from '../../model/message.ts';
import type { Command } from '../command.ts';
import { DesignDraft } from '../draft.ts';
import type { LayerChangeId } from './layer-change-ids.ts';
import { addsRuledOutVip } from '../../graph/vip-obstacle.ts';

/** A change that a design could get. Only its evaluation shows whether it helps. */
export interface Offer {
  /** Unique in a design, and always the same for the same design. */
  readonly id: string;
  /** Of the offers with the same choice, only the best is advised, such as the best zone for a host. */
  readonly choice?: string;
  readonly label: Message;
  /** For a change of a whole layer, which the inspector shows and which has an action. */
  readonly layer?: {
    readonly change: LayerChangeId;
    /** `masters`, `front`, or the id of an etcd cluster or a zone. */
    readonly of: readonly string[];
  };
  /** It is another design, not a better one. So it is never advised. */
  readonly onRequest?: boolean;
  readonly edit: (draft: DesignDraft) => void;
}

/**
 * Generates offers of one kind, most promising first and one at a time, so that the caller can stop.
 * Equivalent offers can be omitted, for example an equal host or a zone with equal contents.
 */
export type OfferFamily = (index: TopologyIndex) => Iterable<Offer>;

/** Maximum number of elements that advice may change. A larger change is a redesign. */
export const mostTouched = 40;

/** An offer that the design accepts. */
export interface PossibleOffer extends Offer {
  readonly commands: readonly Command[];
  /** An answer of the user is against it. So it is never proposed, but its id still applies it. */
  readonly isRuledOut: boolean;
}

/** Tries offers, one at a time. Leaves out those that are rejected or change nothing. */
export function* possibleOffers(
  index: TopologyIndex,
  offers: Iterable<Offer>,
  isWanted: (offer: Offer) => boolean = () => true,
): Generator<PossibleOffer> {
  for (const offer of offers) {
    if (!isWanted(offer)) continue;
    const draft = new DesignDraft(index);
    offer.edit(draft);
    const { commands } = draft;
    if (commands !== undefined)
      yield { ...offer, commands, isRuledOut: addsRuledOutVip(index, draft.index) };
  }
}

/** The edit of an offer whose label needs the result, so that it was drafted already. */
export function replayDraft({ commands = [] }: Pick<DesignDraft, 'commands'>): Offer['edit'] {
  return (draft) => {
    for (const command of commands) draft.run(command);
  };
}
