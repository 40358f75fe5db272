/** Where an installer keeps its files on a host. A path can be a shell glob. */
interface InstallerPaths {
  readonly kubeconfig: readonly string[];
  readonly configs?: readonly string[];
  /** The unit of systemd, if it has the installer's flags. */
  readonly unit?: readonly string[];
  /** Static pods, which run only on their own host. */
  readonly pods: readonly string[];
  /** Manifests that the installer applies to the whole cluster. */
  readonly addons?: readonly string[];
}

/**
 * The paths of k3s or RKE2. Source: k3s-io/k3s, install.sh; docs.rke2.io, “Architecture” and
 * “Managing Packaged Components”.
 */
const rancherPaths = (name: string): InstallerPaths => ({
  kubeconfig: [`/etc/rancher/${name}/${name}.yaml`],
  configs: ['', '.d/*.yaml', '.d/*.yml'].map((end) => `/etc/rancher/${name}/config.yaml${end}`),
  pods: [`/var/lib/rancher/${name}/agent/pod-manifests/*`],
  addons: [`/var/lib/rancher/${name}/server/manifests/*`],
});

/**
 * The paths that `collect.sh` reads on each host. An import also uses them to find which host a
 * file came from.
 */
export const installerPaths = {
  kubeadm: { kubeconfig: ['/etc/kubernetes/admin.conf'], pods: ['/etc/kubernetes/manifests/*'] },
  k3s: { ...rancherPaths('k3s'), unit: ['/etc/systemd/system/k3s.service'] },
  rke2: rancherPaths('rke2'),
} satisfies Record<string, InstallerPaths>;

type PathKind = keyof InstallerPaths;

/** The paths of some kinds, of all installers. */
export function allInstallerPaths(kinds: readonly PathKind[]): string[] {
  return Object.values<InstallerPaths>(installerPaths).flatMap((paths) =>
    kinds.flatMap((kind) => paths[kind] ?? []),
  );
}

/**
 * Returns the part of `file` before a known installer path, which identifies its host: `cp-1` for
 * `cp-1/etc/kubernetes/admin.conf`.
 */
export function folderOfHost(file: string, kinds: readonly PathKind[]): string | undefined {
  const end = allInstallerPaths(kinds)
    .map((path) => file.lastIndexOf(path.split('*')[0] ?? path))
    .find((at) => at > 0);
  return end === undefined ? undefined : file.slice(0, end);
}
