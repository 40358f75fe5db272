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
      'The initial-cluster flag for “{cluster}” does not list {members}. A member that is missing from the list will not start.',
    unknown:
      'The initial-cluster flag for “{cluster}” lists members that are not in the design ({members}). They still count towards the quorum size.',
    address:
      'The initial-cluster flag for “{cluster}” lists {given} for {member}, but that member advertises {own}, so it will not start.',
    same: 'The initial-advertise-peer-urls flag gives every member of “{cluster}” the same URL, {given}. Each member needs its own URL to be reachable by its peers.',
  },
  why: 'On its first start, a member looks up its own name and peer URL in initial-cluster. All members must have the same list.',
  remedy:
    'List exactly the design’s etcd members in initial-cluster. If you use the etcd files from the bundle, remove the flag instead.',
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
