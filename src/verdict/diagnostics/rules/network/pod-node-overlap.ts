import { hostsInPodNetwork } from '../../../conditions/overlaps.ts';
import { replaceNetworkFix } from '../../support/overlaps.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...hostsInPodNetwork,
  severity: 'error',
  title: 'Pod and host networks overlap',
  says: {
    subnet:
      'Pod network {cidr} and host subnet {subnet} overlap, so hosts in that range may be unreachable from the nodes.',
    hosts:
      'Pod network {cidr} contains the addresses of {hosts}, so nodes may be unable to reach those addresses.',
  },
  why: 'Every node routes traffic for the pod network into the overlay network, so packets for hosts in that range never leave the node.',
  remedy: 'Choose a pod network that no host, router or other site uses.',
  remedies: {
    hosts: 'If an address is mistyped, correct it. Otherwise choose another pod network.',
  },
  field: 'podSubnets',
  references: [
    'Kubernetes, Cluster Networking: https://kubernetes.io/docs/concepts/cluster-administration/networking/',
  ],
  fix: (index, _, { data }) => replaceNetworkFix(index, 'pod', String(data['cidr'])),
});
