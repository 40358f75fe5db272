import { rangeContains } from '../../../../design/model/network/address-range.ts';
import { ruleOnVirtualIp } from '../../support/rule-on.ts';
import { vipAddressForRule, unusedVipAddressFix } from '../../support/virtual-ips.ts';

export const rule = ruleOnVirtualIp({
  id: 'lb/vip-dhcp',
  severity: 'info',
  title: 'VIP in a DHCP range',
  says: {
    inside:
      '“{endpoint}” uses {address}, which is in the DHCP range {range}, so the DHCP server could assign it to another host.',
  },
  why: 'The DHCP server treats the VIP as a free address. If it hands the address out, two hosts respond on it.',
  remedy: 'Exclude the address on the DHCP server, or choose one outside the range.',
  field: 'address',
  references: ['RFC 2131, section 3.1 (a server allocates any address of its pool)'],
  needs: { address: vipAddressForRule },
  wrong: (_, { index, address }) => {
    const range = index.topology.network.dhcpRanges.find((each) => rangeContains(each, address));
    return range !== undefined && { data: { address, range } };
  },
  // The fix moves the VIP, because the range is set on the DHCP server. The runbook says what to
  // exclude there.
  fix: unusedVipAddressFix,
});
