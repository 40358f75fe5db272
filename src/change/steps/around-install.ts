/**
 * This file has the extra commands that a running host needs before and after install.sh, and
 * detects the restarts that clients notice.
 */

import { haproxyConfPath } from '../../bundle/load-balancer/haproxy.ts';
import { keepalivedConfPath } from '../../bundle/load-balancer/keepalived.ts';
import { nginxConfPath } from '../../bundle/load-balancer/nginx.ts';
import { dropInPath } from '../../bundle/load-balancer/service-overrides.ts';
import { proxyDropIn } from '../../bundle/proxy.ts';
import {
  vrrpPasswordFile,
  installOnHostCommands,
  onAll,
  onHost,
} from '../../bundle/shell/remote.ts';
import { byHand, stepCommands, stepText } from '../../bundle/shell/step.ts';
import { sameValue } from '../../design/diff/same-value.ts';
import { groupBy } from '../../design/model/group-by.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { imageRegistry } from '../../design/site/images.ts';
import { proxyFile } from '../../design/site/proxy.ts';
import { mirrorsFolder, mirrorsOf } from '../../design/site/registry-mirrors.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { sh } from '../../format/shell.ts';
import type { PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../draft.ts';
import { fileDiffers, withoutComments, type FileTexts } from '../host-files.ts';
import { createVrrpPassword, sendVrrpPassword } from '../../bundle/procedures/balancers.ts';

/** A host that a step updates, with its current (`old`) and new (`wanted`) files. */
export interface HostUpdate {
  readonly at: SiteHost;
  readonly old: FileTexts;
  readonly wanted: FileTexts;
}

const proxyConfigs = { haproxy: haproxyConfPath, nginx: nginxConfPath } as const;
type ProxyProgram = keyof typeof proxyConfigs;

function balancerSoftwareIn(files: FileTexts): ProxyProgram | undefined {
  return (['haproxy', 'nginx'] as const).find((program) => proxyConfigs[program] in files);
}

/**
 * Returns the old program if a load balancer switches between HAProxy and NGINX. It must be stopped
 * first, because it holds the ports.
 */
function replacedSoftwareOf({ at, old, wanted }: HostUpdate): ProxyProgram | undefined {
  const former = balancerSoftwareIn(old);
  return at.loadBalancer && former !== balancerSoftwareIn(wanted) ? former : undefined;
}

/** The commands that install the files of hosts, one host at a time. */
export function installCommands(updates: readonly HostUpdate[], folder: string): string[] {
  const [first, ...others] = hostsWithVrrpChange(updates);
  return updates.flatMap((update) => {
    const { at } = update;
    const former = replacedSoftwareOf(update);
    return [
      ...installOnHostCommands(at, folder, former && `systemctl disable --now ${former}`),
      // Stops keepalived on the other hosts only once the first has its files, so that they keep
      // serving if that fails. Their install.sh starts it again.
      ...(at === first && others.length > 0 ? [onAll(others, 'systemctl stop keepalived')] : []),
    ];
  });
}

/** Starts again what {@link installCommands} stopped. */
export function restartStoppedServices(updates: readonly HostUpdate[]): PlanItem[] {
  const routers = hostsWithVrrpChange(updates).slice(1);
  const commands = [
    ...updates.flatMap((update) => {
      const [former, next] = [replacedSoftwareOf(update), balancerSoftwareIn(update.wanted)];
      if (former === undefined) return [];
      const stop = next === undefined ? '' : `systemctl disable --now ${next}; `;
      return onHost(update.at, `${stop}systemctl enable --now ${former}`);
    }),
    ...(routers.length === 0 ? [] : [onAll(routers, 'systemctl start keepalived')]),
  ];
  return commands.length === 0 ? [] : [stepCommands(...commands)];
}

/**
 * Whether the update restarts the load balancer, which closes its connections. A reload is not
 * enough if the program or its systemd drop-in changes.
 */
export function restartsLoadBalancer(update: HostUpdate): boolean {
  const { at, old, wanted } = update;
  const program = balancerSoftwareIn(old);
  if (at.loadBalancer === undefined || program === undefined) return false;
  const [was, becomes] = [old, wanted].map((files) => withoutComments(files[dropInPath(program)]));
  return program !== balancerSoftwareIn(wanted) || !sameValue(was, becomes);
}

/**
 * Whether a host uses a VRRP password. Looks in install.sh, which inserts the password, because the
 * exported keepalived.conf has none.
 */
function hasVrrpPassword(files: FileTexts): boolean {
  return files['install.sh']?.includes(vrrpPasswordFile) === true;
}

/** Gives the VRRP password to the hosts that need it for the first time. */
export function provideVrrpPassword(draft: PlanDraft, updates: readonly HostUpdate[]): PlanItem[] {
  const hosts = updates.flatMap(({ at, old, wanted }) =>
    hasVrrpPassword(wanted) && !hasVrrpPassword(old) ? at : [],
  );
  const partner = draft.site.loadBalancers.find(
    ({ host }) => !draft.isDead(host.id) && hasVrrpPassword(draft.installed.filesOn(host.id)),
  );
  return partner ? hosts.map((at) => sendVrrpPassword(partner, at)) : createVrrpPassword(hosts);
}

/**
 * The keepalived settings that VRRP peers must share. If one differs, they ignore each other, and
 * each takes the VIP.
 */
const sharedSettingPattern = /^\s*(virtual_router_id \S+|advert_int \S+|version \S+|unicast_peer)/;

/**
 * Maps each VIP address in a host's keepalived.conf to the settings that must be the same on all
 * its peers.
 */
function sharedVrrpSettings(files: FileTexts): ReadonlyMap<string, string> {
  const [globals = '', ...instances] = (files[keepalivedConfPath] ?? '').split(/^vrrp_instance /m);
  const version = /vrrp_version \d/.exec(globals)?.[0];
  return new Map(
    instances.map((text) => {
      const lines = withoutComments(text);
      const address = /virtual_ipaddress \{\s*([^\s/]+)/.exec(lines.join('\n'))?.[1] ?? '';
      const terms = lines.flatMap((line) => sharedSettingPattern.exec(line)?.[1] ?? []);
      return [address, [version, hasVrrpPassword(files), ...terms].join()];
    }),
  );
}

/**
 * Returns the hosts whose VRRP settings change incompatibly, so that their old keepalived must not
 * run alongside an updated one.
 */
export function hostsWithVrrpChange(updates: readonly HostUpdate[]): SiteHost[] {
  const changed = updates.filter(({ old, wanted }) => {
    const next = sharedVrrpSettings(wanted);
    return [...sharedVrrpSettings(old)].some(
      ([address, terms]) => (next.get(address) ?? terms) !== terms,
    );
  });
  return changed.map(({ at }) => at);
}

/**
 * Whether a leftover file would stay in effect, and so must be removed: the settings for the HTTP
 * proxy and registry mirrors.
 */
function isProxyOrMirrorFile(path: string): boolean {
  return path === proxyFile || path === proxyDropIn || path.startsWith(`${mirrorsFolder}/`);
}

export function retireObsoleteFiles(updates: readonly HostUpdate[]): PlanItem[] {
  // Renames the file to `NAME.bak-TIME`, like the backups of install.sh, so that the same rollback
  // works for both.
  const putAside = '[ ! -e "$file" ] || mv "$file" "$file.bak-$(date +%Y%m%d%H%M%S)" || exit';
  return removeFiles(updates, (paths) => `for file in ${paths}; do ${putAside}; done`);
}

/**
 * Returns rollback commands that delete the proxy and mirror files that the step added. These have
 * no backup to restore.
 */
export function rollBackAddedFiles(updates: readonly HostUpdate[]): PlanItem[] {
  const back = updates.map(({ at, old, wanted }) => ({ at, old: wanted, wanted: old }));
  return removeFiles(back, (paths) => `rm -f ${paths}`);
}

function removeFiles(
  updates: readonly HostUpdate[],
  remove: (paths: string) => string,
): PlanItem[] {
  const removalCommandOf = ({ old, wanted }: HostUpdate): string => {
    const gone = Object.keys(old).filter((path) => isProxyOrMirrorFile(path) && !(path in wanted));
    const restart = gone.includes(proxyDropIn)
      ? ' && systemctl daemon-reload && systemctl try-restart containerd'
      : '';
    return gone.length === 0 ? '' : remove(gone.map(sh).join(' ')) + restart;
  };
  const lines = [...groupBy(updates, removalCommandOf)].flatMap(([remote, own]) =>
    remote === ''
      ? []
      : onAll(
          own.map(({ at }) => at),
          remote,
        ),
  );
  return lines.length === 0 ? [] : [stepCommands(...lines)];
}

export function restartsContainerd({ old, wanted }: HostUpdate): boolean {
  return (proxyDropIn in old || proxyDropIn in wanted) && fileDiffers(old, wanted, proxyFile);
}

/**
 * Returns instructions to edit containerd's config for new mirrors or a new registry, because
 * install.sh does not change it on a node that has joined.
 */
export function containerdAdvice(old: Cluster, wanted: Cluster): PlanItem[] {
  const advice: PlanItem[] = [];
  if (mirrorsOf(old).size === 0 && mirrorsOf(wanted).size > 0) {
    advice.push(
      stepText(
        {
          en: 'If install.sh reports that containerd does not use `{folder}`, set it as `config_path` of the registry in `/etc/containerd/config.toml`, and restart containerd. Containers keep running.',
        },
        { folder: mirrorsFolder },
      ),
    );
  }
  if (imageRegistry(old) !== imageRegistry(wanted)) {
    advice.push(
      byHand(
        {
          en: 'containerd still takes the pause image from the old registry. On every node, replace it in `/etc/containerd/config.toml` with the one that `kubeadm config images list --image-repository {registry}` prints, and restart containerd. Containers keep running. CoreDNS and kube-proxy keep their images until the next upgrade.',
        },
        { registry: imageRegistry(wanted) ?? 'registry.k8s.io' },
      ),
    );
  }
  return advice;
}
