import { message, type Message } from '../model/message.ts';
import { isOlder, parseRelease, releaseText } from '../model/releases/release.ts';
import type { Cluster, Topology } from '../model/topology.ts';

export interface KubernetesRelease {
  readonly minor: number;
  /** The version as kubeadm expects it, such as `v1.28.0`. */
  readonly tag: string;
  readonly notes: readonly Message[];
}

export function kubernetesRelease({
  kubernetesVersion,
}: Pick<Cluster, 'kubernetesVersion'>): KubernetesRelease {
  const [, minorText = '0', patch] = kubernetesVersion.split('.');
  const minor = Number(minorText);
  const tag = `v1.${minor}.${patch === undefined ? 0 : Number(patch)}`;
  const notes: Message[] = [];
  if (patch === undefined) {
    notes.push(
      message(
        {
          en: 'Kubernetes {version} does not specify a patch version, so {tag} is used. Choose the latest patch release.',
        },
        { version: kubernetesVersion, tag },
      ),
    );
  }
  return { minor, tag, notes };
}

/**
 * The version tags that the masters of an existing cluster may run: first the cluster's, then those
 * that single masters have in the design.
 * @param mayBeNewer whether to include masters that are ahead of the cluster. kubeadm would
 * downgrade those when it applies the cluster's settings.
 */
export function masterVersionTags({ cluster, components }: Topology, mayBeNewer = false): string[] {
  const { tag } = kubernetesRelease(cluster);
  const own = components.flatMap((each) => {
    const release = each.kind === 'control-plane' ? parseRelease(each.version ?? '') : undefined;
    return release && (mayBeNewer || isOlder(release, tag)) ? `v${releaseText(release)}` : [];
  });
  return [...new Set([tag, ...own])];
}
