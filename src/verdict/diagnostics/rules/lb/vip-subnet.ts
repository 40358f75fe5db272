import { vlanSplitOf } from '../../../../design/graph/vip-vlans.ts';
import { vipOutsideSubnet } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { ruleOnVirtualIp } from '../../support/rule-on.ts';
import { unusedVipAddressFix } from '../../support/virtual-ips.ts';

/**
 * Reports a VIP outside the subnet of a member. Without a declared subnet, it assumes the VIP's
 * prefix length within one zone, otherwise /24 or /64. Skips members of the other IP family, which
 * network/family-mismatch reports.
 */
export const rule = ruleOnVirtualIp({
  id: 'lb/vip-subnet',
  asksFront: ['apart', 'vlans'],
  severity: 'error',
  title: 'VIP outside its members’ subnet',
  says: {
    outside:
      '{address} of “{endpoint}” is not in the subnet of {hosts} ({subnet}), so it cannot move there.',
    assumed:
      '{address} of “{endpoint}” is not in the subnet of {hosts}. No subnet is set, so {subnet} is assumed.',
    apart:
      'The members of “{endpoint}” are in different subnets. Whatever its address is, it cannot move to {hosts}.',
    vlans:
      'The members of “{endpoint}” are on different VLANs ({ids}), so it cannot fail over to {hosts}.',
  },
  why: 'VRRP and gratuitous ARP work only within one layer-2 segment. In another subnet, a host can hold the VIP, but no router sends packets to it.',
  remedy:
    'Choose an address in the members’ subnet, or enter the correct subnet or prefix length. For BGP, use “Your own load balancer”.',
  remedies: {
    apart:
      'Use an endpoint that needs no common subnet: a DNS name, your own load balancer, or a proxy on each node.',
    vlans: 'Put these hosts on one VLAN, or use a DNS name or your own load balancer.',
  },
  field: 'address',
  references: [references.kubeadmConsiderations, references.vrrp],
  wrong: vipOutsideSubnet,
  // Another address does not join two VLANs.
  fix: (vip, context) =>
    vlanSplitOf(context.index, vip) ? undefined : unusedVipAddressFix(vip, context),
});
