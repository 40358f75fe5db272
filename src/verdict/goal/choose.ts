import type { OwnDowntime } from '../analysis/exact/analysis.ts';
import { availabilityOf } from '../analysis/exact/availability.ts';
import { fixAllSafe } from '../diagnostics/fix.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { buildGoalDesign } from './build.ts';
import type { Survival } from '../../design/model/demand.ts';
import { hasRealHosts, type Goal } from './goal.ts';
import { hostTotal, sum, type GoalLayout } from './layout.ts';
import { survivalOf } from './survival.ts';
import { survivors } from './survivors.ts';

/** A design that reaches the goal. */
export interface GoalChoice {
  readonly layout: GoalLayout;
  readonly design: Topology;
  readonly hosts: number;
  readonly survives: Survival;
  /** Null if the analysis exceeded its budget. */
  readonly downtime: OwnDowntime | null;
  /** What it offers that no smaller choice does. Empty for the recommended one. */
  readonly offers: readonly GoalOffer[];
}

export const offers = ['hosts', 'zones', 'hostToo', 'shared', 'separate', 'etcd'] as const;
export type GoalOffer = (typeof offers)[number];

const mostChoices = 5;

/**
 * The designs worth choosing between. The first one is recommended: the fewest hosts, and of those
 * the fewest parts. Another design is a choice only if it offers something that no smaller one does.
 * Less downtime alone is no reason: its figures are assumptions, and a design that halves it always
 * survives more, too.
 */
export function choose(goal: Goal): readonly GoalChoice[] {
  const chosen: GoalChoice[] = [];
  for (const { size, layout } of survivors(goal)) {
    const survives = survivalOf(layout);
    const found = newOffers(chosen, layout, survives);
    if (chosen.length > 0 && found.length === 0) continue;
    const drawn = buildGoalDesign(goal, layout);
    // A fix could rename hosts, which is wrong for those that exist.
    const design = hasRealHosts(goal) ? drawn : fixAllSafe(drawn).topology;
    const downtime = ownDowntimeOf(design);
    if (isTooLong(goal, downtime)) continue;
    chosen.push({ layout, design, hosts: hostTotal(size), survives, downtime, offers: found });
    if (chosen.length === mostChoices) break;
  }
  return chosen;
}

export function ownDowntimeOf(design: Topology): OwnDowntime | null {
  return availabilityOf(indexTopology(design))?.own ?? null;
}

/** Whether a design is down longer than allowed. Figures that nobody measured refuse none. */
export function isTooLong({ mostMinutes }: Goal, downtime: OwnDowntime | null): boolean {
  return downtime !== null && downtime.isMeasured && downtime.minutesPerYear > mostMinutes;
}

function newOffers(
  chosen: readonly GoalChoice[],
  layout: GoalLayout,
  survives: Survival,
): readonly GoalOffer[] {
  if (chosen.length === 0) return [];
  const isMore = (of: 'hosts' | 'zones'): boolean =>
    chosen.every((choice) => survives[of] > choice.survives[of]);
  const isFirst = (test: (layout: GoalLayout) => boolean): boolean =>
    test(layout) && !chosen.some((choice) => test(choice.layout));
  const isNew: Readonly<Record<GoalOffer, boolean>> = {
    hosts: isMore('hosts'),
    zones: isMore('zones'),
    hostToo: survives.hostToo && !chosen.some((choice) => choice.survives.hostToo),
    // kube-vip sends all requests to one master.
    shared: isFirst(({ front }) => front !== 'kube-vip' && front !== 'direct'),
    separate: isFirst(({ front }) => front === 'own-hosts'),
    etcd: isFirst(({ etcd }) => sum(etcd) > 0),
  };
  return offers.filter((offer) => isNew[offer]);
}
