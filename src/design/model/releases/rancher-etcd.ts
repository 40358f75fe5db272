import { minEtcdPatchForUpgrade } from './etcd.ts';
import { isOlder, parseRelease, type Release } from './release.ts';

/**
 * The etcd of k3s and RKE2, from each Kubernetes version on. A design does not name the build, so a
 * row has the etcd of the first one.
 *
 * Sources: docs/release-notes and docs/release-notes-old in k3s-io/docs and rancher/rke2-docs, of
 * 2026-12-28. Both have the same etcd in each release.
 */
const etcdSince: readonly (readonly [kubernetes: string, etcd: string])[] = [
  ['1.32.0', '3.5.16'],
  ['1.32.2', '3.5.18'],
  ['1.32.3', '3.5.19'],
  ['1.32.4', '3.5.21'],
  ['1.32.11', '3.5.25'],
  ['1.32.12', '3.5.26'],
  ['1.33.0', '3.5.21'],
  ['1.33.7', '3.5.25'],
  ['1.33.8', '3.5.26'],
  ['1.33.11', '3.6.7'],
  ['1.33.13', '3.6.12'],
  ['1.34.0', '3.6.4'],
  ['1.34.2', '3.6.5'],
  ['1.34.3', '3.6.6'],
  ['1.34.4', '3.6.7'],
  ['1.34.9', '3.6.12'],
  ['1.34.10', '3.6.14'],
  ['1.35.0', '3.6.6'],
  ['1.35.1', '3.6.7'],
  ['1.35.6', '3.6.12'],
  ['1.35.7', '3.6.14'],
  ['1.35.12', '3.6.17'],
  ['1.36.0', '3.6.7'],
  ['1.36.2', '3.6.12'],
  ['1.36.3', '3.6.14'],
  ['1.36.8', '3.6.17'],
  ['1.37.0', '3.7.1'],
  ['1.37.4', '3.7.4'],
];

/** By etcd minor version, the last Kubernetes version whose etcd the sources show to have it. */
const lastWithEtcd: Readonly<Record<number, string>> = { 5: '1.33.10', 6: '1.36.8' };

/**
 * From an older 3.5, removed members can return in 3.6. Source: the release notes of both for
 * 1.32.11. No release has the later 3.5 that `minEtcdPatchForUpgrade` names.
 */
const leastBefore36 = '3.5.26';

/** The etcd of k3s or RKE2, if known. A version without a patch number gets its oldest one. */
export function rancherEtcdRelease(kubernetesVersion: string): Release | undefined {
  const release = parseRelease(kubernetesVersion);
  if (release === undefined) return undefined;
  const oldest = { ...release, patch: release.patch ?? 0 };
  return parseRelease(etcdSince.findLast(([since]) => !isOlder(oldest, since))?.[1] ?? '');
}

/**
 * The Kubernetes version that k3s or RKE2 must run between `from` and `to`, so that etcd reaches its
 * next minor version safely. Undefined if the direct upgrade is safe.
 */
export function rancherStopover(from: string, to: string): string | undefined {
  const [now, next] = [from, to].map(rancherEtcdRelease);
  if (now === undefined || next === undefined || next.minor <= now.minor) return undefined;
  const least = now.minor === 5 ? leastBefore36 : minEtcdPatchForUpgrade(now);
  return isOlder(now, least ?? '') ? lastWithEtcd[now.minor] : undefined;
}
