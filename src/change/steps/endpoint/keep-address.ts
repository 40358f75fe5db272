import { balancersStoppedCheck, waitForVipHolders } from '../../../bundle/procedures/balancers.ts';
import { onAll, onHost } from '../../../bundle/shell/remote.ts';
import {
  byHand,
  commandsWithOutput,
  failureHint,
  stepCommands,
  stepReminder,
  stepText,
} from '../../../bundle/shell/step.ts';
import { controlPlaneBackendsOf } from '../../../design/graph/topology-index.ts';
import { isPlainKubeadm } from '../../../design/model/control-plane/installer.ts';
import { canonicalIp, ipFamily } from '../../../design/model/network/ip.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import { isOnlyAName } from '../../../design/model/schema/endpoint-traits.ts';
import { vrrpCheckTimers } from '../../../design/model/default-timers.ts';
import type { Topology, VipEndpoint } from '../../../design/model/topology.ts';
import { vrrpSettings } from '../../../design/model/load-balancing/vrrp-settings.ts';
import type { SiteHost } from '../../../design/site/site-host.ts';
import { urlHost } from '../../../design/site/site.ts';
import { command } from '../../../format/shell.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { withAddedElements, withoutElements } from '../../designs/intermediate-design.ts';
import { designForConfigFiles } from '../../designs/design-for-config-files.ts';
import { livingMaster, livingMasters } from '../../cluster-state/living-hosts.ts';
import { withAddressesOf, type KeptAddress } from '../../obstacles/kept-address.ts';
import { nodeName } from '../../../design/diff/match-elements.ts';
import { apiHostAndPort, waitForApiAt } from './api-responds.ts';
import { vipHolderHosts } from './endpoint-programs.ts';
import { installScriptCall } from '../../host-changes/install-items.ts';
import { changesOnHosts } from '../../output/step-changes.ts';
import { verifyLateHost } from '../nodes/forget-key.ts';
import { planInstallation } from '../files/install-files.ts';

const texts = localizedTexts({
  addTitle: 'Give {host} the second address {own}',
  add: 'Add {own} permanently to the network settings of {host}, on the interface that has {address}. Keep {address} for now. Make sure that no other device uses {own}.',
  compare: 'This command shows what the next step changes on {host}.',
  added:
    '{host} must have both addresses, and be able to reach the masters from {own}. If a firewall allows only {address}, allow {own} too.',
  bound:
    'No process on {host} may bind specifically to {address}, because it would fail to start while another host holds the VIP. Make it listen on all addresses, for example with `bind *:6443`, or set `{setting}=1` permanently.',
  noKeepalived:
    'keepalived must not be running on {host} yet. It can start only after the address has been released.',
  undoAdd: 'Remove {own} from the network settings of {host}.',
  title: 'Make {address} the VIP',
  shortOutage:
    'The API is unavailable at {address} for about {seconds} s after you remove this address from {host}. If you reboot the host to apply the change, add the reboot time. Workloads keep running.',
  longOutage:
    'The API is unavailable at {address} from the moment you remove this address from {host} until about {seconds} s after install.sh finishes on that host. Workloads keep running, but Kubernetes can evict pods after five minutes.',
  otherServices:
    'All other services at {address}, including SSH, are also interrupted. Later, the VIP can fail over to a host that does not run those services. Point their clients to {own} first.',
  holdBack: 'keepalived must not start while {host} has {address} as its own address:',
  watch: 'This command starts keepalived as soon as {host} has released the address:',
  remove:
    'Permanently remove {address} from the network settings of {host}, and apply the change. Use the host’s console, or log in at {own}. Then continue immediately. If the API has a DNS name, it must still point to {address}.',
  check: 'keepalived is running, exactly one host holds the VIP, and the API responds on the VIP.',
  reboot:
    'Once another load balancer shares the VIP, reboot {host} and check that only one host has {address}. The plan cannot detect whether the network settings or DHCP will restore the old address after a reboot.',
  undoFirst:
    'The next commands stop keepalived. The API is then unavailable at {address} until {host} has this address again.',
  undo: 'Add {address} back to the network settings of {host}, and apply the change. Keep {own}.',
});

