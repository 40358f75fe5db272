import type { FailureModel } from './structure/failure-model.ts';
import { StructureFunction } from './structure/structure-function.ts';
import type { Structure } from './structure/structure.ts';
import type { LosingLink } from './verdict.ts';

/**
 * Returns the links on which requests fail during a partial outage, after `fn.run()`. A link counts
 * if its target does not answer and removing it lowers the failing share. This avoids repeating the
 * health check logic of `StructureFunction`.
 */
export function linksWithFailingRequests(plan: FailureModel, fn: StructureFunction): LosingLink[] {
  if (!fn.serves || fn.share === 0) return [];
  const { endpointTargets } = fn.structure;
  return endpointTargets.flatMap((endpoint, at) => {
    const share = fn.endpointTargetShare[at]!;
    if (share === 0 || !fn.countsForAvailability(endpoint)) return [];
    const [from, holder] = [plan.endpointTargetIds[at]!, fn.holder[at]!];
    return endpoint.targets.flatMap((target, position): LosingLink[] => {
      const { balancer, master } = target;
      if (holder >= 0 && holder !== position) return [];
      // A node proxy has no separate load balancer ID, so it falls back to the endpoint's.
      const to = plan.masterIds[master] ?? plan.balancerIds[balancer] ?? from;
      if (fn.targetServes(target)) {
        return failedBackendsInUse(fn, balancer).map((each) => ({
          from: to,
          to: plan.masterIds[each]!,
        }));
      }
      const targets = endpoint.targets.toSpliced(position, 1);
      const without = evaluateWithChange(fn, {
        endpointTargets: endpointTargets.with(at, { ...endpoint, targets }),
      });
      return without.endpointTargetShare[at]! < share ? [{ from, to }] : [];
    });
  });
}

/** Returns the indexes of the failed masters to which load balancer `at` still sends requests. */
function failedBackendsInUse(fn: StructureFunction, at: number): number[] {
  const { balancers } = fn.structure;
  const [balancer, share = 0] = [balancers[at], fn.balancerShare[at]];
  if (balancer === undefined || share === 0) return [];
  const { masters, links, actives } = balancer;
  return [...masters].filter((master, position) => {
    if (fn.usable[master] === 1 && fn.isUp(links[position]!)) return false;
    const others = {
      ...balancer,
      masters: masters.filter((_, each) => each !== position),
      links: links.filter((_, each) => each !== position),
      actives: position < actives ? actives - 1 : actives,
    };
    return (
      evaluateWithChange(fn, { balancers: balancers.with(at, others) }).balancerShare[at]! < share
    );
  });
}

/** Evaluates the current failures of `fn` on a copy of its structure with `change` applied. */
function evaluateWithChange(fn: StructureFunction, change: Partial<Structure>): StructureFunction {
  const other = new StructureFunction({ ...fn.structure, ...change });
  other.dead.set(fn.dead);
  other.run();
  return other;
}
