import { largeServiceNetwork, serviceNetworkLimits } from '../../../conditions/kubeadm.ts';
import { replaceNetworkFix } from '../../support/overlaps.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  bits: {
    value: serviceNetworkLimits.bits,
    about: { en: 'maximum number of host bits in a service network' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'network/service-large',
  severity: 'error',
  thresholds,
  title: 'Service network too large',
  says: {
    tooLarge: 'Service network {cidr} is too large. kubeadm accepts a /{largest} or smaller.',
  },
  why: 'Kubernetes tracks allocated service addresses in etcd. kubeadm and kube-apiserver reject networks that are too large to track.',
  remedy: 'Choose a smaller service network, such as a /16, or a /112 for IPv6.',
  field: 'serviceSubnets',
  brief: { en: 'the service network {cidr} is too large' },
  references: ['kubernetes/kubernetes, kubeadm constants: MaximumBitsForServiceSubnet'],
  wrong: largeServiceNetwork,
  fix: (index, _, { data }) => replaceNetworkFix(index, 'service', String(data['cidr'])),
});
