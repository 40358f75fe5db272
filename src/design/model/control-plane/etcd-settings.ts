import type { EtcdCluster, ProgramOption } from '../topology.ts';

/** Database size in bytes at which etcd without a quota stops writes (etcd, "Maintenance"). */
export const defaultEtcdQuota = 2 * 2 ** 30;

/** Above this number of nodes, etcd may need dedicated hosts (rule sizing/stacked-large). */
export const manyNodes = 250;

/** Lifetime of the certificates of an external cluster, in days. */
export function etcdCertificateDays({ certificateDays }: EtcdCluster): number {
  return certificateDays ?? 365;
}

/** etcd flags that also have a property in the design. Predictions use the property. */
export const etcdOptionsWithProperty: Readonly<Record<string, keyof EtcdCluster>> = {
  'heartbeat-interval': 'heartbeatInterval',
  'election-timeout': 'electionTimeout',
  'quota-backend-bytes': 'quotaBackendBytes',
};

/** etcd flags that the user sets. If a flag is repeated, the last one wins, as in etcd. */
export function etcdOptions({ options }: EtcdCluster): readonly ProgramOption[] {
  return [...new Map(options.map((option) => [option.name, option])).values()];
}

/**
 * The flags that put etcd data outside `/var/lib/etcd`, the path that the exported files assume.
 */
export function etcdFolderFlags({ options }: Pick<EtcdCluster, 'options'>): ProgramOption[] {
  return options.filter(
    ({ name, value }) =>
      name === 'wal-dir' || (name === 'data-dir' && !/^\/var\/lib\/etcd\/?$/.test(value.trim())),
  );
}
