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
      '“{cluster}” has an election timeout of {election} ms, but the round-trip time between its voting members is up to {rtt} ms. A timeout below {least} ms (ten round trips) can trigger unnecessary elections.',
  },
  why: 'If the election timeout is shorter than ten round trips, normal network jitter looks like a leader failure. This triggers unnecessary elections, and writes stall during each one.',
  remedy:
    'Set the election timeout to ten heartbeat intervals or ten times the longest round-trip time, whichever is greater. Alternatively, move the voting members closer together.',
  field: 'electionTimeout',
  references: [references.etcdTuning],
  needs: { rtt: longestRoundTrip },
  wrong: ({ electionTimeout: election }, { rtt }) => {
    const least = ELECTION_FACTOR * rtt;
    return election < least && { data: { election, rtt, least: Math.ceil(least) } };
  },
  fix: (cluster, { rtt }) => electionTimeoutFix(cluster, rtt),
});
