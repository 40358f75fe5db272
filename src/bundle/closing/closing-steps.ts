import { localizedTexts } from '../../design/model/message.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { adminKubeconfig, onHost, retryCommand } from '../shell/remote.ts';
import {
  commandsWithOutput,
  failureHint,
  stepCommands,
  stepText,
  type StepCommands,
} from '../shell/step.ts';
import { dnsScript, labelScript } from './closing-files.ts';

const texts = localizedTexts({
  ready: 'Wait until the nodes are Ready.',
  labels:
    'Label the nodes with their zones and regions. If someone else has already set one of these labels to a different value, the script reports it and leaves it unchanged.',
  dns: 'Spread CoreDNS across hosts and zones. Otherwise a single failure can leave pods without name resolution for minutes.',
  isSpread:
    'CoreDNS is running on two hosts and in two labelled zones, if the cluster has that many. All node labels are set.',
  notSpread:
    'If a CoreDNS pod does not start, `kubectl -n kube-system describe pods -l k8s-app=kube-dns` shows why.',
});

/** How the operator reaches the cluster of one installer. Both functions return a command line. */
export interface ClusterAccess {
  readonly kubectl: (words: string) => string;
  /** Runs a script of the bundle where `kubectl` or `$KUBECTL` works. */
  readonly runScript: (path: string, words: readonly string[]) => string;
}

export interface ClosingScope {
  /** The nodes that have joined or moved. By default all nodes. */
  readonly nodes?: readonly SiteHost[];
  /** The nodes that must be Ready first. By default `nodes`. */
  readonly awaited?: readonly SiteHost[] | undefined;
  readonly labelOptions?: readonly string[];
  readonly dnsOptions?: readonly string[];
}

/**
 * Returns the last steps after nodes were installed, added or moved: wait until they are Ready,
 * label them and spread CoreDNS.
 */
export function postInstallSteps(
  access: ClusterAccess,
  { nodes, awaited = nodes, labelOptions = [], dnsOptions = [] }: ClosingScope = {},
) {
  const names = nodes?.map(({ name }) => name) ?? [];
  const selection = awaited?.map(({ name }) => `node/${name}`).join(' ') ?? 'nodes --all';
  const labelNodes = (...options: string[]): string =>
    access.runScript(labelScript, [...options, ...labelOptions, ...names]);
  return {
    run: [
      stepText(texts.ready),
      stepCommands(
        retryCommand(access.kubectl(`wait --for=condition=Ready --timeout=10s ${selection}`)),
      ),
      stepText(texts.labels),
      stepCommands(labelNodes()),
      stepText(texts.dns),
      spreadDnsCommands(access, dnsOptions),
    ],
    check: [
      stepText(texts.isSpread),
      failureHint(texts.notSpread),
      commandsWithOutput(
        labelNodes('--check'),
        access.runScript(dnsScript, ['--check', ...dnsOptions]),
      ),
    ],
  } as const;
}

export function spreadDnsCommands(
  access: ClusterAccess,
  options: readonly string[] = [],
): StepCommands {
  return stepCommands(access.runScript(dnsScript, options));
}

/** Runs kubectl with kubeadm's admin kubeconfig on the running master `through`. */
export function kubeadmAccess(through: SiteHost): ClusterAccess {
  return clusterAccess(adminKubeconfig, through);
}

/**
 * Reaches a cluster through a master, or without `through` from the operator's computer.
 * @param variables the assignments that kubectl needs there, such as `KUBECONFIG=…`
 */
export function clusterAccess(variables: string, through?: SiteHost): ClusterAccess {
  const onTargetHost = (line: string): string =>
    through === undefined ? line : onHost(through, line);
  return {
    kubectl: (words) => onTargetHost(`${variables} kubectl ${words}`),
    runScript: (path, words) => {
      const options = words.length === 0 ? [] : ['--', ...words];
      return `${onTargetHost([variables, 'sh -s', ...options].join(' '))} <${path}`;
    },
  };
}
