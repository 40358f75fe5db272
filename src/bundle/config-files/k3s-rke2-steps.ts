import { localizedTexts } from '../../design/model/message.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { sh } from '../../format/shell.ts';
import type { ClusterNodes } from '../distribution-configs/nodes.ts';
import {
  makeRancherTokens,
  printRancherKubeconfig,
  rancherStartLines,
} from '../distribution-configs/rancher-commands.ts';
import { rancherHostAdvice } from '../distribution-configs/rancher-steps.ts';
import {
  firstStartFile,
  rancherFolder,
  registrationUrl,
  serverJoinUrl,
  type RancherId,
  type RancherMode,
} from '../distribution-configs/rancher.ts';
import type { BundleFile } from '../exporter.ts';
import { canCopy, copyScriptCall } from './copy-steps.ts';
import { finishClusterSteps } from './finish-steps.ts';
import {
  sshToHost,
  stepOnComputer,
  stepsOnHosts,
  withStepNotes,
  type ConfigStep,
  type NodeSteps,
} from './placed-steps.ts';
import { endpointCheckSteps } from './endpoint-checks.ts';

const texts = localizedTexts({
  tokens:
    'Make two tokens, and give them to the nodes. Keep `private/token` with your backups, because no snapshot can be restored without it.',
  otherToken:
    'If a token differs, the node already has another one. Put your earlier `private/` into this folder.',
  firstStart: 'Give the first server the config that creates a cluster.',
  found: 'Start the new cluster.',
  servers: 'Join as a server, one host at a time.',
  rejoin:
    'Give the first server its usual config, so that it cannot start a second cluster. This needs no restart.',
  workers: 'Join as a worker.',
});

/** The steps from hosts with their files to a cluster of k3s or RKE2. */
export function plainRancherSteps(
  id: RancherId,
  nodes: ClusterNodes,
  written: readonly BundleFile[],
): NodeSteps {
  const { founder, servers, workers, masters } = nodes;
  const config = `${rancherFolder(id)}/config.yaml`;
  const sendFile = (at: SiteHost, source: string, target: string): string =>
    `${sshToHost(at, `umask 077; cat >${target}`)} <${sh(source)}`;
  const startLines = (mode: RancherMode, joinUrl?: string) => () =>
    rancherStartLines(id, nodes, { mode, joinUrl, folder: '/root' });
  const [, ...others] = servers;
  const swapConfig = (text: ConfigStep[0], source: string): ConfigStep[] =>
    serverJoinUrl(nodes, founder) === undefined
      ? []
      : [stepOnComputer(text, sendFile(founder, `${founder.folder}${source}`, config))];
  const [title] = stepOnComputer(texts.tokens);
  const tokens = [title, ...makeRancherTokens, copyScriptCall('--keys')] as const;
  const install: ConfigStep[] = [
    [rancherHostAdvice(id, nodes)],
    ...withStepNotes({ ifFails: texts.otherToken }, canCopy(written) ? [tokens] : []),
    ...endpointCheckSteps(nodes, founder),
    ...swapConfig(texts.firstStart, `/${firstStartFile}`),
    ...stepsOnHosts([founder], texts.found, startLines('server')),
    ...stepsOnHosts(
      others,
      texts.servers,
      startLines('server', others[0] && serverJoinUrl(nodes, others[0])),
    ),
    ...swapConfig(texts.rejoin, config),
    ...stepsOnHosts(workers, texts.workers, startLines('agent', registrationUrl(nodes))),
  ];
  const printKubeconfig = sshToHost(masters[0], printRancherKubeconfig(id, nodes));
  return { install, finish: finishClusterSteps(nodes, printKubeconfig) };
}
