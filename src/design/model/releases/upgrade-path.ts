import { leastBeforeUpgrade, newestEtcd, stackedEtcd } from './etcd.ts';
import { newestPatch } from './kubernetes.ts';
import { isOlder, parseRelease, releaseText, type Release } from './release.ts';

/**
 * Returns the versions that external etcd passes through, one line at a time, with the wanted one
 * last. Empty if the wanted version is not newer.
 */
export function etcdPath(from: string, to: string): readonly string[] {
  return path(from, to, newestEtcd, (start) => {
    const least = leastBeforeUpgrade(start);
    return least !== undefined && (start.patch === undefined || isOlder(start, least));
  });
}

/**
 * The same for Kubernetes, one minor version at a time. If kubeadm takes stacked etcd to its next
 * line, the path first passes the newest patch of the present minor version: older patches run an
 * etcd whose members become learners again in the next line (etcd issue 20793).
 */
export function kubernetesPath(from: string, to: string, stacked: boolean): readonly string[] {
  return path(from, to, newestPatch, (start) => {
    const newest = newestPatch(start.minor);
    if (!stacked || newest === undefined) return false;
    const [now, next] = [newest, newestPatch(start.minor + 1) ?? ''].map(stackedEtcd);
    return now?.minor !== next?.minor && (start.patch === undefined || isOlder(start, newest));
  });
}

/**
 * @param newest the newest patch of a minor version
 * @param isTooOld whether the present version needs a newer patch before the next minor version
 */
function path(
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
