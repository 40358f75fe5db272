import { failoverRows } from '../../../report/failover-times.ts';
import { compareDesigns } from '../../../advice/compare.ts';
import {
  compareLosses,
  compareVerdicts,
  verdictEffectsOfChanges,
} from '../../../advice/consequences.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';

interface States {
  readonly before: Topology;
  readonly after: Topology;
}

export function verdictsOfChange({ before, after }: States) {
  return compareVerdicts(before, after);
}

export function effectsOfChanges({
  before,
  after,
  keys,
}: States & { readonly keys: readonly string[] }) {
  return verdictEffectsOfChanges(before, after, keys);
}

export function compareDesignsAndLosses({ before, after }: States) {
  const [a, b] = [indexTopology(before), indexTopology(after)];
  return {
    comparison: compareDesigns(a, b),
    losses: compareLosses(a, b),
    failover: failoverRows([a, b]),
  };
}
