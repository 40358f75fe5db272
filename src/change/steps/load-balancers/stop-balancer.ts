import { onHost } from '../../../bundle/shell/remote.ts';
import { byHand, stepCommands } from '../../../bundle/shell/step.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import type { Topology, VipEndpoint } from '../../../design/model/topology.ts';
import type { SiteHost } from '../../../design/site/site-host.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { ownConfigTest } from '../../host-changes/config-edit.ts';
import { balancerConfigPaths, type BalancerProgram } from '../../host-changes/host-parts.ts';
import { filesOfHost } from '../../compare/host-files.ts';

const texts = localizedTexts({
  instance:
    'If you wrote or extended the keepalived config on {host}, the plan does not stop keepalived. Remove the `vrrp_instance` with {addresses} yourself, and reload keepalived. If it has no other instance, stop and disable it.',
  port: 'If you wrote or extended the {program} config on {host}, the plan does not stop {program}. Remove the section that listens on port {port} yourself, and reload {program}. If it serves nothing else, stop and disable it.',
  back: 'If you changed or stopped {program} on {host} yourself, undo that now.',
  question:
    'This step releases the VIP {addresses}, and stops keepalived on the hosts where Quorate wrote its config. Clients that still use this address lose access to the API.',
});

/** Takes a program of a load balancer out of the cluster's service. */
export interface BalancerStop {
  /** For a config that is not Quorate's, and may serve other things. */
  readonly task: PlanItem;
  /** A command for the host, which stops the program only if its config is Quorate's. */
  readonly stop: string;
  /** A command for the host, which fails while the program serves the cluster. */
  readonly isOut: string;
  readonly undo: readonly PlanItem[];
}

const addressesOfVips = (vips: readonly VipEndpoint[]): string[] =>
  vips.flatMap(({ address }) => canonicalIp(address) ?? []);

export const askBeforeVipGoes = (vips: readonly VipEndpoint[]): Message =>
  message(texts.question, { addresses: addressesOfVips(vips) });

/**
 * @param design the design in which the program runs on `at`
 * @param vips those that keepalived must give up
 */
export function planBalancerStop(
  draft: PlanDraft,
  design: Topology,
  at: SiteHost,
  program: BalancerProgram,
  vips: readonly VipEndpoint[] = [],
): BalancerStop {
  const { id } = at.host;
  const config = balancerConfigPaths[program];
  const isVrrp = program === 'keepalived';
  const addresses = addressesOfVips(vips);
  const port = String(draft.siteOf(design).hostById.get(id)?.loadBalancer?.port ?? '');
  const word = isVrrp ? addresses.join('|') || 'vrrp_instance' : `(bind|listen) .*${port}`;
  const isConfigured = `grep -qswE "^[^#]*(${word})" ${config}`;
  // Once the operator has removed the cluster's part, the rest of the config is not Quorate's.
  const isOwn = `${ownConfigTest(program, draft.installed.lastFilesWith(config, id) ?? filesOfHost(design, id))} && ${isConfigured}`;
  const isOut = isVrrp
    ? `state=$(systemctl show -p ActiveState keepalived) && ! { [ "$state" = ActiveState=active ] && ${isConfigured}; } && held=$(ip -o address) && ! echo "$held" | grep -wE "${word}"`
    : `ports=$(ss -Hltnp "sport = :${port}") && ! echo "$ports" | grep ${program}`;
  const data = { host: at.name, program, addresses, port };
  const isBack = `${isOwn} || ! { ${isOut}; }`;
  return {
    task: byHand(
      isVrrp ? texts.instance : texts.port,
      data,
      stepCommands(onHost(at, `${isOwn} || { ${isOut}; }`)),
    ),
    stop: `if ${isOwn}; then systemctl disable --now ${program}; fi`,
    isOut,
    undo: [
      byHand(texts.back, data, stepCommands(onHost(at, isBack))),
      stepCommands(onHost(at, `if ${isOwn}; then systemctl enable --now ${program}; fi`)),
    ],
  };
}

export const balancerStopItems = (at: SiteHost, { task, stop }: BalancerStop): PlanItem[] => [
  task,
  stepCommands(onHost(at, stop)),
];
