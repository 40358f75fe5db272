import { isOutsideBalancer } from '../design/model/outside-balancer.ts';
import { removeEndpoint } from './steps/remove-endpoint.ts';
import { removeEtcdMember } from './steps/remove-etcd-member.ts';
import { removeLoadBalancer } from './steps/remove-load-balancer.ts';
import { removeMaster } from './steps/remove-master.ts';
import { removeWorkers } from './steps/remove-workers.ts';
import type { PlanDraft } from './draft.ts';
import { surplus } from './hosts.ts';

/** Removes everything on some hosts that the target design does not have, one by one. */
export function removeAll(draft: PlanDraft, isMeant: (host: string) => boolean): void {
  // Load balancers first, because the old ones do not forward to the new masters.
  for (const balancer of surplus(draft, 'load-balancer')) {
    if (isMeant(balancer.host)) removeLoadBalancer(draft, balancer);
  }
  for (const master of surplus(draft, 'control-plane')) {
    if (isMeant(master.host) && draft.index.components.has(master.id)) removeMaster(draft, master);
  }
  for (const member of surplus(draft, 'etcd')) {
    if (isMeant(member.host)) removeEtcdMember(draft, member);
  }
  const workers = surplus(draft, 'worker').filter(({ host }) => isMeant(host));
  if (workers.length > 0) removeWorkers(draft, workers);
}

/** Removes API endpoints that the target design does not have. */
export function removeWaysIn(draft: PlanDraft): void {
  const wanted = new Set(draft.goal.endpoints.map(({ id }) => id));
  for (const endpoint of draft.now.endpoints) {
    if (wanted.has(endpoint.id)) continue;
    if (endpoint.kind === 'kube-vip' || isOutsideBalancer(endpoint)) {
      removeEndpoint(draft, endpoint);
    }
  }
}
