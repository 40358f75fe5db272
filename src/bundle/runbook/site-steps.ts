import { command } from '../../format/shell.ts';
import { vipMembers, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { canonicalIp } from '../../design/model/ip.ts';
import type { VipEndpoint } from '../../design/model/topology.ts';
import { preempts, vrrpSettings } from '../../design/model/vrrp-settings.ts';
import { checkTakeover } from '../../design/model/vrrp-times.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { asking, commands, say } from '../shell/step.ts';
import { networkItems } from './network-items.ts';
import { installOn, onHost, vrrpPasswordFile } from '../shell/remote.ts';
import { isInstalled, type MakeStep } from './step.ts';
import { registryItems } from './registry-items.ts';
import type { BundleFile } from '../exporter.ts';
import { fileAt, pathsOn } from '../files.ts';
import { hostChecksPath } from '../host-checks.ts';
import { addressProgram, checkAddressIsFree } from './free-address.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { isRoot } from '../../design/site/access.ts';

export const preflightStep: MakeStep = (context) => {
  const { site, index } = context;
  const first = site.hosts[0];
  if (first === undefined) return undefined;
  const testsDisk = site.hosts.some(({ etcd }) => etcd !== undefined);
  const vips = index.topology.endpoints.flatMap((endpoint) =>
    endpoint.kind === 'vip' || endpoint.kind === 'kube-vip'
      ? (canonicalIp(endpoint.address) ?? [])
      : [],
  );
  const holder = site.loadBalancers[0] ?? site.controlPlanes[0] ?? first;
  return {
    title: { en: 'Check the hosts' },
    run: [
      isRoot(site.access)
        ? say({
            en: 'All commands of this runbook run on your own machine, in the folder of this bundle. They use ssh as root.',
          })
        : say(
            {
              en: 'All commands of this runbook run on your own machine, in the folder of this bundle. They use ssh as {user}, and sudo on the hosts, which must not ask for a password.',
            },
            { user: inlineCode(site.access.user) },
          ),
      ...registryItems(context),
      say(
        testsDisk
          ? {
              en: 'The script prints one line for each host. On the hosts of etcd members, install `fio` first. It tests the disk, for up to a minute a host.',
            }
          : { en: 'The script prints one line for each host.' },
      ),
      commands(`sh ${hostChecksPath}`),
      ...networkItems(context),
    ],
    check: [
      say({ en: 'Every host is “ready”. Otherwise the line says what is wrong.' }),
      ...vips.flatMap((vip) => [
        say(
          {
            en: 'The VIP is not in use yet, so there must be no reply. {host} needs {program} for this.',
          },
          { host: holder.name, program: addressProgram(vip) },
        ),
        commands(onHost(holder, checkAddressIsFree(vip, holder))),
      ]),
    ],
    undo: [say({ en: 'Nothing to roll back.' })],
  };
};

export const certificatesStep: MakeStep = (_context, written) => {
  if (!written.some(({ path }) => path === 'pki/gen-certs.sh')) return undefined;
  return {
    title: { en: 'etcd certificates' },
    run: [
      say({
        en: 'Run this on your own machine. The CA key stays in `pki/out`. Store it offline afterwards.',
      }),
      commands('sh pki/gen-certs.sh'),
    ],
    check: [commands('sh checks/verify.sh')],
    undo: [commands('rm -r pki/out hosts/*/etc/etcd/pki hosts/*/etc/kubernetes/pki')],
  };
};

export const loadBalancerStep: MakeStep = ({ site, index }, written) => {
  const hosts = site.loadBalancers
    .filter((at) => isInstalled(at, written))
    // The first load balancer that starts takes the VIP, and keeps it if there is no preemption.
    .toSorted((a, b) => (b.loadBalancer?.priority ?? 0) - (a.loadBalancer?.priority ?? 0));
  if (hosts.length === 0) return undefined;
  const guarded = hosts.filter((at) => pathsOn(at, written).has('/etc/keepalived/keepalived.conf'));
  const [holder, next] = guarded;
  const front = site.endpoint.addresses[0];
  const [vip] = index.vipsOf.get(holder?.loadBalancer?.id ?? '') ?? [];
  const seconds = vip === undefined ? undefined : failoverSeconds(index, vip);
  const wait = (seconds ?? 9) + 1;
  const returns = vip !== undefined && preempts(vrrpSettings(vip));
  return {
    title: { en: 'Load balancers' },
    run: [
      ...(hosts.some((at) => usesPassword(at, written))
        ? [
            say(
              {
                en: 'Choose a VRRP password of 1 to 8 letters or digits, and save it in `{vrrpPasswordFile}` on each host, readable only by root. install.sh reads it from there. The bundle contains no password.',
              },
              { vrrpPasswordFile },
            ),
            asking(
              ...hosts
                .filter((at) => usesPassword(at, written))
                .map((at) =>
                  onHost(
                    at,
                    `umask 077; mkdir -p /etc/keepalived; printf "VRRP password: " >&2; read -r word; printf "%s\\n" "$word" >${vrrpPasswordFile}`,
                  ),
                ),
            ),
          ]
        : []),
      holder === undefined
        ? say({
            en: 'Install one host at a time. Each takes some minutes, because packages are installed.',
          })
        : say({
            en: 'Install one host at a time, highest priority first. The first one takes the VIP. Each takes some minutes, because packages are installed.',
          }),
      commands(...hosts.flatMap((at) => installOn(at))),
    ],
    check: [
      commands(
        // keepalived takes the VIP only after it has waited for others.
        ...(holder === undefined ? [] : [`sleep ${wait}`]),
        ...hosts.map((at) => onHost(at, 'curl -fsS http://127.0.0.1:8404/alive && ip -br address')),
      ),
      ...(holder === undefined || front === undefined
        ? []
        : [
            say({
              en: 'Exactly one host shows the VIP. The port accepts the connection and closes it again, because there is no master yet.',
            }),
            commands(command('nc', '-v', '-w', 3, front, site.endpoint.port)),
          ]),
      ...(holder === undefined || next === undefined || seconds === undefined
        ? []
        : [
            say(
              returns
                ? {
                    en: 'Test a failover now, before the cluster is in use. The VIP leaves {holder} within {seconds} s. It returns when the load balancer is back.',
                  }
                : {
                    en: 'Test a failover now, before the cluster is in use. The VIP leaves {holder} within {seconds} s.',
                  },
              { holder: holder.name, seconds },
            ),
            commands(
              onHost(holder, `systemctl stop ${holder.loadBalancer?.software ?? 'haproxy'}`),
              `sleep ${wait}`,
              ...guarded.map((at) => onHost(at, 'ip -br address')),
              onHost(holder, `systemctl start ${holder.loadBalancer?.software ?? 'haproxy'}`),
            ),
            ...(returns
              ? []
              : [
                  say(
                    {
                      en: 'The VIP stays on {next} (nopreempt). Move it back, because later drills expect {holder} to hold it.',
                    },
                    { next: next.name, holder: holder.name },
                  ),
                  commands('sleep 10', onHost(next, 'systemctl restart keepalived')),
                ]),
          ]),
    ],
    undo: [
      ...(holder === undefined
        ? []
        : [
            say({
              en: 'Stop the standby first, then the VIP holder. After that, no host holds the VIP.',
            }),
          ]),
      commands(
        ...hosts
          .toReversed()
          .map((at) =>
            onHost(
              at,
              `systemctl disable --now ${guarded.includes(at) ? 'keepalived ' : ''}${at.loadBalancer?.software ?? 'haproxy'}`,
            ),
          ),
      ),
    ],
  };
};

/** Whether install.sh of a host asks for the password of its VIPs. */
function usesPassword(at: SiteHost, written: readonly BundleFile[]): boolean {
  const script = fileAt(`${at.folder}/install.sh`, written);
  return script?.content.includes(vrrpPasswordFile) === true;
}

/**
 * Seconds, rounded up, until the VIP has left a failed load balancer. Undefined if it never does.
 */
function failoverSeconds(index: TopologyIndex, vip: VipEndpoint): number | undefined {
  const [first, second] = vipMembers(index, vip)
    .map(({ priority }) => priority)
    .toSorted((a, b) => b - a);
  if (first === undefined || second === undefined) return undefined;
  const takes = checkTakeover(vrrpSettings(vip), first, second);
  return takes === undefined ? undefined : Math.ceil(takes.max);
}
