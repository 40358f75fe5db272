import { keepalivedConfPath } from '../../../bundle/load-balancer/keepalived.ts';
import { onHost } from '../../../bundle/shell/remote.ts';
import { failureHint, stepCommands } from '../../../bundle/shell/step.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { vipMemberIds } from '../../../design/model/schema/endpoint-traits.ts';
import { vrrpSettings } from '../../../design/model/load-balancing/vrrp-settings.ts';
import { command } from '../../../format/shell.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { vipHolderHosts } from '../endpoint/endpoint-programs.ts';

/** An awk program that prints the settings of the instance with the address `vip`. */
const printSettings = [
  'function show() { if (mine) print "id=" id, "version=" v, "interval=" t, "password=" (p && v == 2), "unicast=" u }',
  'BEGIN { all = 2 } { sub(/[#!].*/, "") } $1 == "vrrp_version" { all = $2 }',
  '$1 == "vrrp_instance" { show(); mine = p = u = 0; t = 1; v = vip ~ /:/ ? 3 : all }',
  '$1 == "virtual_router_id" { id = $2 } $1 == "version" { v = $2 } $1 == "advert_int" { t = $2 + 0 }',
  '/auth_pass/ { p = 1 } /unicast_peer/ { u = 1 }',
  '{ for (n = 1; n <= NF; n++) if (index($n "/", vip "/") == 1) mine = 1 } END { show() }',
].join(' ');

/**
 * Returns checks that the handwritten configs of a VIP that gets a new holder have the VRRP settings
 * of the running design. The plan does not replace them, and the new holder must agree with them.
 */
export function vrrpPartnerChecks(draft: PlanDraft): PlanItem[] {
  return draft.now.endpoints.flatMap((vip) => {
    const next = draft.goal.endpoints.find(({ id }) => id === vip.id);
    if (vip.kind !== 'vip' || next === undefined) return [];
    const address = canonicalIp(vip.address);
    const holders = vipHolderHosts(draft, draft.now, vip.id).filter(
      ({ host }) => !draft.isDead(host.id),
    );
    const grows = vipMemberIds(next).some((id) => !vip.members.includes(id));
    if (!grows || address === undefined || holders.length === 0) return [];
    const { vrrpVersion, advertInterval, authentication } = vrrpSettings(vip);
    const settings = [
      `id=${vip.virtualRouterId} version=${vrrpVersion} interval=${advertInterval}`,
      `password=${Number(authentication && vrrpVersion === 2)}`,
      // A single holder has no peers to list.
      ...(vip.members.length > 1 ? [`unicast=${Number(vip.unicast)}`] : []),
    ].join(' ');
    const found = command('awk', '-v', `vip=${address}`, printSettings, keepalivedConfPath);
    const agrees = `grep -qs "^. Made by Quorate" ${keepalivedConfPath} || { found=$(${found}) && echo "$found" && echo "$found" | grep -qF "${settings}"; }`;
    return [
      failureHint(
        {
          en: 'keepalived must be using the VRRP settings from the running design: `{settings}`. Otherwise the new load balancer and an existing one would both hold {address}. If the settings differ, enter the actual ones in both designs, then create the plan again.',
        },
        { settings, address },
      ),
      stepCommands(...holders.map((at) => onHost(at, agrees))),
    ];
  });
}
