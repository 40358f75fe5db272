import type { DesignDraft } from '../../design/commands/draft.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps } from '../../design/graph/virtual-ips.ts';
import { supportsFloatingVip } from '../../design/model/environment.ts';
import type { UnknownFact } from '../../design/model/unknown.ts';
import type { Definition } from './definition.ts';

/**
 * Returns the open fact `movable-address` if the design has a VIP in a cloud that may not support
 * one.
 */
export function unknownVipSupport(index: TopologyIndex): readonly UnknownFact[] {
  const isOpen = supportsFloatingVip(index.topology.cluster) === undefined;
  return isOpen && virtualIps(index).length > 0 ? [{ fact: 'movable-address' }] : [];
}

export function movableAddressQuestion(): Definition {
  const setAnswer = (movableAddress: boolean) => (draft: DesignDraft) =>
    draft.run({ type: 'update-settings', part: 'cluster', patch: { movableAddress } });
  return {
    question: {
      en: 'Does your provider let an address move between hosts by ARP alone? A floating IP that moves through the provider’s API does not count.',
    },
    condition: { en: 'your provider lets an address move by ARP, without its API' },
    yes: [{ en: 'It does', as: 'provider' }, setAnswer(true)],
    no: [{ en: 'It doesn’t', as: 'provider' }, setAnswer(false)],
  };
}
