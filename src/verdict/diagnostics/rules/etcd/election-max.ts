import { electionTimeoutTooLong } from '../../../conditions/etcd.ts';
import {
  FEWEST_HEARTBEATS,
  MOST_ELECTION_TIMEOUT,
  timingLimits,
} from '../../support/etcd-timing.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...electionTimeoutTooLong,
  severity: 'error',
  thresholds: { most: timingLimits.electionTimeout },
  title: 'Election timeout above 50 seconds',
  says: {
    max: '“{cluster}” has an election timeout of {election} ms. etcd will not start with a timeout above {most} ms.',
  },
  why: 'When the leader fails, etcd can be without a leader for as long as the election timeout, and the API cannot accept writes in that time. etcd rejects timeouts above 50 seconds.',
  remedy:
    'Set the election timeout to ten times the round-trip time between the members, up to a maximum of 50000 ms.',
  field: 'electionTimeout',
  references: [references.etcdTuning, 'Measured: etcd refuses to start'],
  // No fix if the heartbeat needs a longer timeout. etcd would then refuse to start for another
  // reason.
  fix: ({ heartbeatInterval }) =>
    FEWEST_HEARTBEATS * heartbeatInterval <= MOST_ELECTION_TIMEOUT && {
      safe: 'Set the election timeout to {most} ms',
      data: { most: MOST_ELECTION_TIMEOUT },
      patch: { electionTimeout: MOST_ELECTION_TIMEOUT },
    },
});
