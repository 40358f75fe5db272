import type { Inline } from '../../report/blocks/inline.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { Cluster } from '../../design/model/topology.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { BundleFile } from '../exporter.ts';
import { bringsPodNetwork, type ClusterNodes } from './nodes.ts';

/** What to do, and the commands for it. */
export type ReadmeStep = readonly [text: Inline, ...commands: string[]];

/** What the README says about one installer. */
export interface DistributionGuide {
  readonly steps: readonly ReadmeStep[];
  /** How the first master is replaced while the others have the quorum. */
  readonly replacement: ReadmeStep;
  readonly facts: readonly Inline[];
  /** What a plugin needs only with this installer. */
  readonly pluginNotes?: Readonly<Partial<Record<'cilium' | 'calico', Inline>>>;
  /** Where a pod in the network of any node reaches the API without kube-proxy. */
  readonly localApi: { readonly host: string; readonly port: number };
  /** The setting that turns kube-proxy off. */
  readonly withoutKubeProxy: string;
}

export interface Distribution {
  /** The path in the bundle of the file that sets up a node. */
  readonly fileOf: (at: Pick<SiteHost, 'folder'>) => string;
  readonly files: (nodes: ClusterNodes) => readonly BundleFile[];
  readonly guide: (nodes: ClusterNodes) => DistributionGuide;
}

const texts = localizedTexts({
  podNetwork:
    'Install your pod network now, as “Pod network” below describes. No node is Ready without it.',
});

export function ownPodNetworkSteps(cluster: Cluster): ReadmeStep[] {
  return bringsPodNetwork(cluster) ? [[texts.podNetwork]] : [];
}

/** Makes the folder for secrets, which git ignores, because bundles are often in a repository. */
export const makeSecretsFolder = "mkdir -p -m 700 private && echo '*' >private/.gitignore";
