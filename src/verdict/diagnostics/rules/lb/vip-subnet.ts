import { vlanSplitOf } from '../../../../design/graph/vip-vlans.ts';
import { vipOutsideSubnet } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';
import { unusedVipAddressFix } from '../../support/virtual-ips.ts';

/**
 * Reports a VIP outside the subnet of a member. Without a declared subnet, it assumes the VIP's
 * prefix length within one zone, otherwise /24 or /64. Skips members of the other IP family, which
 * network/family-mismatch reports.
 */
export const rule = defineRule({
  ...vipOutsideSubnet,
  asksFront: ['apart', 'vlans'],
  severity: 'error',
  title: 'VIP outside its hosts’ subnet',
  says: {
    outside:
      '“{endpoint}” uses {address}, which is not on the same subnet as {hosts} ({subnet}), so the VIP cannot fail over there.',
    assumed:
      '“{endpoint}” uses {address}, which is not on the same subnet as {hosts}, so the VIP cannot fail over there. The design does not specify a subnet, so Quorate assumes {subnet}.',
    apart:
      'The hosts that share “{endpoint}” are in different subnets. Whichever address you choose, the VIP cannot fail over to {hosts}.',
    vlans:
      'The hosts that share “{endpoint}” are on different VLANs ({ids}), so the VIP cannot fail over to {hosts}.',
  },
  why: 'VRRP and gratuitous ARP work only within one layer-2 segment. A host in another subnet can hold the VIP, but routers will not send the VIP’s traffic to it.',
  remedy:
    'Choose an address in the hosts’ subnet, or enter the correct subnet or prefix length. If you announce the address with BGP, use “Your own load balancer”.',
  remedies: {
    apart:
      'Use an endpoint that does not need a shared subnet: a DNS name, your own load balancer, or a proxy on each node.',
    vlans: 'Put these hosts on one VLAN, or use a DNS name or your own load balancer.',
  },
  field: 'address',
  references: [references.kubeadmConsiderations, references.vrrp],
  // Another address does not join two VLANs.
  fix: (vip, context) =>
    vlanSplitOf(context.index, vip) ? undefined : unusedVipAddressFix(vip, context),
});
