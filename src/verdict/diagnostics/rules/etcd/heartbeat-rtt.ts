import { usualEtcdTimers } from '../../../../design/model/control-plane/installer.ts';
import { electionTimeoutFor, heartbeatFor, longestRoundTrip } from '../../support/etcd-timing.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

const thresholds = {
  least: {
    value: 0.5,
    about: {
      en: 'minimum heartbeat interval, as a multiple of the longest round-trip time between voting members',
    },
  },
  most: {
    value: 1.5,
    about: {
      en: 'maximum heartbeat interval, as a multiple of the longest round-trip time between voting members',
    },
  },
  near: {
    value: 67,
    unit: 'ms',
    about: { en: 'longest round-trip time that suits the default heartbeat interval of 100 ms' },
  },
} as const;

export const rule = ruleOnEtcd({
  id: 'etcd/heartbeat-rtt',
  severity: 'warning',
  thresholds,
  title: 'Heartbeat does not match the latency',
  says: {
    short:
      '“{cluster}” has a heartbeat interval of {heartbeat} ms, but the round-trip time between its voting members is up to {rtt} ms. Each heartbeat is sent long before the previous one is acknowledged, which only adds network load.',
    long: '“{cluster}” has a heartbeat interval of {heartbeat} ms, so it is slow to detect a failed leader. The round-trip time between its voting members is at most {rtt} ms, so an interval of {fitting} ms is enough.',
  },
  why: 'The heartbeat interval should match the longest round-trip time between members. A shorter interval only adds network load, and a longer one delays the detection of a failed leader.',
  remedy:
    'Set the heartbeat interval to the longest round-trip time, with a minimum of 100 ms. Set the election timeout to ten times that interval.',
  field: 'heartbeatInterval',
  references: [references.etcdTuning],
  needs: { rtt: longestRoundTrip },
  wrong: ({ heartbeatInterval: heartbeat }, { rtt, index }) =>
    !suitsRoundTrip(heartbeat, rtt) &&
    (heartbeat < rtt
      ? { data: { heartbeat, rtt } }
      : // Do not report a long heartbeat that is the installer's default.
        heartbeat !== usualEtcdTimers(index.topology.cluster).heartbeatInterval && {
          says: 'long',
          data: { heartbeat, rtt, fitting: heartbeatFor(rtt) },
        }),
  fix: (_, { rtt }) => {
    const heartbeat = heartbeatFor(rtt);
    const election = electionTimeoutFor(heartbeat, rtt);
    return (
      election !== undefined && {
        safe: 'Set the heartbeat to {heartbeat} ms and the election timeout to {election} ms',
        data: { heartbeat, election },
        patch: { heartbeatInterval: heartbeat, electionTimeout: election },
      }
    );
  },
});

function suitsRoundTrip(heartbeat: number, roundTrip: number): boolean {
  const { least, most, near } = thresholds;
  return (
    heartbeat >= least.value * roundTrip &&
    heartbeat <= most.value * Math.max(roundTrip, near.value)
  );
}
