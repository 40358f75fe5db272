import { stateOption, wrongInitialClusterState } from '../../../conditions/etcd.ts';
import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/state-flag',
  severity: 'error',
  title: 'Wrong initial-cluster-state',
  says: {
    existing:
      'The members of “{cluster}” are set to join an existing cluster, but no cluster exists yet, so none of them starts.',
    joiner: '{members} will join “{cluster}” later, but are set to create a new cluster.',
  },
  why: 'The first members start with “new”, and members that join a running cluster with “existing”. One value for all of them is wrong for some.',
  remedy:
    'Remove the flag. The bundle or the installer sets it for each member. If the cluster already exists, enter its running version.',
  field: 'options',
  references: [
    references.etcdReconfiguration,
    'Measured: "could not retrieve cluster information from the given URLs" when a first member is told existing',
  ],
  wrong: wrongInitialClusterState,
  fix: (cluster) => removeEtcdFlagsFix(cluster, [stateOption]),
});
