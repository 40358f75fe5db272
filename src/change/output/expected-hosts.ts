/** Tells `change.sh` what to expect of the hosts. `runner/plan-steps.sh` explains the names. */
import { hostDeclarations, portFacts } from '../../bundle/runner/host-declarations.ts';
import { loginsIn } from '../../bundle/shell/remote.ts';
import { isOlder } from '../../design/model/releases/release.ts';
import { masterVersionTags } from '../../design/site/kubernetes-release.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import type { ChangePlan, ChangeStep, PlanItem } from '../change-plan.ts';

/** The hosts that a script logs in to when it runs `items`. */
export function loginsOf(items: readonly PlanItem[]): string[] {
  return items.flatMap((item) =>
    item.isTyped ? [] : loginsIn('commands' in item ? item.commands : (item.byHand?.isDone ?? [])),
  );
}

/**
 * Declares the hosts that are new to the cluster, and those that may respond late.
 * @param finalHosts the hosts of the target design that have a role
 */
export function newHostDeclarations(
  { steps, goal }: ChangePlan,
  finalHosts: readonly SiteHost[],
): string[] {
  const existing = new Set(steps[0]?.topology.components.map(({ host }) => host));
  const late = new Set(
    steps.flatMap(({ run }) => run).flatMap((item) => ('verifies' in item ? item.verifies : [])),
  );
  return hostDeclarations('learn', finalHosts, (at) => [
    ...(existing.has(at.host.id) ? [] : ['new', ...portFacts(at, goal.cluster, false)]),
    ...(late.has(at.name) ? ['late'] : []),
  ]);
}

/** For each step, the version tags that the masters can have. The design's own tag comes first. */
export function versionsByStep({ steps, goal }: ChangePlan): string[][] {
  const [first, second] = steps;
  if (first === undefined) return [];
  const staying = masterVersionTags(goal);
  // A master may be ahead of the cluster only if the plan begins by finishing that upgrade.
  let running = masterVersionTags(first.topology, upgradeOfMasters(second) !== undefined);
  return steps.map((step) => {
    const release = upgradeOfMasters(step);
    const before = running;
    if (release === undefined) return before;
    const tag = `v${release}`;
    running = [tag, ...before.filter((each) => !isOlder(each, tag) || staying.includes(each))];
    return [...before, tag];
  });
}

/** Upgrades of kubelets have the same kind, but can be rolled back. */
const upgradeOfMasters = (step?: ChangeStep): string | undefined =>
  step?.noReturn ? step.release : undefined;