const dropIns = '/etc/systemd/system/keepalived.service.d';
const startCondition = `${dropIns}/20-wait-for-address.conf`;
const watcher = 'quorate-start-vip';
const stopWatcher = `{ ! systemctl is-active --quiet ${watcher} || systemctl stop ${watcher}; }`;
const removeCondition = `rm -f ${startCondition} && systemctl daemon-reload`;
const keepalivedRuns = 'systemctl is-active keepalived';
const hasIp = (address: string): string => `ip -o address show to ${address} | grep -q inet`;

/**
 * Plans two steps that turn a load balancer's own address into a VIP. The operator changes the
 * network settings by hand, because they differ between systems. All commands log in at the host's
 * new address.
 */
export function planAddressToVip(draft: PlanDraft, kept: KeptAddress): void {
  const after = withVipAsEndpoint(draft, kept);
  const files = designForConfigFiles(
    draft,
    withAddedElements(after, draft.goal, addableVipMembers(draft, kept.vip)),
  );
  const at = draft.siteOf(files).hostById.get(kept.after.id);
  if (at === undefined) return;
  addSecondAddress(draft, at, kept.address, files);
  switchToVip(draft, at, kept, files, after);
}

function addSecondAddress(draft: PlanDraft, at: SiteHost, address: string, files: Topology): void {
  const data = { host: at.name, own: at.address ?? '', address };
  // Also checks the old address, which proves that the new one leads to this load balancer.
  const hasBoth = onHost(at, `${hasIp(data.own)} && ${hasIp(address)}`);
  const backends = controlPlaneBackendsOf(draft.index, at.loadBalancer?.id ?? '');
  const reachesMasters = livingMasters(draft)
    .filter(({ host }) => backends.some(({ component }) => component.host === host.id))
    .map(({ name, address: host = name }) => {
      const url = `https://${apiHostAndPort({ host, port: draft.now.cluster.apiServerPort })}/readyz`;
      return onHost(at, command('curl', '-ksS', '-m', 10, '--interface', data.own, url));
    });
  draft.add({
    kind: 'add-address',
    title: message(texts.addTitle, data),
    hosts: [at.host.id],
    run: [
      byHand(texts.add, data, stepCommands(hasBoth)),
      verifyLateHost(at),
      stepText(texts.compare, data),
      commandsWithOutput(...installScriptCall(at, draft.folderOf(files), '--dry-run')),
    ],
    check: [
      failureHint(texts.added, data),
      stepCommands(hasBoth, ...reachesMasters),
      ...boundAddressCheck(at, address),
      failureHint(texts.noKeepalived, data),
      stepCommands(balancersStoppedCheck(at, ['keepalived'])),
    ],
    undo: [stepText(texts.undoAdd, data)],
  });
}

/** Finds a handwritten `bind ADDRESS:6443`. If the design has `nonlocalBind`, install.sh sets it. */
function boundAddressCheck(at: SiteHost, address: string): PlanItem[] {
  if (at.loadBalancer?.nonlocalBind === true) return [];
  const family = ipFamily(address) === 'IPv6' ? 'ipv6' : 'ipv4';
  const setting = `net.${family}.ip_nonlocal_bind`;
  const isAllowed = `[ "$(cat /proc/sys/${setting.replaceAll('.', '/')})" = 1 ]`;
  return [
    failureHint(texts.bound, { host: at.name, address, setting }),
    stepCommands(onHost(at, `${isAllowed} || ! ss -Hltnp | grep -F " ${urlHost(address)}:"`)),
  ];
}

/**
 * Plans the step that installs keepalived while the API still works. A watcher on the host starts
 * it as soon as the operator removes the old address, so the outage waits neither for a download
 * nor for the script.
 */
