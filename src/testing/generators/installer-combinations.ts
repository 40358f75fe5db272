import { DesignDraft } from '../../design/commands/draft.ts';
import { frontKinds } from '../../design/commands/layers/front.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { InstallerId } from '../../design/model/control-plane/installer.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { makeEtcdExternal } from '../../design/commands/layers/etcd-placement.ts';
import { applyLoadBalancingChoice } from '../../advice/choose-front.ts';
import { chooseInstaller } from '../designs/distribution-designs.ts';

/** Each kind of endpoint with each place of etcd, with and without workers, by the page's edits. */
export function* combinationsFor(installer: InstallerId) {
  const template = templates.find(({ id }) => id === 'stacked-3-zones')!.build();
  const start = indexTopology(chooseInstaller(installer, template));
  for (const front of frontKinds)
    for (const etcd of ['stacked', 'external'] as const)
      for (const hasWorkers of [true, false]) {
        const draft = new DesignDraft(start);
        if (!hasWorkers) draft.run({ type: 'remove', ids: start.workers.map(({ host }) => host) });
        if (etcd === 'external') makeEtcdExternal(draft, start.topology.etcdClusters[0]!);
        if (front === 'cloud')
          draft.run({ type: 'update-settings', part: 'cluster', patch: { environment: 'aws' } });
        applyLoadBalancingChoice(draft, front);
        const name = `${front}, ${etcd} etcd, ${hasWorkers ? 'with' : 'no'} workers`;
        if (draft.refused) throw new Error(`The edits for “${name}” were refused`);
        yield { name, front, index: draft.index };
      }
}
