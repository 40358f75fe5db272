import { overlapsWithHostNetwork } from '../../../conditions/overlaps.ts';
import { replaceNetworkFix } from '../../support/overlaps.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'network/service-node-overlap',
  severity: 'error',
  title: 'Service and host networks overlap',
  says: {
    subnet:
      'Service network {cidr} and host subnet {subnet} overlap, so hosts in that range may be unreachable from the nodes.',
    hosts:
      'Service network {cidr} contains the addresses of {hosts}, so nodes may be unable to reach those addresses.',
  },
  why: 'On every node, kube-proxy intercepts traffic to the service network, so the nodes may be unable to reach a host in that range.',
  remedy: 'Choose a service network that no host, router or other site uses.',
  remedies: {
    hosts: 'If an address is mistyped, correct it. Otherwise choose another service network.',
  },
  field: 'serviceSubnets',
  references: [
    'Kubernetes, Cluster Networking: https://kubernetes.io/docs/concepts/cluster-administration/networking/',
  ],
  wrong: (index) => overlapsWithHostNetwork(index, index.topology.cluster.serviceSubnets),
  fix: (index, _, { data }) => replaceNetworkFix(index, 'service', String(data['cidr'])),
});
