import { stateOption, wrongInitialClusterState } from '../../../conditions/etcd.ts';
import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...wrongInitialClusterState,
  severity: 'error',
  title: 'Wrong initial-cluster-state',
  says: {
    existing:
      'The members of “{cluster}” are set to join an existing cluster, but no cluster exists yet, so none of them will start.',
    joiner:
      '{members} must join “{cluster}” after it is created, but initial-cluster-state is set to create a new cluster, so joining will fail.',
  },
  why: 'Members that create the cluster need “new”, and members that join it later need “existing”. If all members get the same value, it is wrong for some of them.',
  remedy:
    'Remove the flag. The bundle or the installer sets it for each member. If the cluster already exists, enter its running version.',
  field: 'options',
  references: [
    references.etcdReconfiguration,
    'Measured: "could not retrieve cluster information from the given URLs" when a first member is told existing',
  ],
  fix: (cluster) => removeEtcdFlagsFix(cluster, [stateOption]),
});
