import { haproxyTimers } from '../../design/model/default-timers.ts';
import { readyPort } from '../load-balancer/haproxy.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps, virtualAddress, vipHostsOf } from '../../design/graph/virtual-ips.ts';
import type { LoadBalancer, VipEndpoint } from '../../design/model/topology.ts';
import { vrrpSettings } from '../../design/model/load-balancing/vrrp-settings.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import type { Site } from '../../design/site/site.ts';
import {
  pipeStdinToHosts,
  onAll,
  retryCommand,
  onHost,
  vrrpPasswordFile,
  installOnHostCommands,
} from '../shell/remote.ts';
import { byHand, stepText, stepCommands, type StepText, type StepCommands } from '../shell/step.ts';

/** A VIP of keepalived or kube-vip, with the hosts that may hold it. */
export interface VipHolders {
  readonly address: string;
  readonly holders: readonly SiteHost[];
}

/** The VIPs of a design that have an address and a host. */
export function vipsWithHolders(index: TopologyIndex, site: Site): VipHolders[] {
  return virtualIps(index).flatMap((vip) => {
    const address = virtualAddress(vip);
    const holders = vipHostsOf(index, vip).flatMap(({ id }) => site.hostById.get(id) ?? []);
    return address === undefined || holders.length === 0 ? [] : [{ address, holders }];
  });
}

/** Returns a command that waits until exactly `count` of the hosts hold the VIP. */
export function waitForVipHolders(count: 0 | 1, { address, holders }: VipHolders): string {
  const found = onAll(holders, `ip -o address show to ${address}`);
  const counted = `[ "$(echo "$found" | grep -c ' inet')" -eq ${count} ]`;
  return `vip_is_right() { found=$(${found}) && ${counted}; } && ${retryCommand('vip_is_right')}`;
}

/** Fails unless the load balancer on the same host responds. */
export const balancerResponds = 'curl -fsS http://127.0.0.1:8404/alive';

/**
 * Fails unless HAProxy on the same host reaches a master. The pause is needed because HAProxy counts
 * each master as up until its first check has failed.
 */
const reachesMaster = `sleep ${haproxyTimers.connect + 1} && curl -fsS http://127.0.0.1:${readyPort}/ready`;

/** Fails unless the load balancers on these hosts respond. */
export function balancersAliveCheck(hosts: readonly SiteHost[]): string {
  return onAll(hosts, balancerResponds);
}

/**
 * Returns a load balancer's systemd units in the order in which to stop them: keepalived first, so
 * that the VIP moves away before the proxy stops.
 */
export function balancerUnits({ software }: LoadBalancer, hasVip: boolean): string[] {
  return hasVip ? ['keepalived', software] : [software];
}

export function stopUnits(at: SiteHost, units: readonly string[]): string {
  return onHost(at, units.map((unit) => `systemctl disable --now ${unit}`).join(' && '));
}

/** Fails while one of the services runs on a host. */
export function balancersStoppedCheck(at: SiteHost, units: readonly string[]): string {
  const stoppedCheck = (unit: string): string =>
    `systemctl show -p ActiveState ${unit} | grep -E "=(inactive|failed)$"`;
  return onHost(at, units.map(stoppedCheck).join(' && '));
}

/**
 * Copies the VRRP password to a new host, if one of its VIPs has one. With a different password,
 * keepalived ignores the advertisements of the others and takes the VIP as well.
 * @param partner a host that already has the password
 */
export function copyVrrpPassword(
  vips: readonly VipEndpoint[],
  at: SiteHost,
  partner: SiteHost | undefined,
): (StepText | StepCommands)[] {
  const hasPassword = vips
    .map((vip) => vrrpSettings(vip))
    .some(({ authentication, vrrpVersion }) => authentication && vrrpVersion === 2);
  if (!hasPassword) return [];
  if (partner === undefined) {
    return [
      byHand(
        {
          en: 'First save a VRRP password of 1 to 8 letters or digits in `{file}` on {host}, readable only by root.',
        },
        { file: vrrpPasswordFile, host: at.name },
        stepCommands(onHost(at, `[ -s ${vrrpPasswordFile} ]`)),
      ),
    ];
  }
  return [
    stepText({ en: 'This host needs the same VRRP password as the other load balancers:' }),
    sendVrrpPassword(partner, at, printPasswordInUse),
  ];
}

