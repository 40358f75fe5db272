import { message, type Message } from '../../design/model/message.ts';
import { etcdDialect } from '../../design/model/releases/etcd-flags.ts';
import {
  etcdTimersAreUsable,
  etcdTimersOf,
  type EtcdTimers,
} from '../../design/model/default-timers.ts';
import type { EtcdCluster } from '../../design/model/topology.ts';
import { hasUsableQuota } from '../../design/site/usable.ts';

export interface EtcdSettings extends EtcdTimers {
  /** The size limit of the database. 0 leaves the flag unset, so etcd uses its default. */
  readonly quotaBackendBytes: number;
}

const usualQuota = 8_589_934_592;

/** The settings of a cluster, with defaults for values that etcd rejects. */
export function etcdSettings(cluster: EtcdCluster): EtcdSettings {
  return {
    ...etcdTimersOf(cluster),
    quotaBackendBytes: hasUsableQuota(cluster) ? cluster.quotaBackendBytes : usualQuota,
  };
}

export function etcdSettingNotes(cluster: EtcdCluster): Message[] {
  const notes: Message[] = [];
  if (!etcdTimersAreUsable(cluster)) {
    notes.push(
      message(
        {
          en: 'etcd cluster “{cluster}”: etcd rejects a heartbeat of {heartbeat} ms with an election timeout of {election} ms. The files use 100 ms and 1000 ms instead.',
        },
        {
          cluster: cluster.name,
          heartbeat: cluster.heartbeatInterval,
          election: cluster.electionTimeout,
        },
      ),
    );
  }
  return notes;
}

/**
 * The program that checks and restores snapshots. etcd 3.4 has no etcdutl, and etcdctl 3.6 no
 * longer restores.
 */
export function snapshotProgram(version = ''): 'etcdctl' | 'etcdutl' {
  return etcdDialect(version) === '3.4' ? 'etcdctl' : 'etcdutl';
}

/** The programs that a host of an external member needs. */
export function etcdPrograms(version?: string): readonly string[] {
  return [...new Set(['etcd', 'etcdctl', snapshotProgram(version)])];
}
