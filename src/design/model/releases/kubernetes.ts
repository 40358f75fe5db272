import { isOlder, parseRelease, type Release } from './release.ts';
import releases from './releases.json' with { type: 'json' };

/** The versions in kubeadm's source code, valid from the patch number `from` on. */
export interface KubeadmFacts {
  readonly from: number;
  /** The etcd version that kubeadm installs on stacked masters: `DefaultEtcdVersion`. */
  readonly etcd: string;
  /** The oldest external etcd version that kubeadm accepts: `MinExternalEtcdVersion`. */
  readonly leastEtcd: string;
  /** The tag of the pause image that kubeadm lists: `PauseVersion`. */
  readonly pause: string;
}

interface MinorFacts {
  readonly patch: number;
  readonly kubeadm: readonly KubeadmFacts[];
}

/** The day on which the newest releases were read from the Go modules. */
export const releasesReadOn: string = releases.read;

const minors: ReadonlyMap<number, MinorFacts> = new Map(
  Object.entries<MinorFacts>(releases.kubernetes).map(([minor, facts]) => [Number(minor), facts]),
);

/**
 * The last day of support of each minor version 1.x.
 * Source: kubernetes/website, data/releases/schedule.yaml and eol.yaml, of 2026-10-19.
 */
const supportEnds: Readonly<Record<number, string>> = {
  31: '2025-11-11',
  32: '2026-02-28',
  33: '2026-06-28',
  34: '2026-10-27',
  35: '2027-02-28',
  36: '2027-06-28',
  37: '2027-10-28',
};

/**
 * The first minor version whose kubeadm reads the config API v1beta4, which the files use. 1.38
 * still reads it.
 * Source: kubernetes/kubernetes, cmd/kubeadm/app/apis/kubeadm, of 1.38.0 (2026-12-16).
 */
export const firstMinorWithV1beta4 = 31;

/**
 * The first minor version whose kubelet does not start on a host with cgroup v1 by default.
 * Source: kubernetes/kubernetes, CHANGELOG-1.35 and pkg/kubelet/apis/config/v1beta1/defaults.go
 * (`FailCgroupV1`), of 1.38.0 (2026-12-16).
 */
export const firstMinorWithoutCgroupV1 = 35;

/**
 * The oldest containerd that is recommended from a minor version 1.x on.
 * Source: containerd/containerd, RELEASES.md, "Kubernetes Support", of 2.4.3 (2026-12-03). It no
 * longer lists 1.30 and 1.31, which are from 2.1.
 */
const containerd: readonly { readonly from: number; readonly least: string }[] = [
  { from: 26, least: '1.7.0' },
  { from: 30, least: '1.7.13' },
  { from: 31, least: '1.7.20' },
  { from: 32, least: '1.7.24' },
  { from: 34, least: '1.7.28' },
  { from: 36, least: '2.2.0' },
  { from: 37, least: '2.3.0' },
];

/** Where containerd lists the versions for each Kubernetes. */
export const containerdList =
  'https://github.com/containerd/containerd/blob/main/RELEASES.md#kubernetes-support';

/** The newest Kubernetes minor version in containerd's support table. */
const newestListed = 37;

/**
 * kubeadm's own feature gates: the first minor version 1.x with the gate, and the first one without
 * it. kubeadm rejects any other gate. Source: kubernetes/kubernetes,
 * cmd/kubeadm/app/features/features.go, of 1.31.0 to 1.38.0 (2026-12-16).
 */
const kubeadmGates: Readonly<Record<string, { readonly first: number; readonly gone?: number }>> = {
  PublicKeysECDSA: { first: 19, gone: 37 },
  RootlessControlPlane: { first: 22 },
  EtcdLearnerMode: { first: 27, gone: 33 },
  WaitForAllControlPlaneComponents: { first: 30, gone: 35 },
  ControlPlaneKubeletLocalMode: { first: 31, gone: 36 },
  NodeLocalCRISocket: { first: 32, gone: 37 },
};

