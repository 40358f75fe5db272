import { installerOf } from '../../../model/control-plane/installer.ts';
import { DesignDraft } from '../../draft.ts';
import { hostsOf } from '../../../graph/domains.ts';
import { addComponentToHost } from '../../layers/grow.ts';
import type { TopologyIndex } from '../../../graph/topology-index.ts';
import { message, type Localized } from '../../../model/message.ts';
import { mostTouched, replayDraft, type Offer } from '../offer.ts';

const text: Localized = {
  en: 'Run the load balancers on the masters instead of on separate hosts. Clients will use port {port}',
};

/**
 * To save hosts, replaces dedicated load balancers with one on each master. Only if a single VIP is
 * the API endpoint, because then clients do not notice the change.
 */
export function* balancerOnMasterOffers(index: TopologyIndex): Iterable<Offer> {
  const [vip, ...others] = index.topology.endpoints;
  if (vip?.kind !== 'vip' || others.length > 0 || index.controlPlanes.length < 2) return;
  if (index.controlPlanes.length + index.loadBalancers.length > mostTouched) return;
  if (installerOf(index.topology.cluster).isSealed) return;
  const hosts = hostsOf(index, index.loadBalancers);
  const dedicated = hosts.every(({ id }) =>
    (index.componentsOnHost.get(id) ?? []).every(({ kind }) => kind === 'load-balancer'),
  );
  if (hosts.length === 0 || !dedicated) return;
  const draft = new DesignDraft(index);
  draft.run({ type: 'remove', ids: hosts.map(({ id }) => id) });
  for (const { id } of hostsOf(index, index.controlPlanes))
    addComponentToHost(draft, id, 'load-balancer');
  const port = draft.index.loadBalancers[0]?.port ?? 0;
  yield { id: 'on-masters', label: message(text, { port }), edit: replayDraft(draft) };
}
