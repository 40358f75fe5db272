import { filterFix } from '../../support/firewalls.ts';
import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';

/**
 * Unicast VRRP is not reported, because keepalived then checks the sender itself
 * (`vrrp_check_unicast_src`).
 */
export const rule = ruleOnVip({
  id: 'security/vrrp-no-filter',
  severity: 'warning',
  title: 'Anyone can take over the VIP',
  says: {
    open: 'Any host on the same network segment can take over “{endpoint}”. VRRP uses multicast without a password, and the hosts have no firewall rules.',
  },
  why: 'VRRP 3 has no authentication. Any host that sends advertisements with a higher priority takes over the VIP.',
  remedy: 'Block VRRP from other hosts, or use unicast peers.',
  references: [references.keepalivedConf, references.vrrp],
  wrong: ({ endpoint, settings: { vrrpVersion, authentication } }, { index }) => {
    const hasPassword = vrrpVersion === 2 && authentication;
    const isOpen = index.topology.network.hostFirewall === false && !endpoint.unicast;
    return isOpen && !hasPassword && endpoint.members.length > 0;
  },
  fix: filterFix,
});
