import { vipUsesHostAddress } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';
import { vipAddressForRule, unusedVipAddressFix } from '../../support/virtual-ips.ts';

export const rule = defineRule({
  ...vipUsesHostAddress,
  severity: 'error',
  title: 'VIP is already a host’s address',
  says: {
    conflict: '“{endpoint}” uses {address}, which conflicts with the address of host “{host}”.',
  },
  why: 'As soon as another host holds the VIP, two hosts have the same address, and clients could reach either one.',
  remedy: 'Choose a VIP address that is not assigned to any host.',
  field: 'address',
  brief: { en: '{first} and {host} have the same address' },
  references: [references.kubeadmConsiderations, references.keepalivedConf],
  needs: { address: vipAddressForRule },
  fix: unusedVipAddressFix,
});
