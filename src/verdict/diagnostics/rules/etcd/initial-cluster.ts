import { peerOption } from '../../../conditions/etcd.ts';
import { listOption, wrongInitialCluster } from '../../../conditions/initial-cluster.ts';
import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

/**
 * Reports an `initial-cluster` flag that differs from the members. Skips URLs without TLS and
 * loopback URLs, which etcd/plain-http and etcd/advertise-loopback report.
 */
export const rule = ruleOnEtcd({
  id: 'etcd/initial-cluster',
  severity: 'error',
  title: 'initial-cluster does not match the design',
  says: {
    missing:
      'initial-cluster of “{cluster}” does not list {members}. A member that is missing from its own list does not start.',
    unknown:
      'initial-cluster of “{cluster}” lists {members}, which the design does not have. They still count for the quorum.',
    address:
      'initial-cluster of “{cluster}” lists {given} for {member}, but that member advertises {own}, so it does not start.',
    same: 'initial-advertise-peer-urls gives every member of “{cluster}” the same URL {given}. Each member needs its own.',
  },
  why: 'On its first start, a member looks up its own name and peer URL in initial-cluster. All members must have the same list.',
  remedy:
    'List exactly the members of the design in the flag. With the bundle’s files for etcd, remove the flag.',
  field: 'options',
  brief: { en: 'initial-cluster does not match the etcd members' },
  references: [
    references.etcdClustering,
    'Measured: "couldn\'t find local name in the initial cluster configuration" and "--initial-cluster has … but missing from --initial-advertise-peer-urls"',
  ],
  wrong: wrongInitialCluster,
  fix: (cluster, _, { messageId }) =>
    removeEtcdFlagsFix(cluster, [messageId === 'same' ? peerOption : listOption]),
});