/** The minor versions in which `ControlPlaneKubeletLocalMode` exists but is off by default. */
export const localModeOffByDefault = { first: 31, last: 32 } as const;

/**
 * If this kubeadm version rejects a known feature gate, returns the minor version that adds it
 * (`first`) or removed it (`gone`).
 */
export function whyKubeadmRejectsGate(
  gate: string,
  { major, minor }: Release,
): { readonly first: number } | { readonly gone: number } | undefined {
  const known = Object.hasOwn(kubeadmGates, gate) ? kubeadmGates[gate] : undefined;
  if (major !== 1 || known === undefined) return undefined;
  if (minor < known.first) return { first: known.first };
  return known.gone !== undefined && minor >= known.gone ? { gone: known.gone } : undefined;
}

/** The last day of support of a version. Undefined if unknown. */
export function supportEnd({ major, minor }: Release): string | undefined {
  return major === 1 ? supportEnds[minor] : undefined;
}

/** The containerd that a version of Kubernetes needs. */
export interface ContainerdNeed {
  /** The oldest containerd version recommended for {@link ContainerdNeed.listed}. */
  readonly least: string;
  /**
   * The requested Kubernetes version if containerd's support table has it, otherwise the nearest
   * one there.
   */
  readonly listed: string;
  readonly isKnown: boolean;
}

/**
 * Returns the minimum containerd for a Kubernetes version. An unlisted version gets that of the
 * nearest listed one, because no answer would read as "any containerd will do".
 */
export function minContainerdFor({ minor }: Release): ContainerdNeed {
  const [oldest] = containerd;
  const listed = Math.min(Math.max(minor, oldest?.from ?? minor), newestListed);
  const least = containerd.findLast(({ from }) => from <= listed)?.least ?? '';
  return { least, listed: `1.${listed}`, isKnown: listed === minor };
}

/**
 * The default and minimum etcd versions of a kubeadm version. A missing patch number counts as 0.
 */
export function kubeadmEtcdVersions({
  major,
  minor,
  patch = 0,
}: Release): KubeadmFacts | undefined {
  if (major !== 1) return undefined;
  return minors.get(minor)?.kubeadm.findLast(({ from }) => from <= patch);
}

/** The facts of a kubeadm version. An unknown version gets those of the nearest known one. */
function nearestKubeadmFacts({ minor, patch }: Release): KubeadmFacts | undefined {
  const known = Math.min(Math.max(minor, Math.min(...minors.keys())), Math.max(...minors.keys()));
  return kubeadmEtcdVersions({ major: 1, minor: known, patch });
}

/** The tag of kubeadm's etcd image. */
export function etcdTagOf(release: Release): string {
  return `${nearestKubeadmFacts(release)?.etcd}-0`;
}

/** The tag of kubeadm's pause image. */
export function pauseTagOf(release: Release): string {
  return nearestKubeadmFacts(release)?.pause ?? '';
}

/** The newest etcd 3.x that any kubeadm installs on stacked masters, or undefined if unknown. */
export function newestStackedEtcd(minor: number): string | undefined {
  return [...minors.values()]
    .flatMap(({ kubeadm }) => kubeadm.map(({ etcd }) => etcd))
    .filter((etcd) => parseRelease(etcd)?.minor === minor)
    .reduce<string | undefined>((newest, etcd) => {
      return newest === undefined || isOlder(newest, etcd) ? etcd : newest;
    }, undefined);
}

/** The newest patch release of the minor version 1.x, or undefined if unknown. */
export function newestPatch(minor: number): string | undefined {
  const patch = minors.get(minor)?.patch;
  return patch === undefined ? undefined : `1.${minor}.${patch}`;
}

/** The oldest external etcd that kubeadm of a version accepts, or undefined if unknown. */
export function minExternalEtcdVersion(kubernetesVersion: string): string | undefined {
  const kubernetes = parseRelease(kubernetesVersion);
  return kubernetes && kubeadmEtcdVersions(kubernetes)?.leastEtcd;
}
