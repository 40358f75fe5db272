import { isOlder, parseRelease, type Release } from './release.ts';
import releases from './releases.json' with { type: 'json' };
import { kubeadmFacts } from './kubernetes.ts';

/**
 * The patch that a line 3.x of etcd must have before the upgrade to the next line. Older patches
 * lose members or cannot work beside the next line.
 * Source: etcd-io/website, docs/v3.7/upgrades, upgrade_3_6.md and upgrade_3_7.md, of 2026-08-20.
 */
const leastBeforeNext: Readonly<Record<number, string>> = { 5: '3.5.32', 6: '3.6.11' };

/**
 * The oldest line that gets fixes. Support for 3.4 ended in June 2026.
 * Source: https://etcd.io/blog/2026/june-patch-release/
 */
const oldestMaintained = '3.5.0';

/**
 * From this version on, the image that kubeadm runs is a copy of etcd's own, which has etcdutl. The
 * images that Kubernetes built before can lack it.
 * Sources: kubernetes/k8s.io, pull request 8530 (2025-09-20); etcd-io/etcd, Dockerfile, of 2026-08-20.
 */
export const firstImageWithEtcdutl = '3.6.5';

/** The newest patch of a line 3.x, or undefined if unknown. */
export function newestEtcd(minor: number): string | undefined {
  const patch = new Map(Object.entries(releases.etcd)).get(String(minor));
  return patch === undefined ? undefined : `3.${minor}.${patch}`;
}

/** An etcd version with all fixes. kubeadm accepts it for every listed Kubernetes version. */
export const goodEtcd: string = newestEtcd(5) ?? '';

/** The newest line of etcd that the tables have, if a version is newer. */
export function newestEtcdBefore(version: string): string | undefined {
  const release = parseRelease(version);
  const minor = Math.max(...Object.keys(releases.etcd).map(Number));
  const isNewer =
    release !== undefined && (release.major > 3 || (release.major === 3 && release.minor > minor));
  return isNewer ? `3.${minor}` : undefined;
}

/** The patch that a version's line must have before the upgrade to the next one, if known. */
export function leastBeforeUpgrade({ major, minor }: Release): string | undefined {
  return major === 3 ? leastBeforeNext[minor] : undefined;
}

/** Whether a version certainly gets no more fixes. */
export function isUnmaintainedEtcd(version: Release): boolean {
  return isOlder(version, oldestMaintained);
}

/** The etcd that kubeadm installs on stacked masters, or undefined if unknown. */
export function stackedEtcd(kubernetesVersion: string): Release | undefined {
  const kubernetes = parseRelease(kubernetesVersion);
  return parseRelease((kubernetes && kubeadmFacts(kubernetes)?.etcd) ?? '');
}

/** Whether kubeadm certainly rejects an external etcd of this version. */
export function kubeadmRefusesEtcd(etcdVersion: string, kubernetesVersion: string): boolean {
  const kubernetes = parseRelease(kubernetesVersion);
  const least = kubernetes && kubeadmFacts(kubernetes)?.leastEtcd;
  return least !== undefined && isOlder(etcdVersion, least);
}
