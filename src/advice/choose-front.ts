import { DesignDraft } from '../design/commands/draft.ts';
import { type FrontKind, switchLoadBalancing } from '../design/commands/layers/front.ts';
import { frontEditLabels } from '../design/commands/offers/families/front.ts';
import { type Message, message } from '../design/model/message.ts';
import { isUnknown } from '../design/model/provenance/unknown-facts.ts';
import type { Diagnostic } from '../verdict/diagnostics/diagnostic.ts';
import { ruleById } from '../verdict/diagnostics/registry.ts';
import { closeUnknownFact } from '../verdict/unknown/as-found.ts';

/** Whether the problem is solved by choosing other load balancing in front of the masters. */
export function needsLoadBalancingChoice({ rule, messageId }: Diagnostic): boolean {
  return ruleById.get(rule)?.asksFront?.includes(messageId) === true;
}

/**
 * Switches the load balancing in front of the masters to `front`, and returns the label of the
 * edit. Also closes the open question about load balancers, and clears `noSharedVip` if there is
 * now a VIP.
 */
export function applyLoadBalancingChoice(
  draft: DesignDraft,
  front: FrontKind,
  only?: string,
  keepsTypedAddress = false,
): Message {
  switchLoadBalancing(draft, front, only, keepsTypedAddress);
  if (isUnknown(draft.index.topology, 'load-balancers'))
    draft.run(closeUnknownFact(draft.index, { fact: 'load-balancers' }));
  if (draft.index.topology.checks.noSharedVip === true && draft.index.vipsOf.size > 0)
    draft.run({ type: 'update-settings', part: 'checks', patch: { noSharedVip: undefined } });
  return message(frontEditLabels[front]);
}
