import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { ControlPlane, Worker } from '../../../design/model/topology.ts';
import { parseRelease } from '../../../design/model/releases/release.ts';

export interface NodeVersion<T extends ControlPlane | Worker = ControlPlane | Worker> {
  readonly component: T;
  /** The Kubernetes version without a leading `v`, such as `1.28.2`. */
  readonly version: string;
  /** The y of 1.y. Version skew is measured in minor versions. */
  readonly minor: number;
}

/**
 * Returns the Kubernetes version of each node: its own, or otherwise that of the cluster. Invalid
 * versions are omitted.
 */
export function nodeVersions<T extends ControlPlane | Worker>(
  { topology }: TopologyIndex,
  components: readonly T[],
): readonly NodeVersion<T>[] {
  return components.flatMap((component) => {
    const version = component.version ?? topology.cluster.kubernetesVersion;
    const release = parseRelease(version);
    if (release?.major !== 1) return [];
    return [{ component, version: version.trim().replace(/^v/, ''), minor: release.minor }];
  });
}

/** Returns the first entry with the lowest minor version. */
export function oldestVersion<T extends NodeVersion>(versions: readonly T[]): T | undefined {
  const least = Math.min(...versions.map(({ minor }) => minor));
  return versions.find(({ minor }) => minor === least);
}

export function newestVersion<T extends NodeVersion>(versions: readonly T[]): T | undefined {
  const most = Math.max(...versions.map(({ minor }) => minor));
  return versions.find(({ minor }) => minor === most);
}
