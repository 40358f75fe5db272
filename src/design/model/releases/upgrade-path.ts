import type { InstallerId } from '../control-plane/installer.ts';
import { minEtcdPatchForUpgrade, newestEtcdPatch, kubeadmEtcdRelease } from './etcd.ts';
import { installableVersion } from './installers.ts';
import { newestPatch } from './kubernetes.ts';
import { rancherStopover } from './rancher-etcd.ts';
import { isOlder, isSameMinor, parseRelease, releaseText, type Release } from './release.ts';

/**
 * Returns the upgrade steps of external etcd, one minor version at a time and ending with `to`.
 * Empty if `to` is not newer.
 */
export function etcdUpgradePath(from: string, to: string): readonly string[] {
  return upgradeVersionSequence(from, to, newestEtcdPatch, (start) => {
    const least = minEtcdPatchForUpgrade(start);
    return least !== undefined && (start.patch === undefined || isOlder(start, least));
  });
}

/**
 * Returns the upgrade steps of Kubernetes, one minor version at a time, through versions that the
 * installer has. If kubeadm's next one upgrades stacked etcd to a new minor version, the first step
 * is the newest patch of the current version. With older patches, etcd members become learners
 * again (etcd issue 20793).
 */
export function kubernetesUpgradePath(
  from: string,
  to: string,
  stacked: boolean,
  installer: InstallerId = 'kubeadm',
): readonly string[] {
  const newestOf = (minor: number): string | undefined => {
    const newest = newestPatch(minor);
    const known = newest && installableVersion({ installer }, newest);
    return known && parseRelease(known)?.minor === minor ? known : newest;
  };
  if (installer === 'k3s' || installer === 'rke2') {
    const path = upgradeVersionSequence(from, to, newestOf, () => false);
    return withRancherStopovers(from, path);
  }
  return upgradeVersionSequence(from, to, newestOf, (start) => {
    const newest = newestOf(start.minor);
    if (!stacked || newest === undefined) return false;
    const [now, next] = [newest, newestPatch(start.minor + 1) ?? ''].map(kubeadmEtcdRelease);
    return now?.minor !== next?.minor && isOlder({ ...start, patch: start.patch ?? 0 }, newest);
  });
}

/**
 * Adds each `rancherStopover` that is certainly no downgrade. It replaces an intermediate step with
 * the same minor version.
 */
function withRancherStopovers(from: string, path: readonly string[]): string[] {
  const steps: string[] = [];
  for (const next of path) {
    const now = steps.at(-1) ?? from;
    const stopover = rancherStopover(now, next);
    if (stopover !== undefined && isOlder(now, stopover)) {
      steps.push(stopover);
      if (next !== path.at(-1) && isSameMinor(stopover, next)) continue;
    }
    steps.push(next);
  }
  return steps;
}

/**
 * Returns the versions of an upgrade that skips no minor version, ending with `to`.
 * @param newest the newest patch of a minor version
 * @param isTooOld whether `from` needs a newer patch before the next minor version
 */
function upgradeVersionSequence(
  from: string,
  to: string,
  newest: (minor: number) => string | undefined,
  isTooOld: (start: Release) => boolean,
): readonly string[] {
  const [start, end] = [parseRelease(from), parseRelease(to)];
  if (start === undefined || end === undefined || !isOlder(start, end)) return [];
  if (start.major !== end.major) return [releaseText(end)];
  const passed: string[] = [];
  for (let minor = start.minor; minor < end.minor; minor += 1) {
    if (minor === start.minor && !isTooOld(start)) continue;
    passed.push(newest(minor) ?? `${start.major}.${minor}`);
  }
  return [...passed, releaseText(end)];
}