const inPrivate = 'mkdir -p /etc/keepalived && umask 077';
const writePassword = `${inPrivate} && cat >${vrrpPasswordFile} && [ -s ${vrrpPasswordFile} ]`;
const random = 'head -c 48 /dev/urandom | base64 | tr -d +/ | cut -c 1-8';
const makePassword = `${inPrivate} && { [ -s ${vrrpPasswordFile} ] || ${random} >${vrrpPasswordFile}; }`;

/** A host that Quorate did not install has the password only in its config. It must be the only one. */
const printPasswordInUse = `cat ${vrrpPasswordFile} || { found=$(sed -n "s/^[[:blank:]]*auth_pass[[:blank:]]*//p" /etc/keepalived/keepalived.conf | cut -c 1-8 | sort -u) && [ "$(echo "$found" | wc -w)" = 1 ] && echo "$found"; }`;

export function sendVrrpPassword(
  partner: SiteHost,
  at: SiteHost,
  print = `cat ${vrrpPasswordFile}`,
): StepCommands {
  return stepCommands(`${onHost(partner, print)} | ${onHost(at, writePassword)}`);
}

/**
 * Returns commands that create the VRRP password on `partner` if it has none, and copy it to
 * `hosts`. Unlike in {@link createVrrpPassword}, a script can choose the hosts at run time, and
 * they can include `partner`.
 */
export function shareVrrpPassword(partner: SiteHost, hosts: readonly SiteHost[]): StepCommands {
  return stepCommands(
    `password=$(${onHost(partner, `${makePassword} && cat ${vrrpPasswordFile}`)})`,
    `echo "$password" | ${pipeStdinToHosts(hosts, writePassword)}`,
  );
}

/** Makes a VRRP password on the first host, unless it has one, and gives it to the others. */
export function createVrrpPassword([first, ...others]: readonly SiteHost[]): (
  | StepText
  | StepCommands
)[] {
  if (first === undefined) return [];
  const file = vrrpPasswordFile;
  return [
    stepText(
      {
        en: 'These commands generate a VRRP password in `{file}` on {name}, and copy it to the other load balancers. To choose your own, save 1 to 8 letters or digits in that file first. The bundle does not contain a password.',
      },
      { file, name: first.name },
    ),
    stepCommands(onHost(first, makePassword)),
    ...others.map((at) => sendVrrpPassword(first, at)),
  ];
}

export interface NewBalancer {
  readonly at: SiteHost;
  readonly balancer: LoadBalancer;
  readonly vips: readonly VipEndpoint[];
  /** The load balancer's VIPs, each with the holders that run after this step. */
  readonly held: readonly VipHolders[];
  /** A working load balancer that shares its VIPs. */
  readonly partner: SiteHost | undefined;
  /** The bundle's folder, ending with `/`. */
  readonly folder?: string;
}

/**
 * Returns the steps that install a new load balancer. The configs of its peers must already list
 * it.
 */
export function installBalancerSteps({
  at,
  balancer,
  vips,
  held,
  partner,
  folder,
}: NewBalancer): Record<'run' | 'check' | 'undo', (StepText | StepCommands)[]> {
  const hasVip = vips.length > 0;
  return {
    run: [
      ...copyVrrpPassword(vips, at, partner),
      stepCommands(...installOnHostCommands(at, folder)),
    ],
    check: [
      hasVip
        ? stepText({ en: 'The load balancer responds, and exactly one host has the VIP.' })
        : stepText({ en: 'The load balancer responds.' }),
      stepCommands(
        balancersAliveCheck([at]),
        ...(balancer.software === 'haproxy' ? [onHost(at, reachesMaster)] : []),
        ...(hasVip ? [onHost(at, 'systemctl is-active keepalived')] : []),
        ...held.map((each) => waitForVipHolders(1, each)),
      ),
    ],
    undo: [stepCommands(stopUnits(at, balancerUnits(balancer, hasVip)))],
  };
}
