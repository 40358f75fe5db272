import { ruleOnEtcdHost } from '../../support/rule-on.ts';

const thresholds = {
  fsync: {
    value: 10,
    unit: 'ms',
    about: { en: '99th percentile fdatasync latency on a voting member’s disk' },
  },
} as const;

export const rule = ruleOnEtcdHost({
  id: 'etcd/slow-disk',
  severity: 'warning',
  thresholds,
  title: 'Disk too slow for etcd',
  says: {
    slow: 'fdatasync on “{host}” takes up to {time} ms (99th percentile). etcd needs less than {most} ms.',
    hdd: 'etcd on “{host}” writes to a spinning disk (HDD), which is too slow for its write-ahead log.',
  },
  why: 'etcd confirms a write only when a majority of the members have it on disk. A leader with a slow disk misses heartbeats and loses leadership, and all requests wait until a new leader is elected.',
  remedy:
    'Put the etcd data on an SSD, and benchmark the disk with fio, using fdatasync after each write.',
  field: 'disk',
  // A write that takes longer than a heartbeat can cost the leader its role without any failure.
  holdsIf: ({ data, targets: [, member] }, { clusterOfMember }) => {
    const cluster = clusterOfMember.get(member?.id ?? '');
    return cluster && Number(data['time']) > cluster.heartbeatInterval
      ? { en: 'etcd keeps its leader despite the slow disk on “{host}”' }
      : undefined;
  },
  references: [
    'etcd FAQ, "What does the etcd warning “apply entries took too long” mean?" (wal_fsync p99 below 10 ms): https://etcd.io/docs/v3.6/faq/',
    'etcd, Hardware recommendations, "Disks": https://etcd.io/docs/v3.6/op-guide/hardware/',
  ],
  // A measured `fsyncP99` takes priority. Only without one is an HDD reported.
  wrong: ({ host, member }) => {
    const { disk, fsyncP99: time } = host;
    const most = thresholds.fsync.value;
    if (time === undefined) return disk === 'hdd' && { says: 'hdd', on: [host, member] };
    return time > most && { data: { time, most }, on: [host, member] };
  },
  // Only `hdd` has a fix, because the kind of disk is a plan. A measured `fsyncP99` changes only
  // with a new measurement.
  fix: ({ host: { name } }, _, { messageId }) =>
    messageId === 'hdd' && {
      suggestion: 'Plan an SSD for “{host}”',
      data: { host: name },
      patch: { disk: 'ssd' },
    },
});
