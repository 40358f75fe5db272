import { electionTimeoutTooLong } from '../../../conditions/etcd.ts';
import {
  FEWEST_HEARTBEATS,
  MOST_ELECTION_TIMEOUT,
  timingLimits,
} from '../../support/etcd-timing.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/election-max',
  severity: 'error',
  thresholds: { most: timingLimits.electionTimeout },
  title: 'Election timeout above 50 seconds',
  says: {
    max: '“{cluster}” has an election timeout of {election} ms. Above {most} ms, etcd does not start.',
  },
  why: 'After its leader fails, the cluster can be without a leader, and the API without writes, for this long. etcd rejects longer timeouts.',
  remedy: 'Set the election timeout to ten round trips between the members, but at most 50000 ms.',
  field: 'electionTimeout',
  references: [references.etcdTuning, 'Measured: etcd refuses to start'],
  wrong: electionTimeoutTooLong,
  // No fix if the heartbeat needs a longer timeout. etcd would then refuse to start for another
  // reason.
  fix: ({ heartbeatInterval }) =>
    FEWEST_HEARTBEATS * heartbeatInterval <= MOST_ELECTION_TIMEOUT && {
      safe: 'Set the election timeout to {most} ms',
      data: { most: MOST_ELECTION_TIMEOUT },
      patch: { electionTimeout: MOST_ELECTION_TIMEOUT },
    },
});
