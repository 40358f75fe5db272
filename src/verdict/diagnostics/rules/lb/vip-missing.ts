import { virtualIps } from '../../../../design/graph/virtual-ips.ts';
import { lacksVipAddress } from '../../../conditions/missing.ts';
import { references } from '../../support/references.ts';
import { ruleOnVirtualIp } from '../../support/rule-on.ts';
import { unusedVipAddressFix } from '../../support/virtual-ips.ts';

export const rule = ruleOnVirtualIp({
  id: 'lb/vip-missing',
  severity: 'error',
  gap: ['missing'],
  unlessUnknown: 'vip-address',
  title: 'VIP without an address',
  says: {
    missing: '“{endpoint}” has no address for clients to use.',
  },
  why: 'Without an address, keepalived and kube-vip have nothing to announce, and clients cannot be configured.',
  remedy: 'Reserve an address in the subnet of the hosts that share the VIP, and enter it.',
  references: [references.kubeadmConsiderations],
  wrong: ({ id }, { design }) =>
    virtualIps(design).some((each) => each.id === id && lacksVipAddress(each)),
  fix: unusedVipAddressFix,
});
