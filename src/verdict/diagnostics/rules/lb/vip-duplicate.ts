import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';
import { unusedVipAddressFix } from '../../support/virtual-ips.ts';
import { duplicateVipAddress } from '../../../conditions/vips.ts';

/**
 * Reports each VIP that has the same address as an earlier one, so that one change fixes each
 * problem.
 */
export const rule = defineRule({
  ...duplicateVipAddress,
  severity: 'error',
  title: 'Duplicate VIP',
  says: {
    duplicate: '“{endpoint}” and “{first}” both use {address}, which causes an address conflict.',
  },
  why: 'Each group of load balancers elects its own VIP holder. If two groups use the same VIP, two hosts respond to ARP requests for it.',
  remedy: 'Give each group of load balancers its own VIP, or merge the groups.',
  field: 'address',
  references: [references.keepalivedConf, references.vrrp],
  fix: unusedVipAddressFix,
});
