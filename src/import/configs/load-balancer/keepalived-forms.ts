import { Forms } from './known-forms.ts';

const seconds = String.raw`\d{1,4}(\.\d+)?`;
const weight = 'weight [+-]?(0|BYTE)';
const notify = 'notify(_master|_backup|_fault|_stop)? .+';
const garp = `garp_(master_(delay|refresh|repeat|refresh_repeat)|lower_prio_(delay|repeat))`;
const virtualAddress = String.raw`IP(/\d{1,3})?( (dev|label) NAME| brd IP| scope global| preferred_lft 0)*`;

const tables = {
  '': `global_defs
    (vrrp_instance|vrrp_script|vrrp_track_process) WORD
    virtual_server .+`,
  '/global_defs': `(router_id|smtp_server|notification_email_from) .+
    script_user NAME( NAME)?
    (enable_script_security|notification_email|vrrp_skip_check_adv_addr|vrrp_check_unicast_src)
    vrrp_strict
    vrrp_version [23]
    max_auto_priority( -?NUMBER)?
    (smtp_connect_timeout|vrrp_${garp}|vrrp_(garp|gna)_interval) ${seconds}`,
  '/vrrp_script': `script .+
    user NAME( NAME)?
    (interval|timeout) ${seconds}
    (rise|fall) COUNT
    ${weight}
    init_fail`,
  '/vrrp_track_process': `process WORD
    ${weight}`,
  '/vrrp_instance': `(state|interface) NAME
    (virtual_router_id|priority) BYTE
    version [23]
    (advert_int|preempt_delay|${garp}) ${seconds}
    (unicast_src_ip|mcast_src_ip) IP
    (nopreempt|preempt|accept|smtp_alert)
    strict_mode( (on|off))?
    (authentication|unicast_peer|virtual_ipaddress(_excluded)?|track_(script|process|interface))
    ${notify}`,
  '/vrrp_instance/authentication': '(auth_type|auth_pass) .+',
  '/vrrp_instance/unicast_peer': 'IP',
  '/vrrp_instance/virtual_ipaddress': virtualAddress,
  '/vrrp_instance/virtual_ipaddress_excluded': virtualAddress,
  '/vrrp_instance/track_script': `WORD( ${weight})?`,
  '/vrrp_instance/track_process': `WORD( ${weight})?`,
  '/vrrp_instance/track_interface': 'NAME',
};

/** The known forms of keepalived.conf. The verdict asks about every `virtual_server` of the API. */
export const keepalivedForms = new Map<string, Forms | 'any'>([
  ...Object.entries(tables).map(([path, table]) => [path, new Forms(table)] as const),
  ['/global_defs/notification_email', 'any'],
  ['/virtual_server', 'any'],
]);
