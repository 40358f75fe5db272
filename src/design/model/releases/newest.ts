import newest from './newest.json' with { type: 'json' };
import { parseRelease, releaseText } from './release.ts';

/**
 * The newest patch of each supported minor version of Kubernetes, newest first. Only of versions that
 * have had a patch release. The page needs these few texts at once, so they have a file of their own.
 */
export const supportedKubernetes: readonly string[] = newest.kubernetes;

/**
 * The Kubernetes version of new designs and templates. A file without a version keeps the default of
 * the schema, which must never change.
 */
export const newKubernetesVersion: string = newest.kubernetes[0] ?? '';

/** The etcd version of new external clusters, of the line that kubeadm of that version installs. */
export const newEtcdVersion: string = newest.etcd;

/**
 * The newest minor version of Kubernetes that the tables have, if a version is newer. Nothing is
 * known of such a version, and it may be a typo.
 */
export function newestKnownBefore(version: string): string | undefined {
  const release = parseRelease(version);
  const known = parseRelease(newKubernetesVersion);
  if (release === undefined || known === undefined) return undefined;
  const isNewer =
    release.major > known.major || (release.major === known.major && release.minor > known.minor);
  return isNewer ? releaseText({ ...known, patch: undefined }) : undefined;
}
