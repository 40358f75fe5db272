import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { waiverOf } from '../../design/model/requirements/waivers.ts';
import { computeTolerance } from '../analysis/compute-tolerance.ts';
import type { ClusterState } from '../analysis/verdict.ts';
import { severities, type Diagnostic } from './diagnostic.ts';
import { ruleById } from './registry.ts';
import type { RuleContext } from './rule.ts';

/**
 * Drops each “losing X takes the API down” problem if another problem reports its cause. The cause
 * gets the higher of both severities, so that a failing check still fails.
 */
export function keepRootCauses(
  { design, verdict }: RuleContext,
  all: readonly Diagnostic[],
): Diagnostic[] {
  // Leave waived problems out. They must neither replace another problem nor get their severity
  // raised again.
  const open = all.filter((each) => waiverOf(design.topology.checks.waivers, each) === undefined);
  const explaining = open.filter(({ rule }) => ruleById.get(rule)?.explains !== undefined);
  const now = new Map(all.map((each) => [each, each]));
  for (const loss of open) {
    // Only a problem about a fatal loss can be dropped. Keep it if it has a fix, because
    // the placement of hosts is then a cause too.
    if (ruleById.get(loss.rule)?.weakPoint !== 'hosts' || loss.fixable) continue;
    const state = verdict().single.find(({ id }) => id === loss.targets[0].id)?.state;
    if (state === undefined) continue;
    for (const cause of explaining) {
      const isAsCertain = (cause.assumes === undefined) === (loss.assumes === undefined);
      if (!isAsCertain || !explainsLoss(design, cause, loss.messageId, state)) continue;
      now.delete(loss);
      const both = [loss.severity, now.get(cause)?.severity];
      now.set(cause, { ...cause, severity: severities.find((each) => both.includes(each))! });
    }
  }
  return [...now.values()];
}

/**
 * Returns the problems that cause a partial outage, either without any failure or after a single
 * one.
 */
export function causesOfLostRequests(
  index: TopologyIndex,
  diagnostics: readonly Diagnostic[],
): Diagnostic[] {
  const { intact, single } = computeTolerance(index);
  const states = [intact, ...single.map(({ state }) => state)].filter(({ losing }) => losing);
  return diagnostics.filter((each) =>
    states.some((state) => explainsLoss(index, each, 'partial', state)),
  );
}

/**
 * Whether a problem is the cause of an outage of the kind `loss`, according to its rule's
 * `explains`. It must be about the sender of the failing requests, or in a full outage about a
 * component that is down.
 */
function explainsLoss(
  index: TopologyIndex,
  { rule, messageId, targets }: Diagnostic,
  loss: string,
  { losing, up }: ClusterState,
): boolean {
  const { losses = [], says = messageId, ifRunning } = ruleById.get(rule)?.explains ?? {};
  if (says !== messageId || !losses.some((each) => each === loss)) return false;
  if (losing === undefined)
    return targets.some(({ id }) => index.components.has(id) && !up.includes(id));
  return losing.some(({ from, to }) => from === targets[0].id && (!ifRunning || up.includes(to)));
}
