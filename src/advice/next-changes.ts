import { DesignDraft } from '../design/commands/draft.ts';
import { possibleOffers, replayDraft } from '../design/commands/offers/offer.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { minutesPerYear } from '../verdict/analysis/exact/analysis.ts';
import { availabilityOf } from '../verdict/analysis/exact/availability.ts';
import { type ToleranceKind, toleranceKinds } from '../verdict/analysis/verdict.ts';
import { type Repair, advise } from './advise.ts';
import { needsCorrectionFirst } from './corrections.ts';
import { costOfChange, describeCost } from './cost.ts';
import { describeMovedDisks } from './dependencies.ts';
import { repairId } from './describe-repair.ts';
import { familiesWithFixes } from './diagnostic-fixes.ts';
import { comparableDowntime, hasUnacceptableDrawback } from './never-traded.ts';
import { damagedClusterNotice } from './damaged-cluster-notice.ts';
import { judge } from '../verdict/judge/judge.ts';

/** A repair, or another edit that makes the API more available, with its effect and cost. */
export interface NextChange extends Omit<Repair, 'front' | 'addsHosts' | 'newLocations'> {
  /** A stable ID, unique among the suggested changes of one design. */
  readonly id: string;
  /** Number of additional hosts. Negative if the change removes hosts. */
  readonly hosts: number;
  readonly minutesSaved: number;
  /**
   * Unavailability after the change. Unlike `minutesSaved`, it uses the design's availability
   * figures unadjusted.
   */
  readonly unavailability: number;
  /** Failures that the API then survives, by kind. Null for a kind that the design does not have. */
  readonly tolerates: Readonly<Record<ToleranceKind, number | null>>;
}

const mostChanges = 8;
/**
 * Minutes of downtime per year that a change must save to be suggested. If it adds hosts,
 * `leastSavedByHosts` applies.
 */
const leastSaved = 1;
const leastSavedByHosts = 10;
/**
 * Work limit for one `OfferFamily`: the number of edits tried, times the elements in the design.
 */
const familyWork = 20_000;
const mostPerFamily = 60;
const fewestPerFamily = 2;

/**
 * Returns the repairs of `advise`. If there are none, returns the edits that save the most downtime
 * without removing a host or changing the API address. Yields its progress, 0 to 1.
 */
export function* recommendedChanges(
  index: TopologyIndex,
): Generator<number, readonly NextChange[]> {
  if (damagedClusterNotice(index) !== undefined) return [];
  const repairs = yield* advise(index);
  if (repairs.length > 0)
    return repairs.flatMap((repair, rank) =>
      withCostAndEffect(index, designAfter(index, repair), { ...repair, id: repairId(rank) }),
    );
  return needsCorrectionFirst(index) ? [] : yield* findDowntimeSavings(index);
}

function* findDowntimeSavings(index: TopologyIndex): Generator<number, readonly NextChange[]> {
  const affordable = Math.floor(familyWork / Math.max(1, index.elements.size));
  const most = Math.max(fewestPerFamily, Math.min(mostPerFamily, affordable));
  const found: (NextChange & { readonly choice: string })[] = [];
  for (const [at, family] of familiesWithFixes.entries()) {
    let tried = 0;
    for (const offer of possibleOffers(
      index,
      family(index),
      ({ onRequest, layer }) => !onRequest && !layer,
    )) {
      const { id, choice = id, label, commands, after } = offer;
      const changes = isWorthwhile(index, after)
        ? withCostAndEffect(index, after, { id, label, moves: [label], commands })
        : [];
      found.push(...changes.map((change) => ({ ...change, choice })));
      yield 0.75 + at / familiesWithFixes.length / 4;
      if ((tried += 1) === most) break;
    }
  }
  const roundedSaving = ({ minutesSaved }: NextChange): number =>
    Number(minutesSaved.toPrecision(6));
  const byEffect = (a: NextChange, b: NextChange): number =>
    roundedSaving(b) - roundedSaving(a) || a.hosts - b.hosts;
  return found
    .toSorted((a, b) => byEffect(a, b) || a.commands.length - b.commands.length)
    .filter((a, at, all) =>
      all.slice(0, at).every((b) => a.choice !== b.choice && byEffect(a, b) !== 0),
    )
    .slice(0, mostChanges);
}

function isWorthwhile(before: TopologyIndex, after: TopologyIndex): boolean {
  const { added, removed, changesApiAddress } = costOfChange(before, after);
  if (removed.length > 0 || changesApiAddress) return false;
  const least = added.length > 0 ? leastSavedByHosts : leastSaved;
  return minutesSavedBy(before, after) >= least && !hasUnacceptableDrawback(before, after);
}

function minutesSavedBy(before: TopologyIndex, after: TopologyIndex): number {
  const [was, is] = [comparableDowntime(before), comparableDowntime(after)];
  return was === undefined || is === undefined ? 0 : (was - is) * minutesPerYear;
}

/** The design after the commands of a repair or offer. */
export function designAfter(index: TopologyIndex, change: Pick<Repair, 'commands'>): TopologyIndex {
  const draft = new DesignDraft(index);
  replayDraft(change)(draft);
  return draft.index;
}

/**
 * Adds cost, verdict, downtime and tolerances to `change`. Returns one item, or none if the
 * analysis exceeds its budget.
 */
function withCostAndEffect(
  before: TopologyIndex,
  after: TopologyIndex,
  change: Pick<NextChange, 'id' | 'label' | 'moves' | 'commands'>,
): NextChange[] {
  const unavailability = availabilityOf(after)?.unavailability;
  if (unavailability === undefined) return [];
  const { tolerates } = computeTolerance(after);
  const numbers = toleranceKinds.map((kind) => [kind, tolerates[kind]?.tolerated ?? null]);
  return [
    {
      ...change,
      cost: [...describeCost(before, after, change.moves), ...describeMovedDisks(before, after)],
      verdict: judge(after),
      hosts: after.hosts.size - before.hosts.size,
      minutesSaved: minutesSavedBy(before, after),
      unavailability,
      tolerates: Object.fromEntries(numbers) as NextChange['tolerates'],
    },
  ];
}
