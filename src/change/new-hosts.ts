import type { Host } from '../design/model/topology.ts';
import { planArrivals } from './arrivals.ts';
import { planDepartures } from './departures.ts';
import type { PlanDraft } from './draft.ts';
import { changeRoles } from './change-roles.ts';
import { withoutElements } from './evolve.ts';
import { oneByOne } from './hosts.ts';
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
  planArrivals(draft, (host) => !later.has(host));
  for (const group of oneByOne(draft, pairs)) {
    const [olds, news] = [new Set(group.map(({ old }) => old)), new Set(group.map(({ id }) => id))];
    const going = draft.now.components.flatMap(({ id, host }) => (olds.has(host) ? [id] : []));
    if (!draft.wouldServe(withoutElements(draft.now, draft.goal, going))) clients.handOverEarly();
    planDepartures(draft, (host) => olds.has(host));
    planArrivals(draft, (host) => news.has(host));
  }
  // Changes hosts into external etcd members and load balancers now, because these must exist
  // before the masters and clients switch to them.
  changeRoles(draft, ({ id, kind }) =>
    kind === 'etcd' ? !draft.pods.has(id) : kind === 'load-balancer',
  );
  planArrivals(draft, () => true);
}

interface Pair {
  /** Id of the host that is removed. */
  readonly old: string;
  /** Id of the new host with the same name. */
  readonly id: string;
}
