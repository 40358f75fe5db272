import { localizedTexts } from '../../design/model/message.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { adminKubeconfig, kubectl, onHost, retryCommand } from '../shell/remote.ts';
import {
  commandsWithOutput,
  ifItFails,
  stepCommands,
  stepText,
  type StepCommands,
  type StepText,
} from '../shell/step.ts';
import { dnsScript, labelScript } from './closing-files.ts';

const texts = localizedTexts({
  ready: 'Wait until the nodes are Ready.',
  labels:
    'Label the nodes with their zones and regions. The script reports a different label that it did not set, and keeps it.',
  dns: 'Spread CoreDNS over hosts and zones. Otherwise one failure can leave pods without name lookups for minutes.',
  isSpread:
    'CoreDNS runs on two hosts and in two labelled zones, if the cluster has them. No label is due.',
  notSpread:
    'If a pod of CoreDNS does not start, `kubectl -n kube-system describe pods -l k8s-app=kube-dns` shows why.',
});

/** How the operator reaches the cluster of one installer. Both functions return a command line. */
export interface ClusterAccess {
  readonly kubectl: (words: string) => string;
  /** Runs a script of the bundle where `kubectl` or `$KUBECTL` works. */
  readonly runScript: (path: string, words: readonly string[]) => string;
}

type Items = readonly (StepText | StepCommands)[];

export interface ClosingScope {
  /** The nodes that have joined or moved. By default all nodes. */
  readonly nodes?: readonly SiteHost[];
  /** The nodes that must be Ready first. By default `nodes`. */
  readonly awaited?: readonly SiteHost[] | undefined;
  /** Installs the pod network, unless the installer or an earlier step has done that. */
  readonly podNetwork?: Items;
  readonly labelOptions?: readonly string[];
}

/** The end of every installation, and of every procedure that adds or moves nodes. */
export function closingSteps(
  access: ClusterAccess,
  { nodes, awaited = nodes, podNetwork = [], labelOptions = [] }: ClosingScope = {},
): Record<'run' | 'check', Items> {
  const names = nodes?.map(({ name }) => name) ?? [];
  const selection = awaited?.map(({ name }) => `node/${name}`).join(' ') ?? 'nodes --all';
  const labelNodes = (...options: string[]): string =>
    access.runScript(labelScript, [...options, ...labelOptions, ...names]);
  return {
    run: [
      ...podNetwork,
      stepText(texts.ready),
      stepCommands(
        retryCommand(access.kubectl(`wait --for=condition=Ready --timeout=10s ${selection}`)),
      ),
      stepText(texts.labels),
      stepCommands(labelNodes()),
      stepText(texts.dns),
      spreadDns(access),
    ],
    check: [
      stepText(texts.isSpread),
      ifItFails(texts.notSpread),
      commandsWithOutput(labelNodes('--check'), access.runScript(dnsScript, ['--check'])),
    ],
  };
}

export function spreadDns(access: ClusterAccess): StepCommands {
  return stepCommands(access.runScript(dnsScript, []));
}

/** Reaches a cluster of kubeadm through a master that runs. */
export function kubeadmAccess(through: SiteHost): ClusterAccess {
  return {
    kubectl: (words) => onHost(through, `${kubectl} ${words}`),
    runScript: (path, words) => {
      const options = words.length === 0 ? [] : ['--', ...words];
      return `${onHost(through, [adminKubeconfig, 'sh -s', ...options].join(' '))} <${path}`;
    },
  };
}
