import { vipInClusterNetwork } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';
import { vipAddressForRule, unusedVipAddressFix } from '../../support/virtual-ips.ts';

/**
 * Reports nothing if the members' own addresses are also in that network. Then the hosts overlap
 * with it, another VIP does not help, and network/pod-node-overlap or network/service-node-overlap
 * reports it.
 */
export const rule = defineRule({
  ...vipInClusterNetwork,
  severity: 'error',
  title: 'VIP inside a cluster network',
  says: {
    pods: 'The address {address} of “{endpoint}” is in the pod network {cidr}, so nodes cannot use it to reach the API.',
    services:
      'The address {address} of “{endpoint}” is in the service network {cidr}, so nodes cannot use it to reach the API.',
  },
  why: 'On every node, kube-proxy or the network plugin intercepts traffic to the pod and service networks, so nodes cannot reach a VIP in either of them.',
  remedy: 'Choose an address in the hosts’ subnet, outside the pod and service networks.',
  field: 'address',
  references: [
    'Kubernetes, Virtual IPs and Service Proxies: https://kubernetes.io/docs/reference/networking/virtual-ips/',
    references.kubeadmConsiderations,
  ],
  needs: { address: vipAddressForRule },
  fix: unusedVipAddressFix,
});
