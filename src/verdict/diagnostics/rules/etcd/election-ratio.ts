import { electionTimeoutTooShort } from '../../../conditions/etcd.ts';
import { electionTimeoutFix, longestRoundTrip, timingLimits } from '../../support/etcd-timing.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...electionTimeoutTooShort,
  severity: 'error',
  thresholds: { heartbeats: timingLimits.heartbeats },
  title: 'Election timeout below five heartbeats',
  says: {
    ratio:
      '“{cluster}” has an election timeout of {election} ms and a heartbeat interval of {heartbeat} ms. etcd will not start unless the timeout is at least {least} ms.',
  },
  why: 'A follower must be able to miss a few heartbeats without starting an election, so etcd rejects election timeouts below five heartbeats.',
  remedy: 'Set the election timeout to ten heartbeat intervals.',
  field: 'electionTimeout',
  references: [references.etcdTuning, 'Measured: etcd refuses to start'],
  fix: (cluster, { index }) =>
    cluster.heartbeatInterval > 0 && electionTimeoutFix(cluster, longestRoundTrip(index, cluster)),
});
