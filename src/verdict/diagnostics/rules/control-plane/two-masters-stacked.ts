import { growLayer } from '../../../../design/commands/layers/grow.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'control-plane/two-masters-stacked',
  severity: 'error',
  since: 'production',
  reportsMissingPart: true,
  title: 'Two stacked masters',
  says: {
    two: 'Two masters with stacked etcd cannot tolerate any failure, because etcd needs both members for quorum.',
  },
  why: 'If either host fails, the remaining etcd member loses quorum and its API server stops serving. That is worse than having a single master.',
  remedy:
    'Add a third master or a small etcd host. If you have only two hosts, run one master, take etcd snapshots, and plan to restore manually after a failure.',
  explains: { losses: ['no-quorum'] },
  weakPoint: 'hosts',
  restatesLoss: true,
  references: [references.etcdFaqTolerance, references.kubeadmTopology],
  wrong: ({ topology, controlPlanes: [first, second, third] }) => {
    const isStacked = topology.etcdClusters.some(
      ({ placement, members }) =>
        placement === 'stacked' && members.filter(({ learner }) => !learner).length === 2,
    );
    if (first === undefined || second === undefined || third !== undefined) return false;
    return isStacked && { on: [first, second] };
  },
  fix: {
    suggestion: 'Add a third master with its etcd member',
    edit: (draft) => growLayer(draft, 'control-plane'),
  },
});
