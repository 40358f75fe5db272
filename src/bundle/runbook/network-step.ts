import { command, sh } from '../../format/shell.ts';
import { plainText } from '../../format/text.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { fullRegistry, flannelRelease } from '../../design/site/images.ts';
import { flannelNetwork } from '../downloads/flannel.ts';
import { untilNodesReady } from '../shell/nodes.ts';
import { kubectl, onHost, retryCommand } from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { byHand, stepCommands, stepText, type StepItem } from '../shell/step.ts';
import { firstMaster, type MakeStep } from './step.ts';

export const networkStep: MakeStep = (context, written) => {
  const at = firstMaster(context, written);
  if (at === undefined) return undefined;
  return {
    title: { en: 'Pod network' },
    role: 'network',
    run: installItems(at, context.index.topology.cluster),
    check: [
      stepText({ en: 'The node is Ready, and CoreDNS runs, which needs the pod network.' }),
      stepCommands(
        untilNodesReady(at, [at]),
        retryCommand(
          onHost(
            at,
            `${kubectl} -n kube-system wait --for=condition=Available --timeout=0 deployment/coredns`,
          ),
        ),
      ),
    ],
    undo: [
      stepText({
        en: 'Run `kubectl delete -f` with the manifest that you installed the plugin from. Then delete the plugin’s files in `/etc/cni/net.d` on every node.',
      }),
    ],
  };
};

function installItems(at: SiteHost, cluster: Cluster): StepItem[] {
  const apply = onHost(at, `${kubectl} apply -f -`);
  const isReady = stepCommands(
    onHost(at, `${kubectl} wait --for=condition=Ready --timeout=0 node/${at.name}`),
  );
  const manifest = plainText(cluster.podNetwork ?? '');
  if (manifest === 'none') {
    return [
      byHand(
        {
          en: 'The design leaves the network plugin to you. Install it now, with the pod network in `init.yaml`, because the next steps wait until the nodes are Ready.',
        },
        undefined,
        isReady,
      ),
    ];
  }
  if (manifest !== '') {
    return [
      stepText({
        en: 'This installs the network plugin of the design. Its manifest must have the pod network in `init.yaml`, and images that the hosts can pull.',
      }),
      stepCommands(
        /^https?:\/\//i.test(manifest)
          ? `${command('curl', '-fsSL', manifest)} | ${apply}`
          : `${apply} <${sh(manifest)}`,
      ),
    ];
  }
  const flannel = flannelNetwork(cluster.podSubnets);
  if (flannel === undefined) {
    return [
      byHand(
        {
          en: 'Install a network plugin that supports the pod network in `init.yaml`, such as Cilium or Calico, and open its ports.',
        },
        undefined,
        isReady,
      ),
    ];
  }
  const registry = fullRegistry(cluster);
  const images = registry === undefined ? '' : `sed "s#image: .*/#image: ${registry}/#" | `;
  return [
    stepText({
      en: 'Install one network plugin. This command installs Flannel, the simplest one. It needs UDP port 8472 between all nodes. If you need network policies, install Cilium or Calico instead, with the pod network in `init.yaml`.',
    }),
    // The host need not reach the Internet.
    stepCommands(
      `${command('curl', '-fsSL', flannelRelease.manifest)} | ${flannel}${images}${apply}`,
    ),
  ];
}
