import {
  ELECTION_FACTOR,
  electionTimeoutFix,
  longestRoundTrip,
  timingLimits,
} from '../../support/etcd-timing.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/election-rtt',
  severity: 'error',
  thresholds: { roundTrips: timingLimits.roundTrips },
  yieldsTo: ['etcd/election-ratio'],
  title: 'Election timeout too short for the latency',
  says: {
    short:
      '“{cluster}” has an election timeout of {election} ms, but its voters are up to {rtt} ms apart. It needs {least} ms, which is ten round trips.',
  },
  why: 'If the election timeout is shorter than ten round trips, normal network jitter looks like a failed leader. Needless elections start, and writes stop during each one.',
  remedy:
    'Set the election timeout to ten heartbeats and at least ten times the longest round trip, or move the voters closer together.',
  field: 'electionTimeout',
  references: [references.etcdTuning],
  needs: { rtt: longestRoundTrip },
  wrong: ({ electionTimeout: election }, { rtt }) => {
    const least = ELECTION_FACTOR * rtt;
    return election < least && { data: { election, rtt, least: Math.ceil(least) } };
  },
  fix: (cluster, { rtt }) => electionTimeoutFix(cluster, rtt),
});
