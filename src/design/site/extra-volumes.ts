import { type FieldTree } from '../model/control-plane/kubeadm-fields.ts';
import type { Cluster } from '../model/topology.ts';
import { isRecord } from '../model/utils/is-record.ts';

/**
 * For each control plane program: the `cluster` property with its flags, and its section in
 * kubeadm's ClusterConfiguration.
 */
export const controlPlanePrograms = {
  'kube-apiserver': { options: 'apiServerOptions', part: 'apiServer' },
  'kube-controller-manager': { options: 'controllerManagerOptions', part: 'controllerManager' },
  'kube-scheduler': { options: 'schedulerOptions', part: 'scheduler' },
} as const;

export type ControlPlaneProgram = keyof typeof controlPlanePrograms;

/**
 * Flags of kube-apiserver, kube-controller-manager and kube-scheduler whose value is the path of a
 * file that an administrator writes (their reference pages on kubernetes.io).
 */
export const fileOptions = new Set([
  'admission-control-config-file',
  'audit-policy-file',
  'audit-webhook-config-file',
  'authentication-config',
  'authentication-token-webhook-config-file',
  'authorization-config',
  'authorization-policy-file',
  'authorization-webhook-config-file',
  'cloud-config',
  'config',
  'egress-selector-config-file',
  'encryption-provider-config',
  'oidc-ca-file',
  'token-auth-file',
  'tracing-config-file',
]);

/**
 * The flag whose whole folder must be mounted, because the log rotates. Its value `-` means
 * standard output.
 */
export const logOption = 'audit-log-path';

/** An absolute path of ordinary characters, without `.` or `..`. */
export const plainPath = /^(?:\/(?!\.{1,2}(?:\/|$))[A-Za-z0-9._-]+)+$/;

/**
 * The certificate folder, which needs no extra volume except for kube-scheduler, because kubeadm
 * already mounts it.
 */
const certificates = '/etc/kubernetes/pki/';

/** The names of the volumes that kubeadm gives the control plane by itself. */
export const kubeadmVolumeNames =
  /^(?:k8s-certs|ca-certs|kubeconfig|flexvolume-dir|etcd-certs(?:-\d+)?|etc-pki(?:-ca-trust|-tls-certs)?|(?:etc|usr(?:-local)?-share)-ca-certificates)$/;

/** An entry of kubeadm's `extraVolumes`. */
export interface ExtraVolume {
  readonly name: string;
  readonly hostPath: string;
  readonly mountPath: string;
  readonly readOnly?: true;
  readonly pathType?: string;
}

/**
 * Returns the `extraVolumes` that a program's static pod needs for the files named in its flags.
 * Paths that an imported volume already mounts are skipped.
 */
export function extraVolumes(cluster: Cluster, program: ControlPlaneProgram): ExtraVolume[] {
  const { options, part } = controlPlanePrograms[program];
  const mounted = importedVolumes(cluster, part).flatMap(({ mountPath }) =>
    typeof mountPath === 'string' ? [`${mountPath.replace(/\/$/, '')}/`] : [],
  );
  const byPath = new Map<string, ExtraVolume>();
  const counts = new Map<string, number>();
  for (const { name, value } of cluster[options]) {
    const hostPath = fileOptions.has(name) ? value : name === logOption ? folderOf(value) : '';
    const isMounted =
      (program !== 'kube-scheduler' && hostPath.startsWith(certificates)) ||
      mounted.some((path) => `${hostPath}/`.startsWith(path));
    if (!plainPath.test(hostPath) || isMounted || byPath.has(hostPath)) continue;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    byPath.set(hostPath, {
      name: count === 1 ? name : `${name}-${count}`,
      hostPath,
      mountPath: hostPath,
      ...(name === logOption
        ? { pathType: 'DirectoryOrCreate' }
        : { readOnly: true, pathType: 'File' }),
    });
  }
  return [...byPath.values()];
}

export function importedVolumes({ kubeadm }: Cluster, part: string): readonly FieldTree[] {
  const component = kubeadm?.['ClusterConfiguration']?.[part];
  const volumes = isRecord(component) ? component['extraVolumes'] : undefined;
  return Array.isArray(volumes) ? volumes.filter(isRecord) : [];
}

const withoutEndSlash = (path: unknown): string => String(path).replace(/\/$/, '');

/** The paths on a master that the volumes and flags of the control plane need. */
export function neededPaths(cluster: Cluster): { readonly path: string; readonly flag?: string }[] {
  return Object.values(controlPlanePrograms).flatMap(({ options, part }) => {
    const volumes = importedVolumes(cluster, part).map(
      ({ hostPath, mountPath, pathType, readOnly }) => ({
        path: withoutEndSlash(hostPath),
        mount: withoutEndSlash(mountPath),
        // The kubelet creates a folder for logs, but an empty one that is only read is of no use.
        isNeeded: readOnly === true || !String(pathType).endsWith('OrCreate'),
      }),
    );
    const files = cluster[options].flatMap(({ name: flag, value }) => {
      const volume = volumes.find(({ mount }) => `${value}/`.startsWith(`${mount}/`));
      if (!fileOptions.has(flag) && !(volume && /(?<!log)-file$/.test(flag))) return [];
      return { flag, path: volume ? volume.path + value.slice(volume.mount.length) : value };
    });
    return [...volumes.filter(({ isNeeded }) => isNeeded), ...files];
  });
}

/** The files of `neededPaths` that flags name, and that kubeadm cannot have made. */
export function ownFilesOfFlags(cluster: Cluster): string[] {
  const paths = neededPaths(cluster).flatMap(({ path, flag }) => (flag ? path : []));
  return [...new Set(paths)].filter(
    (path) => plainPath.test(path) && !path.startsWith(certificates),
  );
}

export function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
