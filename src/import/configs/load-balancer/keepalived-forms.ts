import { ipFamily } from '../../../design/model/network/ip.ts';
import type { FileNotes } from '../text/notes.ts';
import { Forms, markUnknownStatements, type Contradiction } from './known-forms.ts';
import { findStatements, lastStatement, type Statement } from './statements.ts';
import { findApiVirtualServer } from './virtual-server.ts';

const seconds = String.raw`([1-9]\d{0,2}|[1-3]\d{3})`;
const weight = 'weight [+-]?(?!25[45])(0|BYTE)';
// Only the commands for a standby are simulated.
const notify = `notify(_backup)? .+
  notify_(master|fault|stop) (/usr)?(/bin/)?((systemctl|docker) (start|restart|reload) (haproxy|nginx)|service (haproxy|nginx) (start|restart|reload)|logger [^;&|]+)`;
const garp = `garp_(master_(delay|refresh|repeat|refresh_repeat)|lower_prio_(delay|repeat))`;
const garpValue = `((?<!(master|refresh)_repeat )0|${seconds})`;
// keepalived drops an address whose label has more than 15 characters.
const virtualAddress = String.raw`(IPV4(/(FEW|3[12]))?|IPV6(/(12[0-8]|1[01]\d|[1-9]\d))?)( (dev DEVICE(?!.* dev )|label [\w.:-]{1,15}|brd IPV4|scope global|preferred_lft 0))*`;

const tables = {
  '': `global_defs
    (vrrp_instance|vrrp_script|vrrp_track_process) WORD
    virtual_server .+`,
  '/global_defs': `(router_id|notification_email_from) .+
    smtp_server (IPV4|DNS)( PORT)?
    script_user NAME( NAME)?
    (enable_script_security|notification_email|vrrp_skip_check_adv_addr|vrrp_check_unicast_src)
    vrrp_strict
    vrrp_version [23]
    max_auto_priority( (-1|[1-9]?[0-9]))?
    smtp_connect_timeout ${seconds}
    vrrp_${garp} ${garpValue}
    vrrp_(garp|gna)_interval [0-9]([.][0-9]{1,6})?`,
  '/vrrp_script': `script .+
    user NAME( NAME)?
    (interval|timeout) ${seconds}
    rise FEW
    fall COUNT
    ${weight}
    init_fail`,
  '/vrrp_track_process': `process WORD
    ${weight}`,
  '/vrrp_instance': `state NAME
    interface DEVICE
    (virtual_router_id|priority) BYTE
    version [23]
    advert_int (BYTE|0(?=[.]0?[1-9]))([.][0-9]{1,3})?
    preempt_delay (1000|[0-9]{1,3}([.][0-9]+)?)
    ${garp} ${garpValue}
    (unicast_src_ip|mcast_src_ip) (IPV4|IPV6)
    (nopreempt|preempt|accept|smtp_alert)
    strict_mode( (on|off))?
    (authentication|unicast_peer|virtual_ipaddress(_excluded)?|track_(script|process|interface))
    ${notify}`,
  '/vrrp_instance/authentication': 'auth_type (PASS|AH)\nauth_pass .+',
  '/vrrp_instance/unicast_peer': 'IPV4|IPV6',
  '/vrrp_instance/virtual_ipaddress': virtualAddress,
  '/vrrp_instance/virtual_ipaddress_excluded': virtualAddress,
  '/vrrp_instance/track_script': `WORD( ${weight})?`,
  '/vrrp_instance/track_process': `WORD( ${weight})?`,
  '/vrrp_instance/track_interface': 'DEVICE',
};

/** The known forms of keepalived.conf. The verdict asks about every `virtual_server` of the API. */
const blocks = new Map<string, Forms | 'any'>([
  ...Object.entries(tables).map(([path, table]) => [path, new Forms(table)] as const),
  ['/global_defs/notification_email', 'any'],
  ['/virtual_server', 'any'],
]);

/** Marks the statements that have no known form, and those that do not fit the others. */
export function markDoubtfulKeepalivedStatements(
  root: readonly Statement[],
  notes: FileNotes,
): void {
  markUnknownStatements(root, blocks, notes);
  for (const contradiction of contradictionsIn(root)) notes.leaveOut(...contradiction);
  const ofApi = findApiVirtualServer(root);
  for (const each of findStatements(root, 'virtual_server'))
    if (each !== ofApi) notes.leaveOut(each.line, 'unjudged', 'virtual_server');
}

const required = new Map([
  ['vrrp_instance', ['interface', 'virtual_router_id']],
  ['vrrp_script', ['script']],
  ['vrrp_track_process', ['process']],
]);

function* contradictionsIn(statements: readonly Statement[]): Generator<Contradiction> {
  const seen = new Set<string>();
  for (const { words, line, block } of statements) {
    const [keyword = ''] = words;
    if (
      !block ||
      !/^(?:global_defs|vrrp_|virtual_ip|track_|unicast_peer|authentication)[a-z_]*$/.test(keyword)
    )
      continue;
    // keepalived joins two such blocks, and Quorate reads one. A repeated instance is a fault.
    const name = words.join(' ');
    if (seen.has(name) && keyword !== 'vrrp_instance') yield [line, 'conflict', keyword];
    seen.add(name);
    for (const needed of required.get(keyword) ?? [])
      if (!lastStatement(block, needed)) yield [line, 'missing-setting', needed];
    if (keyword !== 'vrrp_instance') continue;
    if (lastStatement(block, 'preempt') && lastStatement(block, 'nopreempt'))
      yield [line, 'conflict', 'preempt'];
    const families = block
      .filter((each) => /^(?:\w+_src_ip|unicast_peer|virtual_ipaddress)$/.test(each.words[0] ?? ''))
      .flatMap((each) => each.block?.map((inner) => inner.words[0]) ?? each.words[1])
      .flatMap((address = '') => ipFamily(address.split('/')[0]!) ?? []);
    if (new Set(families).size > 1) yield [line, 'mixed-families', 'vrrp_instance'];
    yield* contradictionsIn(block);
  }
}
