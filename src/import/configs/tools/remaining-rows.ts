import { applyOrThrow } from '../../../design/commands/apply.ts';
import { planTablePaste } from '../../../design/lists/plan-table.ts';
import type { CloudLoadBalancer, Topology } from '../../../design/model/topology.ts';
import { withLeftOut } from '../../left-out.ts';
import type { LocatedReading } from '../facts.ts';
import { recordUnclearCells } from './table-columns.ts';
import { withSharedColumns } from '../../../design/lists/shared-columns.ts';

/**
 * Applies the rows of a host list that gave no fact, such as an empty zone, and records unclear
 * cells as questions.
 */
export function applyRemainingTableRows(
  design: Topology,
  { file: place, reading }: LocatedReading,
): Topology {
  if (!reading.ok || reading.list === undefined) return design;
  const { after, rows } = planTablePaste(design, reading.list.otherRows ?? []);
  const lost = rows.filter(({ change }) => change === 'wrong');
  const added = after.endpoints
    .filter((each) => each.kind === 'cloud-lb')
    .filter(({ id }) => !design.endpoints.some((each) => each.id === id));
  const linked = added.reduce(forwardToLoadBalancers, after);
  const shared = withSharedColumns(linked, reading.list);
  return withLeftOut(
    recordUnclearCells(added.reduce(recordUnknownMasterAccess, shared), reading.list, place),
    lost.map(({ name: about }) => ({ kind: 'row', place, about })),
  );
}

/**
 * Puts a cloud load balancer in front of the design's load balancers, as a paste does. Links to the
 * masters would hide that a single HAProxy can take the API down.
 */
function forwardToLoadBalancers(design: Topology, { id: from }: CloudLoadBalancer): Topology {
  const balancers = design.components.filter(({ kind }) => kind === 'load-balancer');
  if (balancers.length === 0) return design;
  return balancers.reduce<Topology>(
    (each, { id: to }) => applyOrThrow(each, { type: 'connect', from, to }),
    { ...design, links: design.links.filter((link) => link.from !== from) },
  );
}

/** Marks the `selfAccess` of a new cloud load balancer as unknown, because no list states it. */
function recordUnknownMasterAccess(
  design: Topology,
  { id, selfAccess }: CloudLoadBalancer,
): Topology {
  if (selfAccess === undefined) return design;
  const unknown = [...(design.checks.unknown ?? []), { fact: 'master-access', element: id }];
  return { ...design, checks: { ...design.checks, unknown } };
}
