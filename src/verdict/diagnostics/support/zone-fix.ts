import { growLayer } from '../../../design/commands/layers/grow.ts';
import { evaluateScenario } from '../../analysis/evaluate.ts';
import { votersOf } from '../../../design/graph/topology-index.ts';
import { domainsOfKind, groupByDomain } from '../../../design/graph/domains.ts';
import type { DesignDraft } from '../../../design/commands/draft.ts';
import {
  ensureZones,
  moveHostOf,
  spreadHosts,
  spreadVoters,
  zoneIdOf,
} from '../../../design/commands/layers/spread.ts';
import { lossIn, type ApiLoss } from './survival.ts';
import { growIntoZone } from '../../../design/commands/layers/witness.ts';

/** At most one change for each cause. */
const MOST_REMEDIES = 3;

/**
 * Moves hosts, or adds them if none can be moved, until the API survives the loss of the zone. Each
 * cause is fixed in turn and the design is evaluated again, so that a fix is offered only if it
 * works.
 */
export function surviveLoss(draft: DesignDraft, zone: string): void {
  for (let n = 0; n <= MOST_REMEDIES && !draft.refused; n += 1) {
    const [state] = evaluateScenario(draft.index, { failed: [zone] });
    const loss = state === undefined ? 'no-endpoint' : lossIn(state);
    if (loss === undefined) return;
    remedy(draft, loss, zone);
  }
  draft.refuse();
}

function remedy(draft: DesignDraft, loss: ApiLoss, zone: string): void {
  switch (loss) {
    case 'no-quorum':
      spreadEtcd(draft);
      return;
    case 'no-control-plane':
      ensureZones(draft, 2);
      spreadHosts(
        draft,
        () => draft.index.controlPlanes,
        'zone',
        Math.ceil(draft.index.controlPlanes.length / 2),
      );
      return;
    case 'no-endpoint':
      spareLoadBalancer(draft, zone);
      return;
    default:
      draft.refuse();
  }
}

function spreadEtcd(draft: DesignDraft): void {
  for (const cluster of draft.index.topology.etcdClusters) {
    const { groups } = groupByDomain(draft.index, votersOf(draft.index, cluster), 'zone');
    if (groups.length !== 2) {
      spreadVoters(draft, cluster, 'zone');
      continue;
    }
    ensureZones(draft, 3);
    const used = new Set(groups.map(({ domain }) => domain.id));
    const third = domainsOfKind(draft.index, 'zone').find(({ id }) => !used.has(id));
    if (third === undefined) draft.refuse();
    else growIntoZone(draft, cluster, third.id);
  }
}

/**
 * Moves a load balancer out of the zone. If its host also has other components, a new load balancer
 * is added elsewhere instead.
 */
function spareLoadBalancer(draft: DesignDraft, zone: string): void {
  ensureZones(draft, 2);
  const { index } = draft;
  const inside = index.loadBalancers.filter((each) => zoneIdOf(draft, each) === zone);
  const movable = inside.findLast((each) =>
    (index.componentsOnHost.get(each.host) ?? []).every(({ kind }) => kind === 'load-balancer'),
  );
  const elsewhere = domainsOfKind(index, 'zone').find(({ id }) => id !== zone);
  if (inside.length > 1 && movable !== undefined && elsewhere !== undefined) {
    moveHostOf(draft, movable, elsewhere.id);
  } else if (index.loadBalancers.length > 0) {
    growLayer(draft, 'load-balancer');
  } else {
    draft.refuse();
  }
}
