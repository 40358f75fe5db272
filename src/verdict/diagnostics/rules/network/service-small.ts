import { smallServiceNetwork, serviceNetworkLimits } from '../../../conditions/kubeadm.ts';
import { replaceNetworkFix } from '../../support/overlaps.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  addresses: {
    value: serviceNetworkLimits.addresses,
    about: { en: 'minimum number of addresses in a service network' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'network/service-small',
  severity: 'error',
  thresholds,
  title: 'Service network too small',
  says: {
    tooSmall:
      'Service network {cidr} has {count} {count|address|addresses}, but kubeadm requires at least {fewest}.',
  },
  why: 'Cluster DNS uses the tenth address in the service network, so kubeadm rejects a network that is too small to have one.',
  remedy: 'Choose a service network with room for every service, such as a /16.',
  brief: { en: 'the service network {cidr} is too small' },
  references: ['kubernetes/kubernetes, kubeadm constants: MinimumAddressesInServiceSubnet'],
  wrong: smallServiceNetwork,
  fix: (index, _, { data }) => replaceNetworkFix(index, 'service', String(data['cidr'])),
});
