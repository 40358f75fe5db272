import { parseCidr } from '../../../../design/model/network/ip.ts';
import { unusedClusterCidr } from '../../../../design/commands/parts/proposed-addresses.ts';
import { nodeCount } from '../../support/node-count.ts';
import { replaceNetworkFix } from '../../support/overlaps.ts';
import { nodeCapacityOf, podNetworks } from '../../../../design/graph/pod-networks.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'network/pod-small',
  severity: 'error',
  title: 'Pod network too small for the nodes',
  says: {
    tooSmall:
      'Pod network {cidr} has room for only {parts} {parts|node|nodes} with a /{mask} each, but {nodes} {nodes|is|are} in the design or planned. The extra nodes will not be able to run pods. Use a /{needed} or a larger network.',
  },
  why: 'kube-controller-manager gives each node a subnet of the pod network. Once the subnets run out, new nodes do not get pod addresses and cannot run pods.',
  remedy: 'Use a larger pod network, or smaller node subnets (node-cidr-mask-size).',
  field: 'podSubnets',
  references: [
    'Kubernetes, kube-controller-manager: --cluster-cidr, --node-cidr-mask-size-ipv4 (24), --node-cidr-mask-size-ipv6 (64)',
  ],
  wrong: (index) => {
    const nodes = nodeCount(index);
    return podNetworks(index)
      .filter((network) => nodeCapacityOf(network) < nodes)
      .map((network) => ({
        data: {
          cidr: network.cidr,
          parts: nodeCapacityOf(network),
          mask: network.nodeMask,
          nodes,
          needed: Math.max(0, network.nodeMask - Math.ceil(Math.log2(nodes))),
        },
      }));
  },
  // Offer the fix only if the replacement network has room for all nodes.
  fix: (index, _, { data }) => {
    const cidr = String(data['cidr']);
    const free = parseCidr(unusedClusterCidr(index, 'pod', parseCidr(cidr)?.family, cidr) ?? '');
    if (free === undefined) return undefined;
    const parts = 2 ** (Number(data['mask']) - free.prefixLength);
    return parts >= nodeCount(index) && replaceNetworkFix(index, 'pod', cidr);
  },
});
