import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { minEtcdPatchForUpgrade } from '../../../../design/model/releases/etcd.ts';
import { newestStackedEtcd } from '../../../../design/model/releases/kubernetes.ts';
import {
  isOlder,
  parseRelease,
  releaseText,
  type Release,
} from '../../../../design/model/releases/release.ts';
import { etcdUpgradePath } from '../../../../design/model/releases/upgrade-path.ts';
import type { EtcdCluster } from '../../../../design/model/topology.ts';
import { plannedEtcdRelease } from '../../../conditions/etcd.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

/**
 * Reports an unsafe upgrade from the running etcd version to the planned one. Ignores new clusters
 * and downgrades.
 */
export const rule = ruleOnEtcd({
  id: 'etcd/upgrade-path',
  severity: 'error',
  title: 'etcd upgrade skips a version',
  says: {
    skips:
      'The design upgrades “{cluster}” from etcd {running} to {version}, but etcd must be upgraded one minor version at a time.',
    patch:
      'The design upgrades “{cluster}” from etcd {running} to {version}. Upgrading from a release older than {least} can turn voting members into learners or bring back removed members.',
    kubeadm:
      'kubeadm upgrades “{cluster}” directly from etcd {running} to {version}, but the etcd upgrade guide requires {least} or later as the starting version.',
  },
  why: 'Older 3.5 patch releases keep two copies of the member list, which can get out of sync. etcd 3.6 reads a different copy than 3.5 does, so the upgrade can change the membership. Older 3.6 patch releases may not work alongside 3.7.',
  remedy:
    'Upgrade to the latest patch release of each minor version in turn, one member at a time. After each member, wait until all are healthy. If kubeadm skips a required patch release, try the upgrade on a test cluster first.',
  field: 'runningVersion',
  references: [
    references.etcdUpgrade36,
    references.etcdUpgrade37,
    'etcd blog, on members that come back when 3.5 is upgraded to 3.6: https://etcd.io/blog/',
  ],
  needs: { upgrade: upgradeOf },
  wrong: ({ placement }, { upgrade: { running, planned } }) => {
    const data = { running: releaseText(running), version: releaseText(planned) };
    if (planned.minor > running.minor + 1) return { data };
    // For stacked etcd, require only the newest patch release that kubeadm installs of this minor
    // version.
    const newest = placement === 'stacked' ? newestStackedEtcd(running.minor) : undefined;
    const asked = minEtcdPatchForUpgrade(running);
    const least = newest ?? asked;
    if (least !== undefined && isOlder(running, least)) {
      return { says: 'patch', data: { ...data, least } };
    }
    return (
      asked !== undefined &&
      isOlder(running, asked) && {
        says: 'kubeadm',
        severity: 'warning',
        data: { ...data, least: asked },
      }
    );
  },
  // No fix for stacked etcd, because kubeadm chooses its version.
  fix: ({ placement }, { upgrade: { running, planned } }) => {
    const [version] = etcdUpgradePath(releaseText(running), releaseText(planned));
    return (
      placement === 'external' &&
      parseRelease(version ?? '')?.patch !== undefined && {
        suggestion: 'Upgrade to etcd {version} first',
        data: { version: String(version) },
        patch: { version },
      }
    );
  },
});

function upgradeOf(
  index: TopologyIndex,
  cluster: EtcdCluster,
): { readonly running: Release; readonly planned: Release } | undefined {
  const running = parseRelease(cluster.runningVersion ?? '');
  const planned = plannedEtcdRelease(index, cluster);
  if (running?.major !== 3 || planned?.major !== 3 || planned.minor <= running.minor) {
    return undefined;
  }
  return { running, planned };
}
