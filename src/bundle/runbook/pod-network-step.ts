import { sh } from '../../format/shell.ts';
import { pluginChartVersions } from '../../design/model/releases/installers.ts';
import { networkPluginOf, networkPlugins } from '../../design/site/network-plugin.ts';
import { usesHttpProxy } from '../../design/site/proxy.ts';
import { inlineCode, joinWithSpaces } from '../../report/blocks/inline.ts';
import { chartRegistryTask, pluginCharts } from '../pod-network/charts.ts';
import { cniManifestCommand } from '../pod-network/pod-network.ts';
import { downloadCommand } from '../shell/downloading.ts';
import { adminKubeconfig, kubectl, onHost, retryCommand, runOnHosts } from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { byHand, stepCommands, stepText, type StepItem } from '../shell/step.ts';
import { firstMaster, splitIntoBatches, type MakeStep } from './step.ts';
import type { ExportContext } from '../exporter.ts';

/** Leaves out the pods whose containers are all ready, such as `2/2`. A running pod can be unready. */
const listUnreadyPods = `${kubectl} get pods -A --request-timeout=5s | grep -v " \\([0-9]*\\)/\\1 "`;

export const podNetworkStep: MakeStep = (context, written) => {
  const at = firstMaster(context, written);
  if (at === undefined) return undefined;
  return {
    title: { en: 'Pod network' },
    role: 'network',
    run: installCniItems(at, context),
    check: [
      stepText({ en: 'The node is Ready, and CoreDNS, which needs the pod network, is running.' }),
      stepCommands(
        ...[
          `wait --for=condition=Ready --timeout=10s node/${at.name}`,
          '-n kube-system wait --for=condition=Available --timeout=0 deployment/coredns',
        ].map((wait) =>
          retryCommand(onHost(at, `${kubectl} ${wait} || { ${listUnreadyPods}; false; }`)),
        ),
      ),
    ],
    undo: removeCniItems(at, context),
  };
};

function removeCniItems(at: SiteHost, { index, site }: ExportContext): StepItem[] {
  const manifest = cniManifestCommand(index.topology.cluster);
  if (manifest === undefined) {
    return [
      stepText({
        en: 'Remove the plugin as its documentation describes. Then delete its files in `/etc/cni/net.d` on every node.',
      }),
    ];
  }
  return [
    stepText({
      en: 'This removes the network plugin. New pods will have no networking until you install a plugin again.',
    }),
    stepCommands(
      `${manifest} | ${onHost(at, `${kubectl} delete --ignore-not-found -f -`)}`,
      ...splitIntoBatches([...site.controlPlanes, ...site.workers]).map((nodes) =>
        runOnHosts(nodes, 'rm -f /etc/cni/net.d/*.conf*'),
      ),
    ),
  ];
}

function installCniItems(at: SiteHost, { index, site }: ExportContext): StepItem[] {
  const { cluster } = index.topology;
  const { kind } = networkPluginOf(cluster);
  const manifest = cniManifestCommand(cluster);
  if (manifest !== undefined) {
    return [
      stepText(
        kind === 'flannel'
          ? {
              en: 'Install Flannel. It needs UDP port 8472 between all nodes. If you need network policies, choose Cilium or Calico in the design instead.',
            }
          : {
              en: 'This installs the network plugin specified in the design. Its manifest must use the same pod CIDR as `init.yaml`, and the hosts must be able to pull its images.',
            },
      ),
      stepCommands(`${manifest} | ${onHost(at, `${kubectl} apply -f -`)}`),
    ];
  }
  const isReady = stepCommands(
    onHost(at, `${kubectl} wait --for=condition=Ready --timeout=0 node/${at.name}`),
  );
  if (kind === 'cilium' || kind === 'calico') {
    const { install, path, preparation } = pluginCharts[kind];
    // Uses the first master's real name, because `at` can be a variable of setup.sh, and the
    // operator types this command in another shell.
    const [named = at] = site.controlPlanes;
    const line = `${onHost(named, downloadCommand(install(adminKubeconfig), usesHttpProxy(cluster)))} <${sh(path)}`;
    const step = byHand(
      {
        en: 'Install Helm on {host}, and check that {plugin} {version} supports your Kubernetes version. Then run this command in the bundle directory: {line}',
      },
      {
        host: at.name,
        plugin: networkPlugins[kind].name,
        version: pluginChartVersions[kind],
        line: inlineCode(line),
      },
      isReady,
    );
    const before = [preparation ?? [], chartRegistryTask(cluster, pluginCharts[kind])].flat();
    return [{ ...step, text: joinWithSpaces(...before, step.text) }];
  }
  return [
    byHand(
      {
        en: 'Quorate does not install a network plugin for this design. Install yours now, with the pod CIDR from `init.yaml`, because the next steps wait until the nodes are Ready.',
      },
      undefined,
      isReady,
    ),
  ];
}
