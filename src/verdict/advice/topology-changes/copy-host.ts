import type { Command } from '../../../design/commands/command.ts';
import { planCopy } from '../../../design/commands/parts/plan-paste.ts';
import { Draft } from '../../diagnostics/support/draft.ts';
import { emptiestZone } from '../../diagnostics/support/grow.ts';
import { ensureDomainFor } from '../../diagnostics/support/places.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { message } from '../../../design/model/message.ts';
import type { Component } from '../../../design/model/topology.ts';

/**
 * Adds a host like that of the last peer, with the same components and links. It goes into the zone
 * with the fewest peers.
 */
export function copyHostOf(draft: Draft, peers: readonly Component[]): void {
  const { index } = draft;
  const host = index.hosts.get(peers.at(-1)?.host ?? '');
  if (host === undefined) {
    draft.refuse();
    return;
  }
  const zone = emptiestZone(draft, peers);
  const place = zone && ensureDomainFor(draft, zone, host.failureDomain);
  draft.run(planCopy(index, host.id, place ?? host.failureDomain));
}

/** Adds another host like that of a component, which joins the same cluster. */
export function addAnother(index: TopologyIndex, like: Component): Command | undefined {
  const peers = index.topology.components.filter(
    ({ id, kind }) => kind === like.kind && id !== like.id,
  );
  const draft = new Draft(index);
  copyHostOf(draft, [...peers, like]);
  const label = message({ en: 'Add another {name}' }, { name: like.name });
  return draft.commands && { type: 'batch', label, commands: draft.commands };
}
