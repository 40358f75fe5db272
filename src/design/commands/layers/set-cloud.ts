import { type Cloud, hasAddressPerZone } from '../../model/environment.ts';
import { exampleDomain } from '../../model/examples.ts';
import { ipFamily } from '../../model/ip.ts';
import { selfAccessFor } from '../../model/outside-balancer.ts';
import { selfAccessProblem } from '../../model/self-access.ts';
import type { DesignDraft } from '../draft.ts';

/**
 * Sets the environment and each `provider`, which a stored design can have different. Gives the API
 * an example name if the masters of this cloud need a name to reach themselves.
 */
export function setCloud(draft: DesignDraft, cloud: Cloud): void {
  const { environment, endpoint: name } = draft.index.topology.cluster;
  const balancers = () => draft.index.topology.endpoints.filter((each) => each.kind === 'cloud-lb');
  if (environment !== cloud)
    draft.run({ type: 'update-settings', part: 'cluster', patch: { environment: cloud } });
  for (const { id, provider } of balancers())
    if (provider !== cloud)
      draft.patch('endpoints', id, { provider: cloud, ...selfAccessFor(cloud) });
  for (const { id } of balancers()) dropZonalAddress(draft, id);
  const { cluster } = draft.index.topology;
  if (name === '' && balancers().some((each) => selfAccessProblem(cluster, each) === 'no-name'))
    draft.run({
      type: 'update-settings',
      part: 'cluster',
      patch: { endpoint: `k8s-api.${exampleDomain}` },
    });
}

/** Removes the IP address that a cloud's load balancer took from a VIP, if clients need a name there. */
export function dropZonalAddress(draft: DesignDraft, id: string): void {
  const balancer = draft.index.endpoints.get(id);
  if (balancer?.kind !== 'cloud-lb' || !hasAddressPerZone(balancer.provider)) return;
  if (ipFamily(balancer.address) === undefined) return;
  if (draft.index.topology.cluster.endpoint === balancer.address)
    draft.run({ type: 'update-settings', part: 'cluster', patch: { endpoint: '' } });
  draft.patch('endpoints', id, { address: '' });
}
