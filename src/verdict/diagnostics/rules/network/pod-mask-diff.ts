import { largePodNetwork, mostMaskBits } from '../../../conditions/kubeadm.ts';
import { podNetworks } from '../../../../design/graph/pod-networks.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  difference: {
    value: mostMaskBits,
    about: { en: 'difference in prefix length between the pod network and a node subnet' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'network/pod-mask-diff',
  severity: 'error',
  thresholds,
  title: 'Pod network too large for its node subnets',
  says: {
    apart:
      'The prefix lengths of pod network {cidr} and its /{mask} node subnets differ by {bits} bits. kubeadm allows at most {most}.',
  },
  why: 'kube-controller-manager tracks node subnets in a bitmap, with one bit for each. kubeadm rejects networks that would make this bitmap too large.',
  remedy: 'Use a smaller pod network, or larger node subnets (node-cidr-mask-size).',
  field: 'podSubnets',
  brief: { en: 'the pod network {cidr} is too large' },
  references: ['kubernetes/kubernetes, kubeadm constants: PodSubnetNodeMaskMaxDiff'],
  wrong: largePodNetwork,
  fix: (index, _, { data }) => {
    const network = podNetworks(index).find(({ cidr }) => cidr === data['cidr']);
    if (network === undefined) return undefined;
    const { option, prefixLength } = network;
    const value = String(prefixLength + thresholds.difference.value);
    const { controllerManagerOptions: options } = index.topology.cluster;
    const others = options.filter(({ name }) => name !== option);
    return {
      suggestion: 'Give each node a /{value}',
      data: { value },
      cluster: { controllerManagerOptions: [...others, { name: option, value }] },
    };
  },
});
