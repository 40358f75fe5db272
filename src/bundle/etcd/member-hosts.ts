import type { BundleFile, ExportContext, Note, Remarks } from '../exporter.ts';
import { hostFilesByPath } from '../files.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { kubeadmFolder } from '../shell/remote.ts';
import { dependentFileNotes } from '../draft/notes.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { etcdEnvPath } from './etcd.ts';

/** The masters on which kubeadm runs an etcd member, recognised by their kubeadm file. */
export function stackedMasters(
  context: ExportContext,
  written: readonly BundleFile[],
): readonly SiteHost[] {
  const file = joinConfigPathIfStacked(context);
  if (file === undefined) return [];
  return context.site.hosts.filter((at) => hostFilesByPath(at, written).has(file));
}

/**
 * Reports `paths` as missing on each etcd host whose main config (`etcd.env` or `join.yaml`) could
 * not be written, for the same reason.
 */
export function missingMemberFileNotes(
  context: ExportContext,
  paths: readonly `/${string}`[],
  remarks: Remarks,
): Note[] {
  const cause = joinConfigPathIfStacked(context);
  return context.site.hosts.flatMap((at) => [
    ...dependentFileNotes(at, etcdEnvPath, paths, remarks),
    ...(cause === undefined ? [] : dependentFileNotes(at, cause, paths, remarks)),
  ]);
}

function joinConfigPathIfStacked(context: ExportContext): `/${string}` | undefined {
  if (clusterEtcd(context).placement === 'external') return undefined;
  return `${kubeadmFolder}/join.yaml`;
}
