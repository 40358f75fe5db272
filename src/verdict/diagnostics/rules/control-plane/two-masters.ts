import { growLayer } from '../../../../design/commands/layers/grow.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/**
 * Reports exactly two masters with external etcd. Skips stacked ones, which
 * control-plane/two-masters-stacked reports.
 */
export const rule = ruleOnDesign({
  id: 'control-plane/two-masters',
  severity: 'info',
  reportsMissingPart: true,
  title: 'Only two masters',
  says: {
    two: 'Two masters tolerate one failure, but leave no redundancy while one is down or being upgraded.',
  },
  why: 'With external etcd, the masters do not need quorum, so two are enough. However, an upgrade takes each of them offline in turn.',
  remedy: 'Add a third master if you need redundancy during upgrades.',
  folds: 'expected',
  references: [references.kubeadmTopology, references.model],
  wrong: ({ topology, controlPlanes: [first, second, third] }) => {
    const { etcdClusters } = topology;
    const isExternal =
      etcdClusters.length > 0 && etcdClusters.every(({ placement }) => placement === 'external');
    if (first === undefined || second === undefined || third !== undefined) return false;
    return isExternal && { on: [first, second] };
  },
  fix: {
    suggestion: 'Add a third master',
    edit: (draft) => growLayer(draft, 'control-plane'),
  },
});
