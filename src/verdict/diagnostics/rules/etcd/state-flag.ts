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
      '{members} must join “{cluster}” after the cluster is created. This will fail, because initial-cluster-state is set to create a new cluster.',
  },
  why: 'initial-cluster-state must be “new” on members that create the cluster, and “existing” on members that join later. One value cannot suit both.',
  remedy:
    'Remove the initial-cluster-state flag, because the bundle or the installer sets it for each member. If the cluster already exists, enter the etcd version that it runs.',
  field: 'options',
  references: [
    references.etcdReconfiguration,
    'Measured: "could not retrieve cluster information from the given URLs" when a first member is told existing',
  ],
  fix: (cluster) => removeEtcdFlagsFix(cluster, [stateOption]),
});
