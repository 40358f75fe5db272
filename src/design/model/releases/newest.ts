import newest from './newest.json' with { type: 'json' };
import { parseRelease, releaseText } from './release.ts';

/**
 * The newest patch of each supported Kubernetes minor version that has had a patch release, newest
 * first. Kept in a separate small file, because the page needs it at startup.
 */
export const supportedKubernetes: readonly string[] = newest.kubernetes;

/**
 * The Kubernetes version of new designs and templates. A file without a version keeps the default of
 * the schema, which must never change.
 */
export const newKubernetesVersion: string = newest.kubernetes[0] ?? '';

/** Adds the newest known patch number to a minor version such as `1.36`. */
export function withNewestPatch(version: string): string {
  return supportedKubernetes.find((each) => each.startsWith(`${version}.`)) ?? version;
}

/**
 * The etcd version of new external clusters: the same minor version that kubeadm installs for
 * `newKubernetesVersion`.
 */
export const newEtcdVersion: string = newest.etcd;

/**
 * If `version` is newer than every known Kubernetes minor version, and so may be a typo, returns
 * the newest known one.
 */
export function newestKubernetesIfExceeded(version: string): string | undefined {
  const release = parseRelease(version);
  const known = parseRelease(newKubernetesVersion);
  if (release === undefined || known === undefined) return undefined;
  const isNewer =
    release.major > known.major || (release.major === known.major && release.minor > known.minor);
  return isNewer ? releaseText({ ...known, patch: undefined }) : undefined;
}