function switchToVip(
  draft: PlanDraft,
  at: SiteHost,
  { address, vip }: KeptAddress,
  files: Topology,
  after: Topology,
): void {
  const data = { host: at.name, own: at.address ?? '', address, seconds: vipStartupSeconds(vip) };
  const holders = vipHolderHosts(draft, after, vip.id);
  const partners = holders.filter(({ host }) => host.id !== at.host.id);
  const first = planInstallation(draft, files, [at]);
  const others = partners.length === 0 ? undefined : planInstallation(draft, files, partners);
  const master = livingMaster(draft);
  const server = apiHostAndPort({ host: address, port: at.loadBalancer?.port ?? 0 });
  const condition = `[Service]\\nExecCondition=/bin/sh -c \\"! ${hasIp(address)}\\"\\n`;
  const startWhenFree = `while ${hasIp(address)}; do sleep 1; done; systemctl start keepalived`;
  draft.add({
    kind: 'keep-address',
    title: message(texts.title, data),
    hosts: holders.map(({ host }) => host.id),
    after,
    away: [[at.host.id]],
    changes: [
      ...first.changes,
      ...(others?.changes ?? []),
      ...changesOnHosts([at], [startCondition, watcher]),
    ],
    losesApi: true,
    outage: message(isPlainKubeadm(after.cluster) ? texts.shortOutage : texts.longOutage, data),
    warnings: [message(texts.otherServices, data), ...first.warnings],
    run: [
      stepText(texts.holdBack, data),
      stepCommands(
        onHost(
          at,
          `mkdir -p ${dropIns} && printf "${condition}" >${startCondition} && systemctl daemon-reload`,
        ),
      ),
      ...first.run,
      stepText(texts.watch, data),
      stepCommands(
        onHost(
          at,
          `systemctl is-active --quiet ${watcher} || systemd-run --collect --unit ${watcher} sh -c "${startWhenFree}"`,
        ),
      ),
      byHand(
        texts.remove,
        data,
        stepCommands(onHost(at, `${keepalivedRuns} || ! ${hasIp(address)}`)),
      ),
      // Starts keepalived explicitly, in case a reboot has ended the watcher.
      stepCommands(
        onHost(at, `systemctl start keepalived && ${keepalivedRuns}`),
        onHost(at, `${stopWatcher} && ${removeCondition}`),
        waitForVipHolders(1, { address, holders }),
      ),
      ...(others ? [...others.run, ...others.record] : []),
      stepReminder(texts.reboot, data),
    ],
    check: [
      stepText(texts.check),
      ...first.check,
      ...(others?.check ?? []),
      stepCommands(
        onAll(holders, keepalivedRuns),
        waitForVipHolders(1, { address, holders }),
        ...(master ? [waitForApiAt(master, server)] : []),
      ),
    ],
    undo: [
      stepText(texts.undoFirst, data),
      ...(others ? [...others.undoRecord, ...others.undo] : []),
      stepCommands(onHost(at, stopWatcher)),
      ...first.undo,
      stepCommands(onHost(at, removeCondition)),
      stepText(texts.undo, data),
    ],
  });
}

/**
 * Estimates the seconds until the VIP is up: one for the watcher's polling, then the health checks
 * that must pass, then VRRP's wait for another holder.
 */
function vipStartupSeconds(vip: VipEndpoint): number {
  const { checkInterval, advertInterval } = vrrpSettings(vip);
  return Math.ceil(1 + vrrpCheckTimers.rise * checkInterval + 4 * advertInterval);
}

/**
 * Returns the running design with the new VIP. If clients already connect to its address, it
 * replaces their DNS or direct endpoint.
 */
function withVipAsEndpoint({ now, goal, site }: PlanDraft, kept: KeptAddress): Topology {
  const added = withAddedElements(withAddressesOf(now, kept.after), goal, [kept.vip.id]);
  const { host = '', addresses } = site.endpoint;
  const dialled = canonicalIp(host) === undefined ? addresses : [host];
  if (!dialled.includes(kept.address)) return added;
  const names = now.endpoints.filter(isOnlyAName).map(({ id }) => id);
  return { ...withoutElements(added, goal, names), cluster: { ...now.cluster, endpoint: host } };
}

/**
 * Returns the ids of the VIP's load balancers, except those on a new host whose name an old host
 * still has.
 */
function addableVipMembers({ now, goal }: PlanDraft, { members }: VipEndpoint): string[] {
  const waiting = goal.hosts.filter((host) =>
    now.hosts.some((old) => old.id !== host.id && nodeName(old) === nodeName(host)),
  );
  return goal.components
    .filter(({ id, host }) => members.includes(id) && waiting.every((each) => each.id !== host))
    .map(({ id }) => id);
}
