import { vipMembers, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { VipEndpoint } from '../../design/model/topology.ts';
import { isPreempting, vrrpSettings } from '../../design/model/load-balancing/vrrp-settings.ts';
import { takeoverTimeAfterFailedCheck } from '../../design/model/load-balancing/vrrp-takeover-times.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt, hostFilesByPath } from '../files.ts';
import {
  stopUnits,
  balancerUnits,
  balancersAliveCheck,
  vipsWithHolders,
  waitForVipHolders,
  createVrrpPassword,
} from '../procedures/balancers.ts';
import {
  installOnHostCommands,
  installInParallel,
  onAll,
  onHost,
  retryCommand,
  runOnHosts,
  uploadHostFolders,
  vrrpPasswordFile,
} from '../shell/remote.ts';
import { stepCommands, failureHint, stepText, type StepItem } from '../shell/step.ts';
import { hasInstallScript, type MakeStep } from './step.ts';

/**
 * Returns the load balancer hosts, and in `guarded` those with keepalived. Highest priority comes
 * first, because without preemption, the first host to start keeps the VIP.
 */
function balancersOf({ site }: ExportContext, written: readonly BundleFile[]) {
  const hosts = site.loadBalancers
    .filter((at) => hasInstallScript(at, written))
    .toSorted((a, b) => (b.loadBalancer?.priority ?? 0) - (a.loadBalancer?.priority ?? 0));
  const guarded = hosts.filter((at) =>
    hostFilesByPath(at, written).has('/etc/keepalived/keepalived.conf'),
  );
  return { hosts, guarded };
}

const softwareOf = ({ loadBalancer }: SiteHost): string => loadBalancer?.software ?? 'haproxy';

export const loadBalancerStep: MakeStep = (context, written) => {
  const { hosts, guarded } = balancersOf(context, written);
  if (hosts.length === 0) return undefined;
  const [holder] = guarded;
  const others = hosts.filter((at) => at !== holder);
  const stopCommands = (at: SiteHost): string[] =>
    at.loadBalancer === undefined
      ? []
      : [stopUnits(at, balancerUnits(at.loadBalancer, guarded.includes(at)))];
  return {
    title: { en: 'Load balancers' },
    role: 'balancers',
    run: [
      ...createVrrpPassword(hosts.filter((at) => usesVrrpPassword(at, written))),
      // No host changes before all have passed their checks, which find a lost port or VIP.
      ...(hosts.length > 1
        ? [
            stepCommands(
              uploadHostFolders(hosts),
              runOnHosts(hosts, './$host/install.sh --dry-run >/dev/null'),
            ),
          ]
        : []),
      ...(holder === undefined
        ? [stepCommands(...installInParallel(hosts))]
        : [
            stepText({
              en: 'Install the host with the highest priority first, because it takes the VIP. Then wait briefly, so that the check can detect whether another host also claims the VIP.',
            }),
            stepCommands(
              ...installOnHostCommands(holder),
              ...installInParallel(others),
              'sleep 10',
            ),
          ]),
    ],
    check: [stepCommands(retryCommand(balancersAliveCheck(hosts))), ...vipChecks(context, guarded)],
    undo: [
      ...(holder === undefined
        ? []
        : [
            stepText({
              en: 'Stop the standby first, then the VIP holder. After that, no host holds the VIP.',
            }),
          ]),
      stepCommands(...hosts.toReversed().flatMap(stopCommands)),
    ],
  };
};

function vipsOn(index: TopologyIndex, { loadBalancer }: SiteHost): readonly VipEndpoint[] {
  return index.vipsOf.get(loadBalancer?.id ?? '') ?? [];
}

/** Whether keepalived on one of `hosts` has a check that fails until a master runs. */
export function vipWaitsForApi(index: TopologyIndex, hosts: readonly SiteHost[]): boolean {
  return hosts
    .flatMap((at) => vipsOn(index, at))
    .some((vip) => !['load-balancer', 'none'].includes(vrrpSettings(vip).check));
}

function vipChecks(context: ExportContext, guarded: readonly SiteHost[]): StepItem[] {
  if (guarded.length === 0) return [];
  if (vipWaitsForApi(context.index, guarded)) {
    return [
      stepText({
        en: 'keepalived is running. Its health check fails until a master is up, so the VIP may not be assigned yet.',
      }),
      stepCommands(onAll(guarded, 'systemctl is-active keepalived')),
    ];
  }
  return [
    stepText({ en: 'Exactly one host has the VIP.' }),
    failureHint({
      en: 'If several hosts have the VIP, allow VRRP (IP protocol 112) between them. If none has it, see `journalctl -u keepalived`.',
    }),
    stepCommands(...waitForOneVipHolder(context, guarded)),
  ];
}

/** Returns commands that wait until exactly one of `hosts` holds each of their VIPs. */
function waitForOneVipHolder({ index, site }: ExportContext, hosts: readonly SiteHost[]): string[] {
  return vipsWithHolders(index, site)
    .map((vip) => ({ ...vip, holders: vip.holders.filter((at) => hosts.includes(at)) }))
    .filter(({ holders }) => holders.length > 0)
    .map((vip) => waitForVipHolders(1, vip));
}

/** Whether install.sh of a host reads the password of its VIPs. */
export function usesVrrpPassword(at: SiteHost, written: readonly BundleFile[]): boolean {
  return fileAt(`${at.folder}/install.sh`, written)?.content.includes(vrrpPasswordFile) === true;
}

export const failoverDrillStep: MakeStep = (context, written) => {
  const { index } = context;
  const { guarded } = balancersOf(context, written);
  const [holder, next] = guarded;
  const [vip] = holder === undefined ? [] : vipsOn(index, holder);
  const seconds = vip === undefined ? undefined : failoverSeconds(index, vip);
  if (holder === undefined || next === undefined) return undefined;
  if (vip === undefined || seconds === undefined) return undefined;
  const returns = isPreempting(vrrpSettings(vip));
  const start = onHost(holder, `systemctl start ${softwareOf(holder)}`);
  return {
    title: { en: 'Rehearse the failover' },
    rehearsal: true,
    run: [
      stepText(
        returns
          ? {
              en: 'Test a failover now, before the cluster is in use. The VIP fails over from {holder} within {seconds} s, and moves back when that load balancer recovers.',
            }
          : {
              en: 'Test a failover now, before the cluster is in use. The VIP fails over from {holder} within {seconds} s.',
            },
        { holder: holder.name, seconds },
      ),
      stepCommands(
        onHost(holder, `systemctl stop ${softwareOf(holder)}`),
        `sleep ${seconds + 1}`,
        ...waitForOneVipHolder(context, guarded.slice(1)),
        start,
      ),
      ...(returns
        ? []
        : [
            stepText(
              {
                en: 'The VIP stays on {next} (nopreempt). Move it back, because later drills expect {holder} to hold it.',
              },
              { next: next.name, holder: holder.name },
            ),
            stepCommands('sleep 10', onHost(next, 'systemctl restart keepalived')),
          ]),
    ],
    check: [
      stepText({ en: 'Exactly one host has the VIP.' }),
      stepCommands(...waitForOneVipHolder(context, guarded)),
    ],
    undo: [stepCommands(start)],
  };
};

/**
 * Seconds, rounded up, until the VIP has left a failed load balancer. Undefined if it never does.
 */
function failoverSeconds(index: TopologyIndex, vip: VipEndpoint): number | undefined {
  const [first, second] = vipMembers(index, vip)
    .map(({ priority }) => priority)
    .toSorted((a, b) => b - a);
  if (first === undefined || second === undefined) return undefined;
  const takes = takeoverTimeAfterFailedCheck(vrrpSettings(vip), first, second);
  return takes === undefined ? undefined : Math.ceil(takes.max);
}
