import { isOlder, parseRelease } from './release.ts';

/** A release of an installer, and the Kubernetes versions that it can install. */
interface InstallerRelease {
  readonly release: string;
  readonly oldest: string;
  /** The newest known patch of each minor version, oldest first. Without a patch: every patch. */
  readonly newest: readonly string[];
}

/**
 * The newest releases of the installers. A later one may know more.
 */
const installers = {
  /**
   * Source: kubelet_checksums in roles/kubespray_defaults/vars/main/checksums.yml, release of
   * 2026-09-22. kubespray stops at a version without a checksum.
   */
  kubespray: { release: 'v2.32.0', oldest: '1.34.0', newest: ['1.34.11', '1.35.8', '1.36.4'] },
  /** Source: docs/en/installation/README.md, release of 2026-09-06. */
  kubekey: { release: 'v4.0.7', oldest: '1.23.0', newest: ['1.37'] },
  /** Source: README.md, release 3.7.0 of 2026-08-09. */
  kubeasz: { release: '3.7.0', oldest: '1.33.0', newest: ['1.36'] },
} as const satisfies Record<string, InstallerRelease>;

export type ReleasedInstaller = keyof typeof installers;

/** What the newest release of an installer can install instead of a version that it lacks. */
export interface InstallerGap {
  readonly release: string;
  readonly known: string;
}

/** Returns the gap if the newest release of an installer cannot install a Kubernetes version. */
export function installerGap(
  name: ReleasedInstaller,
  kubernetesVersion: string,
): InstallerGap | undefined {
  const { release, oldest, newest }: InstallerRelease = installers[name];
  const wanted = parseRelease(kubernetesVersion);
  if (wanted === undefined) return undefined;
  const [first = oldest] = newest;
  if (isOlder(wanted, oldest)) return { release, known: first };
  const ofSameMinor = newest.find((each) => parseRelease(each)?.minor === wanted.minor);
  const known = ofSameMinor ?? newest.at(-1) ?? oldest;
  return isOlder(known, wanted) ? { release, known } : undefined;
}

/** It takes the API's address from admin.conf, which has the VIP. Source: kube-vip issue 1654. */
export const kubeVipWithoutFailover = 'v1.2.2';
