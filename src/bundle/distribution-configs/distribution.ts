import { numberedGroup, shellBlock, type BlockPart } from '../../report/blocks/block.ts';
import type { Inline } from '../../report/blocks/inline.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { BundleFile } from '../exporter.ts';
import type { ClusterNodes } from './nodes.ts';

/** One step of a README: its instruction, followed by its shell commands. */
export type ReadmeStep = readonly [text: Inline, ...commands: string[]];

export function numberedReadmeSteps(steps: readonly ReadmeStep[], first = 1): BlockPart {
  return steps.map(([text, ...commands], at) =>
    numberedGroup(first + at, text, commands.length > 0 && shellBlock(commands)),
  );
}

/** What the README says about one installer. */
export interface InstallerGuide {
  readonly steps: readonly ReadmeStep[];
  readonly facts: readonly Inline[];
}

export interface DistributionGuide extends InstallerGuide {
  /** How the first master is replaced while the others have the quorum. */
  readonly replacement: ReadmeStep;
  /** Steps that recover the cluster after etcd has lost its quorum. */
  readonly quorumSteps?: readonly ReadmeStep[] | undefined;
}

export interface Distribution {
  /** The path in the bundle of the file that sets up a node. */
  readonly fileOf: (at: Pick<SiteHost, 'folder'>) => string;
  readonly files: (nodes: ClusterNodes) => readonly BundleFile[];
  readonly guide: (nodes: ClusterNodes) => DistributionGuide;
}

/**
 * Creates the folder `private` for secrets and makes git ignore it, because bundles are often kept
 * in a repository.
 */
export const makeSecretsFolder = "mkdir -p -m 700 private && echo '*' >private/.gitignore";
