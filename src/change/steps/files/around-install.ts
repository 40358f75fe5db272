/**
 * This file has the extra commands that a running host needs before and after install.sh, and
 * detects the restarts that clients notice.
 */

import { keepalivedConfPath } from '../../../bundle/load-balancer/keepalived.ts';
import { dropInPath } from '../../../bundle/load-balancer/service-overrides.ts';
import { proxyDropIn } from '../../../bundle/network/proxy.ts';
import { vrrpPasswordFile, installOnHostCommands, onAll } from '../../../bundle/shell/remote.ts';
import { byHand, stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { sameValue } from '../../../design/model/utils/same-value.ts';
import type { Cluster, Topology } from '../../../design/model/topology.ts';
import { imageRegistry } from '../../../design/site/images.ts';
import { proxyFile } from '../../../design/site/proxy.ts';
import { mirrorsFolder, mirrorsOf } from '../../../design/site/registry-mirrors.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { balancerSoftwareIn, type BalancerProgram } from '../../host-changes/host-parts.ts';
import { planHostChanges, type InstallItems } from '../../host-changes/install-items.ts';
import { changesOnHosts } from '../../output/step-changes.ts';
import { planBalancerStop } from '../load-balancers/stop-balancer.ts';
import { fileDiffers, withoutComments, type FileTexts } from '../../compare/host-files.ts';
import { createVrrpPassword, sendVrrpPassword } from '../../../bundle/procedures/balancers.ts';

/** A host that a step updates, with its current (`old`) and new (`wanted`) files. */
export interface HostUpdate {
  readonly at: SiteHost;
  readonly old: FileTexts;
  readonly wanted: FileTexts;
}

/**
 * Returns the old program if a load balancer switches between HAProxy and NGINX. It must be stopped
 * first, because it holds the ports.
 */
function replacedSoftwareOf({ at, old, wanted }: HostUpdate): BalancerProgram | undefined {
  const former = balancerSoftwareIn(old);
  return at.loadBalancer && former !== balancerSoftwareIn(wanted) ? former : undefined;
}

/** Installs `files` one host at a time, and rolls them back in the same order. */
export function installOneByOne(
  draft: PlanDraft,
  files: Topology,
  updates: readonly HostUpdate[],
  letsNodesJoin: boolean,
): Pick<InstallItems, 'changes' | 'edits' | 'undo'> & { readonly run: readonly PlanItem[] } {
  const folder = draft.folderOf(files);
  const [first, ...others] = hostsWithVrrpChange(updates);
  // The record lists the config only if Quorate wrote it, and only until the rollback.
  const stopRouter = `! grep -qs ${keepalivedConfPath} ${draft.filesOf(files).saved}/paths || systemctl stop keepalived`;
  const all = updates.map((update) => {
    const { at } = update;
    const former = replacedSoftwareOf(update);
    const replaced =
      former && planBalancerStop(draft, draft.installed.designOn(at.host.id), at, former);
    const own = planHostChanges(draft, files, [at], letsNodesJoin);
    // Stops keepalived on the other hosts only once the first has its files, so that they keep
    // serving if that fails. Their install.sh starts it again.
    const stopOthers =
      at === first && others.length > 0 ? [stepCommands(onAll(others, stopRouter))] : [];
    return {
      ...own,
      changes: [...own.changes, ...changesOnHosts([at], former ? [former] : [])],
      run: [
        ...(replaced ? [replaced.task] : []),
        stepCommands(...installOnHostCommands(at, folder, replaced?.stop)),
        ...stopOthers,
      ],
      undo: [...own.undo, ...(replaced?.undo ?? []), ...stopOthers],
    };
  });
  return {
    changes: all.flatMap(({ changes }) => changes),
    edits: all.flatMap(({ edits }) => edits),
    run: joinCommandBlocks(all.flatMap(({ run }) => run)),
    undo: joinCommandBlocks([
      ...all.flatMap(({ undoEdits }) => undoEdits),
      ...all.flatMap(({ undo }) => undo),
    ]),
  };
}

/** Joins neighbouring blocks, so that a reader pastes one, which stops at the first failure. */
function joinCommandBlocks(items: readonly PlanItem[]): PlanItem[] {
  const joined: PlanItem[] = [];
  for (const item of items) {
    const last = joined.at(-1);
    if (last !== undefined && 'commands' in last && 'commands' in item) {
      const commands = [
        ...last.commands.slice(0, -1),
        `${last.commands.at(-1)} &&`,
        ...item.commands,
      ];
      joined[joined.length - 1] = { commands };
    } else joined.push(item);
  }
  return joined;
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
  const [, ...instances] = (files[keepalivedConfPath] ?? '').split(/^vrrp_instance /m);
  return new Map(
    instances.map((text) => {
      const lines = withoutComments(text);
      const address = /virtual_ipaddress \{\s*([^\s/]+)/.exec(lines.join('\n'))?.[1] ?? '';
      const terms = lines.flatMap((line) => sharedSettingPattern.exec(line)?.[1] ?? []);
      return [address, [hasVrrpPassword(files), ...terms].join()];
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
          en: 'If install.sh reports that containerd does not use `{folder}`, set the registry `config_path` to that directory in `/etc/containerd/config.toml`, and restart containerd. Containers keep running.',
        },
        { folder: mirrorsFolder },
      ),
    );
  }
  if (imageRegistry(old) !== imageRegistry(wanted)) {
    advice.push(
      byHand(
        {
          en: 'containerd still pulls the pause image from the old registry. On every node, replace that image in `/etc/containerd/config.toml` with the one that `kubeadm config images list --image-repository {registry}` prints, and restart containerd. Containers keep running. CoreDNS and kube-proxy keep their images until the next upgrade.',
        },
        { registry: imageRegistry(wanted) ?? 'registry.k8s.io' },
      ),
    );
  }
  return advice;
}
