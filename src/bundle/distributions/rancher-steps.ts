import { installers } from '../../design/model/installer.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { distributionTag } from '../../design/model/releases/installers.ts';
import { usesProxy } from '../../design/site/proxy.ts';
import { command, sh } from '../../format/shell.ts';
import { inlineCode, joinWithSpaces } from '../../report/blocks/inline.ts';
import {
  makeSecretsFolder,
  ownPodNetworkSteps,
  type DistributionGuide,
  type ReadmeStep,
} from './distribution.ts';
import { clientHost, clientUrl, orderedNetworks, type ClusterNodes } from './nodes.ts';
import {
  firstStartFile,
  rancherFolder,
  rancherFurtherFiles,
  rancherUnit,
  registrationUrl,
  serversJoinAtEndpoint,
  serverToJoin,
  type RancherId,
  type RancherMode,
} from './rancher.ts';

const texts = localizedTexts({
  calico: 'On k3s, Calico also needs `containerIPForwarding: Enabled`.',
  tokens:
    'On your computer, make two tokens in this folder. Keep `private/token` with your backups, because no snapshot can be restored without it.',
  copy: 'Copy the folder of each node from `hosts/` to its host, and put `private/agent-token` into the copy. On {servers}, also put `private/token` there. Run the next commands in these copies, as root.',
  k3s: 'If a node runs ufw or firewalld, also allow all traffic from {networks} there. See “Requirements” in the documentation of k3s.',
  rke2: 'If a node runs firewalld or `nm-cloud-setup`, turn them off. If it runs NetworkManager, make it ignore the interfaces of the pod network. See “Known Issues” in the documentation of RKE2.',
  found: 'On {host} only, start the new cluster.',
  join: 'Join {hosts} in this order, one at a time. The first command waits until the cluster responds.',
  rejoin:
    'On {host}, replace the file of the first start, so that this host cannot start a second cluster. This needs no restart.',
  workers: 'Join each worker.',
  nodes:
    'On {host}, check that all nodes are Ready. Then delete the copied folders, which contain the tokens.',
  kubeconfig:
    'For kubectl on your computer, copy {file} from {host}, and set its `server` to {url}.',
  lost: 'On a running master, delete the lost node, which also removes its etcd member. Then join the new host like the other servers, with its `config.yaml`. **Never use `first-start.yaml` again**, because it starts a second cluster.',
  direct:
    'If `server` in `config.yaml` or the first command names a host that is down, use the address of a running server.',
  snapshots:
    'Each host with etcd saves a snapshot in {folder} twice a day, and keeps five. Copy them to another location regularly.',
});

export function rancherGuide(id: RancherId, nodes: ClusterNodes): DistributionGuide {
  const { cluster, founder, servers, workers, masters } = nodes;
  const folder = rancherFolder(id);
  const config = `${folder}/config.yaml`;
  const kubeconfig = `${folder}/${id}.yaml`;
  const kubectl =
    id === 'k3s' ? 'k3s kubectl' : `/var/lib/rancher/rke2/bin/kubectl --kubeconfig ${kubeconfig}`;
  const [host, master] = [inlineCode(founder.name), inlineCode(masters[0].name)];
  const hasFirstStart = serverToJoin(nodes, founder) !== undefined;
  const networks = [
    ...orderedNetworks(cluster, 'podSubnets'),
    ...orderedNetworks(cluster, 'serviceSubnets'),
  ];
  const [, ...others] = servers;
  const joinAt = others[0] && serverToJoin(nodes, others[0]);
  const start = (mode: RancherMode, source?: string): string[] => [
    put(config, source),
    ...(mode === 'server' ? [put(`${folder}/token`, 'token')] : []),
    put(`${folder}/agent-token`, 'agent-token'),
    ...rancherFurtherFiles(id, nodes, mode).map(({ path }) => put(path)),
    ...installLines(id, nodes, mode),
  ];
  const steps: readonly (ReadmeStep | false)[] = [
    [
      texts.tokens,
      makeSecretsFolder,
      ...['token', 'agent-token'].map(
        (name) => `[ -s private/${name} ] || (umask 077; openssl rand -hex 32 >private/${name})`,
      ),
    ],
    [message(texts.copy, { servers: servers.map(({ name }) => inlineCode(name)) })],
    [message(texts[id], { networks: networks.map((each) => inlineCode(each)) })],
    [
      message(texts.found, { host }),
      chain(start('server', hasFirstStart ? firstStartFile : undefined)),
    ],
    joinAt !== undefined && [
      message(texts.join, { hosts: others.map(({ name }) => inlineCode(name)) }),
      chain([waitFor(joinAt), ...start('server')]),
    ],
    hasFirstStart && [message(texts.rejoin, { host }), put(config)],
    workers.length > 0 && [
      texts.workers,
      chain([waitFor(registrationUrl(nodes)), ...start('agent')]),
    ],
    [
      message(texts.kubeconfig, {
        file: inlineCode(kubeconfig),
        host: master,
        url: inlineCode(clientUrl(nodes)),
      }),
    ],
    ...ownPodNetworkSteps(cluster),
    [message(texts.nodes, { host: master }), `${kubectl} get nodes`],
  ];
  const { etcd, proxy } = installers[id];
  return {
    steps: steps.filter((step) => step !== false),
    replacement: [
      serversJoinAtEndpoint(nodes)
        ? texts.lost
        : joinWithSpaces(message(texts.lost), message(texts.direct)),
      `${kubectl} delete node ${sh(founder.name)}`,
    ],
    facts: [message(texts.snapshots, { folder: inlineCode(`${etcd?.folder}/snapshots`) })],
    pluginNotes: id === 'k3s' ? { calico: texts.calico } : {},
    // With another API port, servers and agents may differ in their local one.
    localApi:
      cluster.apiServerPort === 6443 && proxy !== undefined
        ? { host: '127.0.0.1', port: proxy.port }
        : { host: clientHost(nodes), port: nodes.site.endpoint.port },
    withoutKubeProxy: 'disable-kube-proxy: true',
  };
}

/** A server that starts without its config makes a cluster of its own, so a failure ends the step. */
function chain(commands: readonly string[]): string {
  return commands.join(' &&\n');
}

function put(path: string, source = path.slice(1)): string {
  return command('install', '-D', '-m', 600, source, path);
}

/** The request sends no secret, and the host does not have the authority of the cluster yet. */
function waitFor(url: string): string {
  return `until curl -gksSf -m 5 --noproxy '*' -o /dev/null ${sh(`${url}/cacerts`)}; do sleep 5; done`;
}

function installLines(id: RancherId, { cluster }: ClusterNodes, mode: RancherMode): string[] {
  const unit = rancherUnit(id, mode);
  const version = sh(distributionTag(id, cluster.kubernetesVersion));
  return [
    ...(usesProxy(cluster)
      ? [`. /etc/default/${unit} && export HTTP_PROXY HTTPS_PROXY NO_PROXY`]
      : []),
    ...(id === 'k3s'
      ? [`curl -sSfL https://get.k3s.io | INSTALL_K3S_VERSION=${version} sh -s - ${mode}`]
      : [
          `curl -sSfL https://get.rke2.io | INSTALL_RKE2_VERSION=${version} INSTALL_RKE2_TYPE=${mode} sh -`,
          `systemctl enable --now ${unit}`,
        ]),
  ];
}
