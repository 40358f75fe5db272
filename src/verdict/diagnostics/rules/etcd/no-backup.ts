import { hasEmbeddedEtcd } from '../../../../design/graph/embedded-etcd.ts';
import { memberHosts } from '../../../../design/graph/etcd-hosts.ts';
import { installerOf } from '../../../../design/model/control-plane/installer.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

/** A cluster for learning has no data worth a backup, so the rule applies from `production` on. */
export const rule = ruleOnEtcd({
  id: 'etcd/no-backup',
  severity: 'warning',
  since: 'production',
  unlessUnknown: 'backup',
  title: 'No etcd backup',
  says: {
    none: '“{cluster}” has no backup target. Without a backup, you cannot recover the cluster if its data is lost or corrupted.',
    local:
      '“{cluster}” has no backup target. By default, {installer} keeps snapshots only on the masters, so losing the masters loses the snapshots too.',
    member:
      'The backup target for “{cluster}” is on “{host}”, which runs an etcd member. If that host is lost, so are the snapshots.',
  },
  why: 'You can rebuild the cluster from one surviving member. If all members are lost or their data is corrupted, you need a snapshot that is stored elsewhere.',
  remedy:
    'Set a backup target (a host, bucket or file share) that is not on an etcd member, and test a restore.',
  references: [
    'etcd, Design of runtime reconfiguration, "Permanent loss of quorum requires new cluster": https://etcd.io/docs/v3.6/op-guide/runtime-reconf-design/',
    'etcd, Disaster recovery: https://etcd.io/docs/v3.6/op-guide/recovery/',
  ],
  wrong: (cluster, { index }) => {
    const target = (cluster.backupTarget ?? '').trim();
    const hosts = memberHosts(index, cluster);
    const server = /^(?:\w+:\/\/)?(?:[\w.-]+@)?([\w.-]+)[:/]/.exec(`${target}/`)?.[1];
    const own = hosts
      .map(({ host }) => host)
      .find(({ name, addresses }) => [name, ...addresses].includes(server ?? ''));
    if (own !== undefined && !target.startsWith('s3:'))
      return { says: 'member', data: { host: own.name } };
    if (target !== '' || hosts.length === 0) return false;
    const { name, savesSnapshots } = installerOf(index.topology.cluster);
    const isLocal =
      savesSnapshots === true && (cluster.placement === 'stacked' || hasEmbeddedEtcd(index));
    return !isLocal || { says: 'local', data: { installer: name } };
  },
  // No fix, because only the operator knows a suitable backup target.
  fix: null,
});
