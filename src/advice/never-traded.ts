import { sameValue } from '../design/model/utils/same-value.ts';
import {
  hasOnlyInstallersProxy,
  masterOfOutsideClients,
  usedNodeProxyOf,
} from '../design/graph/endpoint-target.ts';
import { type TopologyIndex, indexTopology } from '../design/graph/topology-index.ts';
import { addsRuledOutVip } from '../design/graph/vip-obstacle.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { listedUnknownFacts } from '../design/model/provenance/unknown-facts.ts';
import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { availabilityOf } from '../verdict/analysis/exact/availability.ts';
import { withComparableFigures } from '../verdict/analysis/exact/figures.ts';
import { toleranceKinds } from '../verdict/analysis/verdict.ts';
import { unevenlyAssignedKinds } from './shared-locations.ts';
import { hostsLackingLocation } from '../design/graph/unplaced.ts';
import { withLikelyAnswers } from '../verdict/statement/likely-answers.ts';
import { judge } from '../verdict/judge/judge.ts';
import { problemsOf } from '../verdict/diagnostics/run.ts';

/**
 * Unavailability of the API, 0 to 1, for comparing designs. Cloud hosts get the same availability
 * as other hosts, because their SLA is only a threshold for refunds. Undefined if the analysis
 * exceeds its budget.
 */
export const comparableDowntime = memoizeWeak((index: TopologyIndex) => {
  const comparable = indexTopology(withComparableFigures(index.topology));
  return availabilityOf(withLikelyAnswers(comparable))?.own.unavailability;
});

/** Relative difference up to which two downtimes count as equal. */
const sameDowntime = 1e-9;

/** The guards of the adviser, the quickest first. */
export const drawbacks = {
  changesAssumedElements,
  addsRuledOutVip,
  pinsClientsToOneMaster,
  lowersTolerance,
  raisesDowntime,
  addsErrors,
};

/**
 * Whether a change has a drawback that rules it out as advice, such as a lower tolerance or a new
 * error.
 */
export function hasUnacceptableDrawback(before: TopologyIndex, after: TopologyIndex): boolean {
  return Object.values(drawbacks).some((isTraded) => isTraded(before, after));
}

/**
 * Whether the change edits or removes an element that the import only assumed. The user could not
 * apply that to the real cluster.
 */
function changesAssumedElements(before: TopologyIndex, after: TopologyIndex): boolean {
  return listedUnknownFacts(before.topology)
    .flatMap(({ fact, element = [] }) => {
      if (fact === 'invented') return element;
      return fact === 'etcd-placement' ? before.etcdMembers.map(({ id }) => id) : [];
    })
    .some((id) => !sameValue(withoutHostName(before, id), withoutHostName(after, id)));
}

/** An element without a name that it has from its host, because a replaced host gets a new one. */
function withoutHostName({ elements, components, hosts }: TopologyIndex, id: string): unknown {
  const component = components.get(id);
  const followsHost = component && component.name === hosts.get(component.host)?.name;
  return followsHost ? { ...component, name: '' } : elements.get(id);
}

function pinsClientsToOneMaster(before: TopologyIndex, after: TopologyIndex): boolean {
  const hadProxies = usedNodeProxyOf(before) !== undefined && !hasOnlyInstallersProxy(before);
  return !hadProxies && masterOfOutsideClients(after) !== undefined;
}

function lowersTolerance(before: TopologyIndex, after: TopologyIndex): boolean {
  // The figures of such a design are those of the nodes, and outside clients have worse ones.
  if (hasOnlyInstallersProxy(withLikelyAnswers(before))) return false;
  const was = computeTolerance(withLikelyAnswers(before)).tolerates;
  const is = computeTolerance(withLikelyAnswers(after)).tolerates;
  return toleranceKinds.some((kind) => {
    // Surviving the loss of all arrays is no worse if fewer arrays are in use.
    if (kind === 'storage' && is.storage?.counterExample === null) return false;
    // Cap the old tolerance at 1 if some hosts have no failure domain of this kind. They never fail
    // with one, which inflates the number.
    const isVague =
      kind !== 'host' && kind !== 'component' && hostsLackingLocation(before, kind).length > 0;
    const tolerated = Math.min(was[kind]?.tolerated ?? 0, isVague ? 1 : Infinity);
    return (is[kind]?.tolerated ?? Infinity) < tolerated;
  });
}

function raisesDowntime(before: TopologyIndex, after: TopologyIndex): boolean {
  // Skip the comparison if one design leaves more hosts without a failure domain. Those hosts never
  // fail with one, so its downtime looks too low.
  if (unevenlyAssignedKinds(before, after).size > 0) return false;
  if (hasOnlyInstallersProxy(withLikelyAnswers(before))) return false;
  return (comparableDowntime(after) ?? 0) > (comparableDowntime(before) ?? 1) * (1 + sameDowntime);
}

function addsErrors(before: TopologyIndex, after: TopologyIndex): boolean {
  return ruleOfNewError(before, after) !== undefined;
}

/** A rule with an error that `before` lacks. A rule's further error counts if the total grows. */
export function ruleOfNewError(before: TopologyIndex, after: TopologyIndex): string | undefined {
  const errorsOf = (index: TopologyIndex): string[] =>
    problemsOf(index).flatMap(({ severity, rule }) => (severity === 'error' ? rule : []));
  const [was, is] = [errorsOf(before), errorsOf(after)];
  const count = (errors: readonly string[], rule: string): number =>
    errors.filter((each) => each === rule).length;
  // `failure-domain/` rules report nothing while the API is down, so their errors do not count as
  // new afterwards.
  const wasHidden = (rule: string): boolean =>
    judge(before).likely === 'down' && rule.startsWith('failure-domain/');
  return is.find((rule) =>
    is.length > was.length
      ? count(is, rule) > count(was, rule)
      : !was.includes(rule) && !wasHidden(rule),
  );
}
