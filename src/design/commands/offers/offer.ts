import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Message } from '../../model/message.ts';
import type { LabelledEdit } from '../command.ts';
import { DesignDraft } from '../draft.ts';
import type { LayerChangeId } from './layer-change-ids.ts';
import { addsRuledOutVip } from '../../graph/vip-obstacle.ts';

/** A candidate change to a design. Whether it is an improvement is evaluated later. */
export interface Offer {
  /** Unique in a design, and always the same for the same design. */
  readonly id: string;
  /**
   * Groups alternatives, such as moves of one host to different zones. Only the best of a group is
   * recommended.
   */
  readonly choice?: string;
  readonly label: Message;
  /**
   * Set if the offer changes a whole layer. The inspector shows such offers, and each has an
   * action.
   */
  readonly layer?: {
    readonly change: LayerChangeId;
    /**
     * The layers that it is shown for: `masters`, `front`, or the id of an etcd cluster or a zone.
     */
    readonly of: readonly string[];
  };
  /**
   * True if the offer is never recommended, because it gives a different design, not a better one.
   */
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

/** An offer that was tried successfully, with the commands that apply it. */
export interface PossibleOffer extends Offer, LabelledEdit {
  /** The design after the commands. */
  readonly after: TopologyIndex;
  /**
   * True if the offer adds a VIP that the user has ruled out. It is then never proposed, but can
   * still be applied by its id.
   */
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
    if (commands === undefined) continue;
    const after = draft.index;
    yield { ...offer, commands, after, isRuledOut: addsRuledOutVip(index, after) };
  }
}

/**
 * Returns an `Offer.edit` that replays the commands of a finished draft. For offers that had to run
 * their edit already to compute their label.
 */
export function replayDraft({ commands = [] }: Pick<DesignDraft, 'commands'>): Offer['edit'] {
  return (draft) => {
    for (const command of commands) draft.run(command);
  };
}
