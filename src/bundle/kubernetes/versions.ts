import { YamlMapping } from '../../format/yaml.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import {
  firstMinorWithV1beta4,
  localModeOffByDefault,
  refusedGate,
} from '../../design/model/releases/kubernetes.ts';
import type { Cluster } from '../../design/model/topology.ts';

export interface KubernetesRelease {
  readonly minor: number;
  /** As kubeadm wants it, with `v` and a patch number. */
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
          en: 'Kubernetes {version} has no patch version, so {tag} is used. Choose the latest patch.',
        },
        { version: kubernetesVersion, tag },
      ),
    );
  }
  if (minor < firstMinorWithV1beta4) {
    notes.push(
      message(
        {
          en: 'The kubeadm files use v1beta4, which needs kubeadm 1.31 or later. The design has {version}.',
        },
        { version: kubernetesVersion },
      ),
    );
  }
  return { minor, tag, notes };
}

/**
 * Returns the version of a node with a `v`: its own, or otherwise that of the cluster. An invalid
 * version is ignored.
 */
export function nodeTag(cluster: Cluster, version: string | undefined): string {
  const own = /^v?(1\.\d{1,3}(?:\.\d{1,3})?)$/.exec(version?.trim() ?? '')?.[1];
  return kubernetesRelease({ kubernetesVersion: own ?? cluster.kubernetesVersion }).tag;
}

/**
 * Returns the feature gates of kubeadm: those that the version needs, overridden and extended by
 * the user's gates. kubeadm stops at gates that its version does not have.
 */
export function featureGates(cluster: Cluster): YamlMapping | undefined {
  const { minor } = kubernetesRelease(cluster);
  const gates = new Map<string, boolean>();
  const { first, last } = localModeOffByDefault;
  if (minor >= first && minor <= last) gates.set('ControlPlaneKubeletLocalMode', true);
  for (const [gate, value] of Object.entries(cluster.featureGates ?? {})) {
    if (leftOut(gate, minor) === undefined) gates.set(gate, value);
  }
  if (gates.size === 0) return undefined;
  return new YamlMapping(Array.from(gates, ([key, value]) => ({ key, value })));
}

const texts = localizedTexts({
  name: 'The feature gate “{gate}” was skipped, because its name is not valid.',
  refused: 'The feature gate {gate} was skipped, because kubeadm {tag} does not have it.',
});

/** Valid names of Kubernetes feature gates. */
const gateName = /^[A-Za-z][A-Za-z0-9]{0,127}$/;

/** Returns why a gate of the user is omitted, or undefined if it is written. */
function leftOut(gate: string, minor: number): Localized | undefined {
  if (!gateName.test(gate)) return texts.name;
  const refused = refusedGate(gate, { major: 1, minor, patch: undefined });
  return refused === undefined ? undefined : texts.refused;
}

export function featureGateNotes(cluster: Cluster): Message[] {
  const { minor, tag } = kubernetesRelease(cluster);
  return Object.keys(cluster.featureGates ?? {}).flatMap((gate) => {
    const text = leftOut(gate, minor);
    return text === undefined ? [] : [message(text, { gate, tag })];
  });
}
