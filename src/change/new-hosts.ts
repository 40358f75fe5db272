import type { Host } from '../design/model/topology.ts';
import { planNewComponents } from './arrivals.ts';
import { planComponentRemovals } from './departures.ts';
import type { PlanDraft } from './draft.ts';
import { planRoleChanges } from './plan-role-changes.ts';
import { withoutElements } from './evolve.ts';
import { rollingHostBatches } from './hosts.ts';
import { Clients } from './move-clients-to-endpoint.ts';
import { nodeName } from './same-things.ts';

/**
 * Adds new hosts before old ones are removed. A cluster cannot have two nodes with the same name,
 * so a new host with the name of an old one must wait until that is gone. These hosts are replaced
 * last, one after the other, and workers together.
 */
export function addNewHosts(draft: PlanDraft, clients: Clients): void {
  const staying = new Set(draft.goal.hosts.map(({ id }) => id));
  const leaving = new Map(
    draft.now.hosts.flatMap((host) => (staying.has(host.id) ? [] : [[nodeName(host), host.id]])),
  );
  const pairs = draft.goal.hosts.flatMap((host: Host): Pair[] => {
    const old = leaving.get(nodeName(host));
    return old === undefined || draft.index.hosts.has(host.id) ? [] : [{ old, id: host.id }];
  });
  const later = new Set(pairs.map(({ id }) => id));
  planNewComponents(draft, (host) => !later.has(host));
  for (const group of rollingHostBatches(draft, pairs)) {
    const [olds, news] = [new Set(group.map(({ old }) => old)), new Set(group.map(({ id }) => id))];
    const going = draft.now.components.flatMap(({ id, host }) => (olds.has(host) ? [id] : []));
    if (!draft.wouldServeApi(withoutElements(draft.now, draft.goal, going)))
      clients.handOverVipsEarly();
    planComponentRemovals(draft, (host) => olds.has(host));
    planNewComponents(draft, (host) => news.has(host));
  }
  // Changes hosts into external etcd members and load balancers now, because these must exist
  // before the masters and clients switch to them.
  planRoleChanges(draft, ({ id, kind }) =>
    kind === 'etcd' ? !draft.pods.has(id) : kind === 'load-balancer',
  );
  planNewComponents(draft, () => true);
}

interface Pair {
  /** Id of the host that is removed. */
  readonly old: string;
  /** Id of the new host with the same name. */
  readonly id: string;
}
