import { command, sh } from '../../format/shell.ts';
import { plainText } from '../../format/text.ts';
import { parseCidr, type IpFamily } from '../../design/model/ip.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { fullRegistry } from '../../design/site/images.ts';
import { untilNodesReady } from '../shell/nodes.ts';
import { usesProxy } from '../../design/site/proxy.ts';
import { kubectl, onHost } from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { byHand, commands, say, type StepItem } from '../shell/step.ts';
import { firstMaster, type MakeStep } from './step.ts';

const download =
  'curl -fsSL https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';

/** Lists the images of the plugin that the runbook installs. */
export const networkImages = `$(${download} | sed -n "s/^ *image: //p" | sort -u)`;

export const networkStep: MakeStep = (context, written) => {
  const at = firstMaster(context, written);
  if (at === undefined) return undefined;
  return {
    title: { en: 'Pod network' },
    run: installItems(at, context.index.topology.cluster),
    check: [
      say({ en: 'The node is Ready, and all pods are running.' }),
      commands(untilNodesReady(at, [at]), onHost(at, `${kubectl} get nodes,pods -A -o wide`)),
    ],
    undo: [
      say({
        en: 'Run `kubectl delete -f` with the manifest that you installed the plugin from. Then delete the plugin’s files in `/etc/cni/net.d` on every node.',
      }),
    ],
  };
};

function installItems(at: SiteHost, cluster: Cluster): StepItem[] {
  const apply = onHost(at, `${kubectl} apply -f -`);
  const manifest = plainText(cluster.podNetwork ?? '');
  if (manifest === 'none') {
    return [
      byHand({
        en: 'The design leaves the network plugin to you. Install it now, with the pod network in `init.yaml`, because the next steps wait until the nodes are Ready.',
      }),
    ];
  }
  if (manifest !== '') {
    return [
      say({
        en: 'This installs the network plugin of the design. Its manifest must have the pod network in `init.yaml`, and images that the hosts can pull.',
      }),
      commands(
        /^https?:\/\//i.test(manifest)
          ? `${command('curl', '-fsSL', manifest)} | ${apply}`
          : `${apply} <${sh(manifest)}`,
      ),
    ];
  }
  const flannel = flannelNetwork(cluster.podSubnets);
  if (flannel === undefined) {
    return [
      byHand({
        en: 'Install a network plugin that supports the pod network in `init.yaml`, such as Cilium or Calico, and open its ports.',
      }),
    ];
  }
  const registry = fullRegistry(cluster);
  const images = registry === undefined ? '' : `sed "s#image: .*/#image: ${registry}/#" | `;
  return [
    say({
      en: 'Install one network plugin. This command installs Flannel, the simplest one. It needs UDP port 8472 between all nodes. If you need network policies, install Cilium or Calico instead, with the pod network in `init.yaml`.',
    }),
    commands(
      registry === undefined && !usesProxy(cluster)
        ? onHost(at, `${download} | ${flannel}${kubectl} apply -f -`)
        : // The host need not reach the Internet.
          `${download} | ${flannel}${images}${apply}`,
    ),
  ];
}

/** Whether the runbook installs Flannel. It needs an IPv4 network. */
export function installsFlannel({ podNetwork = '', podSubnets }: Cluster): boolean {
  return plainText(podNetwork) === '' && flannelNetwork(podSubnets) !== undefined;
}

/**
 * The command that puts the pod network into Flannel's manifest, empty for the one that it has.
 * Undefined without an IPv4 network. Source: flannel-io/flannel, Documentation/configuration.md.
 */
function flannelNetwork(podSubnets: readonly string[]): string | undefined {
  const of = (family: IpFamily): string | undefined =>
    podSubnets.find((subnet) => parseCidr(subnet)?.family === family)?.trim();
  const [four, six] = [of('IPv4'), of('IPv6')];
  if (four === undefined) return undefined;
  const present = '"Network": "10.244.0.0/16"';
  const dual = six === undefined ? '' : `, "EnableIPv6": true, "IPv6Network": "${six}"`;
  const wanted = `"Network": "${four}"${dual}`;
  return wanted === present ? '' : `${command('sed', `s#${present}#${wanted}#`)} | `;
}
