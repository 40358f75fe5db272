import type { DistributionId, InstallerId } from '../control-plane/installer.ts';
import type { Cluster } from '../topology.ts';
import { newKubernetesVersion, withNewestPatch } from './newest.ts';
import { isOlder, parseRelease } from './release.ts';

/** A release of an installer, and the Kubernetes versions that it can install. */
interface InstallerRelease {
  readonly release: string;
  readonly oldest: string;
  /**
   * The newest supported patch of each minor version, oldest first. An entry such as `1.37` allows
   * every patch.
   */
  readonly newest: readonly string[];
  readonly skipped?: readonly string[];
  /** Later builds of older patches, which clusters already run. A first build would be a downgrade. */
  readonly rebuilt?: readonly string[];
}

/**
 * The newest known release of each installer. Later releases may support more Kubernetes versions.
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
  /** Source: docs/release-notes in k3s-io/docs, of 2026-12-28. */
  k3s: {
    release: 'v1.37.4+k3s1',
    oldest: '1.34.1',
    newest: ['1.34.13', '1.35.12', '1.36.8', '1.37.4'],
  },
  /** Source: docs/release-notes in rancher/rke2-docs, of 2026-12-28. */
  rke2: {
    release: 'v1.37.4+rke2r1',
    oldest: '1.34.1',
    newest: ['1.34.13', '1.35.12', '1.36.8', '1.37.4'],
  },
  /** Source: pkg/machinery/compatibility/talos115 in siderolabs/talos, release of 2026-12-23. */
  talos: {
    release: 'v1.15.0',
    oldest: '1.33.0',
    newest: ['1.33', '1.34', '1.35', '1.36', '1.37', '1.38'],
  },
  /**
   * Source: the tags of k0sproject/k0s, up to August 2026. The later patches are those that public
   * repositories download, up to November 2026. None of them downloads 1.37.0.
   */
  k0s: {
    release: 'v1.37.2+k0s.1',
    oldest: '1.34.1',
    newest: ['1.34.13', '1.35.10', '1.36.6', '1.37.2'],
    skipped: ['1.35.0', '1.36.0', '1.37.0'],
    rebuilt: ['v1.36.3+k0s.2'],
  },
} as const satisfies Record<string, InstallerRelease>;

/**
 * The first k0s whose proxy behind the VIP checks the masters itself. Source: k0sproject/k0s,
 * pkg/component/controller/cplb, read on 2027-01-03.
 */
export const k0sProxyChecksSince = '1.34.2';

export type ReleasedInstaller = keyof typeof installers;

export function isReleasedInstaller(id: InstallerId | undefined): id is ReleasedInstaller {
  return id !== undefined && Object.hasOwn(installers, id);
}

/** The tag of the installer's newest known release. */
export function installerRelease(id: ReleasedInstaller): string {
  return installers[id].release;
}

/**
 * For a Kubernetes version that an installer lacks: its newest `release`, and the nearest version
 * that it can install (`known`).
 */
export interface InstallerGap {
  readonly release: string;
  readonly known: string;
}

/**
 * Returns the nearest supported version if the installer's newest release cannot install
 * `kubernetesVersion`, otherwise undefined.
 */
export function installerVersionGap(
  name: ReleasedInstaller,
  kubernetesVersion: string,
): InstallerGap | undefined {
  const { release, oldest, newest, skipped = [] }: InstallerRelease = installers[name];
  const wanted = parseRelease(kubernetesVersion);
  if (wanted === undefined) return undefined;
  const [first = oldest] = newest;
  if (isOlder(wanted, oldest)) return { release, known: first };
  const ofSameMinor = newest.find((each) => parseRelease(each)?.minor === wanted.minor);
  const known = ofSameMinor ?? newest.at(-1) ?? oldest;
  return isOlder(known, wanted) || skipped.includes(kubernetesVersion)
    ? { release, known }
    : undefined;
}

/**
 * Lowers `version` to the nearest one that the installer is known to have. An older version stays,
 * because it is the user's deliberate choice.
 */
export function installableVersion(
  { installer }: Pick<Cluster, 'installer'>,
  version: string,
): string {
  const gap = isReleasedInstaller(installer) ? installerVersionGap(installer, version) : undefined;
  return gap !== undefined && isOlder(gap.known, version) ? withNewestPatch(gap.known) : version;
}

/** The Kubernetes version of a new design: the newest one that its installer is known to have. */
export function usualKubernetesVersion(cluster: Pick<Cluster, 'installer'>): string {
  return installableVersion(cluster, newKubernetesVersion);
}

const firstBuilds = { k3s: '+k3s1', rke2: '+rke2r1', talos: '', k0s: '+k0s.0' } as const;

/**
 * The distribution's release tag for a Kubernetes version, with a suffix such as `+k3s1`. A version
 * without a patch number gets the newest known patch.
 */
export function distributionTag(id: DistributionId, version: string): string {
  const { release, newest, rebuilt = [] }: InstallerRelease = installers[id];
  const whole =
    parseRelease(version)?.patch === undefined
      ? (newest.find((each) => each.startsWith(`${version}.`)) ?? `${version}.0`)
      : version;
  const known = [release, ...rebuilt].find((tag) => tag.startsWith(`v${whole}+`));
  return known ?? `v${whole}${firstBuilds[id]}`;
}

/**
 * The Talos version whose config format the exported config patches use. Later versions read it
 * too.
 */
export const talosConfigForm = '1.12';

/**
 * The oldest Talos that reads the patches and runs a Kubernetes version. Source: siderolabs/talos,
 * pkg/machinery/compatibility: 1.12 runs up to 1.35, and so on to 1.15, which runs up to 1.38.
 */
export function talosMinorFor(kubernetesVersion: string): string {
  const { minor = 0 } = parseRelease(kubernetesVersion) ?? {};
  return minor <= 35 ? talosConfigForm : `1.${minor - 23}`;
}

/**
 * The kube-vip version that cannot fail over, because it reaches the API through the VIP in
 * admin.conf. Source: kube-vip issue 1654.
 */
export const kubeVipWithoutFailover = 'v1.2.2';

/** The Helm charts of the pod network. Source: tags of cilium/cilium and projectcalico/calico, December 2026. */
export const pluginChartVersions = { cilium: '1.20.6', calico: 'v3.32.2' } as const;

/**
 * The newest Kubernetes that each of `pluginChartVersions` is tested with. Sources: Calico 3.32,
 * “System requirements”, and Cilium 1.20, “Kubernetes Compatibility”, August 2026.
 */
export const newestKubernetesOfPlugin = { cilium: '1.36', calico: '1.36' } as const;
