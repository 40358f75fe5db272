import type { Cloud } from '../../model/environment.ts';
import { exampleDomain } from '../../model/examples.ts';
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
  const { cluster } = draft.index.topology;
  if (name === '' && balancers().some((each) => selfAccessProblem(cluster, each) === 'no-name'))
    draft.run({
      type: 'update-settings',
      part: 'cluster',
      patch: { endpoint: `k8s-api.${exampleDomain}` },
    });
}
