import type { Component } from '../design/model/topology.ts';
import { addAll } from './arrivals.ts';
import { removeAll } from './departures.ts';
import type { PlanDraft } from './draft.ts';
import { withoutElements } from './evolve.ts';
import { canTakeTargetRoles } from './host-roles.ts';

const order: readonly Component['kind'][] = ['control-plane', 'etcd', 'load-balancer', 'worker'];

/**
 * Gives hosts their new role that must first give up an old one, one after the other. Hosts that
 * become masters come first, so that others can stop being masters. A host whose old role the API
 * needs has to wait for the next ones.
 * @param isMeant selects hosts by a component that they get
 */
export function changeRoles(draft: PlanDraft, isMeant: (coming: Component) => boolean): void {
  for (;;) {
    const next = draft.goal.components
      .filter(({ id }) => !draft.index.components.has(id))
      .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind))
      .find(
        (each) =>
          isMeant(each) && !canTakeTargetRoles(draft, each.host) && canLeave(draft, each.host),
      );
    if (next === undefined) return;
    const { steps } = draft;
    const before = steps.length;
    removeAll(draft, (host) => host === next.host);
    addAll(draft, (host) => host === next.host);
    if (steps.length === before) return;
  }
}

/** Whether the API is available without the parts of a host that the target design does not have. */
function canLeave(draft: PlanDraft, host: string): boolean {
  const wanted = new Set(draft.goal.components.map(({ id }) => id));
  const leaving = (draft.index.componentsOnHost.get(host) ?? []).flatMap(({ id }) =>
    wanted.has(id) ? [] : [id],
  );
  return leaving.length > 0 && draft.wouldServe(withoutElements(draft.now, draft.goal, leaving));
}
