import { message } from '../../design/model/message.ts';
import { hasAddress, failsOverByItself } from '../../design/model/schema/endpoint-traits.ts';
import { withTargetLinks } from '../designs/intermediate-design.ts';
import { designForConfigFiles } from '../designs/design-for-config-files.ts';
import { installFiles } from '../steps/files/install-files.ts';
import { removeEndpoint } from '../steps/endpoint/remove-endpoint.ts';
import { removeEtcdMember } from '../steps/etcd/remove-etcd-member.ts';
import { removeLoadBalancer } from '../steps/load-balancers/remove-load-balancer.ts';
import { removeMaster } from '../steps/nodes/remove-master.ts';
import { planVipRelease } from '../steps/endpoint/remove-vip.ts';
import { removeWorkers } from '../steps/nodes/remove-workers.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { surplusComponents } from '../cluster-state/living-hosts.ts';

/**
 * Plans the removal of all components that the target design lacks, on the hosts that `isMeant`
 * selects.
 */
export function planComponentRemovals(draft: PlanDraft, isMeant: (host: string) => boolean): void {
  // Load balancers first, because the old ones do not forward to the new masters.
  for (const balancer of surplusComponents(draft, 'load-balancer')) {
    if (isMeant(balancer.host)) removeLoadBalancer(draft, balancer);
  }
  for (const master of surplusComponents(draft, 'control-plane')) {
    if (isMeant(master.host) && draft.index.components.has(master.id)) removeMaster(draft, master);
  }
  for (const member of surplusComponents(draft, 'etcd')) {
    if (isMeant(member.host)) removeEtcdMember(draft, member);
  }
  const workers = surplusComponents(draft, 'worker').filter(({ host }) => isMeant(host));
  if (workers.length > 0) removeWorkers(draft, workers);
}

/** Removes API endpoints that the target design does not have. */
export function removeOldEndpoints(draft: PlanDraft): void {
  const wanted = new Set(draft.goal.endpoints.map(({ id }) => id));
  for (const endpoint of draft.now.endpoints) {
    if (endpoint.kind === 'vip') planVipRelease(draft, endpoint);
    if (wanted.has(endpoint.id)) continue;
    if (hasAddress(endpoint) && failsOverByItself(endpoint)) {
      removeEndpoint(draft, endpoint);
    }
  }
}

/**
 * Before masters are removed, plans a step that adds the target design's missing backends to the
 * load balancers.
 */
export function addMissingBackends(draft: PlanDraft): void {
  const { now, goal } = draft;
  const known = new Set(now.links.map(({ id }) => id));
  const after = withTargetLinks(now, goal, ({ id, kind }) => kind === 'forwards' && !known.has(id));
  if (
    after.links.length === now.links.length ||
    surplusComponents(draft, 'control-plane').length === 0
  )
    return;
  installFiles(
    draft,
    message({ en: 'Point the load balancers to all remaining masters' }),
    designForConfigFiles(draft, after),
    after,
    { isMeant: ({ loadBalancer }) => loadBalancer !== undefined },
  );
}
