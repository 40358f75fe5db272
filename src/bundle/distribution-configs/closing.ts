import { endpointCompletionSteps } from '../inventories/front-steps.ts';
import {
  hasInventory,
  type DistributionId,
  type InventoryId,
} from '../../design/model/control-plane/installer.ts';
import { type Localized, message, localizedTexts } from '../../design/model/message.ts';
import { pluginChartVersions } from '../../design/model/releases/installers.ts';
import { networkPluginOf, networkPlugins } from '../../design/site/network-plugin.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { postInstallSteps, clusterAccess } from '../closing/closing-steps.ts';
import { chartRegistryTask, pluginCharts } from '../pod-network/charts.ts';
import { cniManifestCommand } from '../pod-network/pod-network.ts';
import { chainCommands, onHost, retryCommand } from '../shell/remote.ts';
import { orderedNetworks, type AddressedHost, type ClusterNodes } from './nodes.ts';
import type { ReadmeStep } from '../documents/readme-step.ts';
import { closingTexts } from '../closing/readme-texts.ts';

const texts = localizedTexts({
  helmOnHost:
    'Install Helm on {host}, and check that {plugin} {version} supports your Kubernetes version. Then install the pod network.',
  helmHere:
    'Install Helm on your computer, and check that {plugin} {version} supports your Kubernetes version. Then install the pod network.',
  ready:
    'kubectl should list every node. Errors are normal while the nodes are starting, and the command retries automatically.',
  labelled:
    'kubectl should list each node that gets a new label. If the design has no zones or regions, there is nothing to label.',
  otherLabel: 'If the script cannot set or change a node’s label, it tells you what to do.',
  needsKubectl: 'You need kubectl on your computer.',
  noPod: 'If a CoreDNS pod does not start, {describe} shows why.',
  checkTitle: 'Check the result',
  check: 'Compare the labels and the CoreDNS pods with the design. These commands are read-only.',
  differs:
    'If a label is wrong, or the pods share a node or a zone, repeat the previous two steps.',
});

/**
 * For each installer, whether the CoreDNS pods stay spread after a restart or an upgrade.
 * `docs/development/installers.md` has the sources.
 */
export const dnsFacts = localizedTexts({
  k3s: 'k3s starts with one CoreDNS pod, and `tools/spread-dns.sh` adds a second. The k3s manifest spreads the pods and does not set a replica count, so both pods remain after a restart or an upgrade.',
  rke2: 'RKE2 keeps the CoreDNS pods on different hosts, even after an upgrade. It does not guarantee different zones, so run `tools/spread-dns.sh` as described above after an upgrade or an outage.',
  talos:
    'The Talos patches cannot configure how the CoreDNS pods are spread. The pods stay spread out after a restart, but `talosctl upgrade-k8s` can undo this, so run `tools/spread-dns.sh` as described above after each upgrade.',
  k0s: 'k0s keeps the CoreDNS pods on different workers, preferably in different zones, even after an upgrade. If there is only one worker, losing it takes cluster DNS down.',
});

/** Where the operator runs kubectl and Helm. */
export interface AdminShell {
  /** The environment assignments for kubectl and Helm, such as `KUBECONFIG=…`. */
  readonly variables: string;
  /** The host on which they run. Undefined for the operator's computer. */
  readonly through?: AddressedHost;
  /** Commands that set the HTTP proxy variables on `through` before a download. */
  readonly loadProxy?: readonly string[];
}

/**
 * Runs kubectl and Helm on the operator's computer. `variables` starts with `env`, because the
 * shell function `retry` cannot run `NAME=value command`.
 */
const onOwnComputer: AdminShell = { variables: 'env KUBECONFIG=private/kubeconfig' };

/** Returns `postInstallSteps` for the README of an installer. */
export function postInstallReadmeSteps(
  id: DistributionId | InventoryId,
  nodes: ClusterNodes,
  shell = onOwnComputer,
): ReadmeStep[] {
  const access = clusterAccess(shell.variables, shell.through);
  const withCommand = (text: Localized, words: string) =>
    message(text, { describe: inlineCode(access.kubectl(words)) });
  const { run, check } = postInstallSteps(access, {
    // k3s, RKE2 and k0s keep their own scheduling rules for CoreDNS, because they restore them, and
    // on RKE2 and k0s a patch could block a rollout.
    dnsOptions: id === 'talos' || hasInventory(id) ? [] : ['--keep-rules'],
  });
  const [waitText, wait, labelText, label, spreadText, spread] = run;
  const [, , compare] = check;
  return [
    ...endpointCompletionSteps(nodes),
    ...(hasInventory(id) ? [] : installPluginSteps(id, nodes, shell)),
    {
      title: closingTexts.spreadTitle,
      ...waitText,
      ...wait,
      caution: shell.through === undefined && texts.needsKubectl,
      expected: texts.ready,
      ifFails: withCommand(closingTexts.notReady, 'describe node NAME'),
    },
    { ...labelText, ...label, expected: texts.labelled, ifFails: texts.otherLabel },
    {
      ...spreadText,
      ...spread,
      expected: closingTexts.dnsNodes,
      ifFails: withCommand(texts.noPod, '-n kube-system describe pods -l k8s-app=kube-dns'),
    },
    {
      title: texts.checkTitle,
      text: texts.check,
      commands: compare.commands,
      expected: closingTexts.dnsNodes,
      ifFails: texts.differs,
    },
  ];
}

function installPluginSteps(
  id: DistributionId,
  { cluster }: ClusterNodes,
  { variables, through, loadProxy = [] }: AdminShell,
): ReadmeStep[] {
  const { kind } = networkPluginOf(cluster);
  if (kind === 'built-in') return [];
  const { kubectl } = clusterAccess(variables, through);
  const waitForApi = retryCommand(kubectl('get --raw /readyz'));
  if (kind !== 'cilium' && kind !== 'calico') {
    const pods = orderedNetworks(cluster, 'podSubnets').map((each) => inlineCode(each));
    const manifest = cniManifestCommand(cluster);
    const step = {
      title: closingTexts.pluginTitle,
      text: message(closingTexts.ownPlugin, { pods }),
    };
    if (manifest === undefined) return [step];
    const commands = chainCommands([waitForApi, `${manifest} | ${kubectl('apply -f -')}`]);
    return [
      { ...step, commands, expected: closingTexts.created, ifFails: closingTexts.noManifest },
    ];
  }
  const { install, path, preparation } = pluginCharts[kind];
  const helm = [...loadProxy, install(variables)].join(' && ');
  const data = { plugin: networkPlugins[kind].name, version: pluginChartVersions[kind] };
  return [
    {
      title: closingTexts.pluginTitle,
      text:
        through === undefined
          ? message(texts.helmHere, data)
          : message(texts.helmOnHost, { ...data, host: inlineCode(through.name) }),
      caution: [id !== 'talos' && preparation, chartRegistryTask(cluster, pluginCharts[kind])],
      commands: chainCommands([
        waitForApi,
        `${through === undefined ? helm : onHost(through, helm)} <${path}`,
        // Labels Calico's namespace as privileged, because Talos refuses host-network pods outside
        // kube-system.
        ...(id === 'talos' && kind === 'calico'
          ? [
              kubectl(
                'label --overwrite namespace tigera-operator pod-security.kubernetes.io/enforce=privileged',
              ),
            ]
          : []),
      ]),
      expected: closingTexts.deployed,
      ifFails: closingTexts.noChart,
    },
  ];
}
