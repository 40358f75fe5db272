/** A running host that gets its first firewall rules starts them only if its peers run theirs. */
import { firewallUnit } from '../../bundle/network/firewall.ts';
import { onAll, onHost } from '../../bundle/shell/remote.ts';
import { stepCommands, stepText } from '../../bundle/shell/step.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { rollbackFolder, type PlanItem } from '../change-plan.ts';
import { partsOfHost } from '../compare/host-files.ts';
import type { PlanDraft } from '../plan-draft.ts';

/** The file on a host with the state of the rules on each peer. `plan-functions.sh` knows its suffix. */
export const peerStatesFile = (draft: PlanDraft, design: Topology): string =>
  `${draft.filesOf(design).saved}.peers`;

/**
 * The hosts that show whether the cluster runs the rules: for a master the other masters, and
 * otherwise all hosts with rules. Empty for other installers, whose plans run no commands.
 */
export function firewallPeersOf(draft: PlanDraft, at: SiteHost): SiteHost[] {
  const { installed, goal, site } = draft;
  if (!isPlainKubeadm(goal.cluster)) return [];
  const peers = site.hosts.filter(({ host: { id }, controlPlane, etcd, loadBalancer }) => {
    if (id === at.host.id || draft.isDead(id) || !(controlPlane ?? etcd ?? loadBalancer))
      return false;
    // A running host that gets its first rules in this plan may not have them yet.
    const atStart = partsOfHost(installed.running, id);
    return (atStart.size > 0 ? atStart : partsOfHost(installed.designOn(id), id)).has('firewall');
  });
  const masters = peers.filter(({ controlPlane }) => controlPlane !== undefined);
  return at.controlPlane !== undefined && masters.length > 0 ? masters : peers;
}

/** Asks the peers of `at`, and leaves their answers for its install.sh. */
export function askFirewallPeers(draft: PlanDraft, design: Topology, at: SiteHost): PlanItem[] {
  const ask = `systemctl is-active --quiet ${firewallUnit} && echo running || echo stopped`;
  const save = `mkdir -p -m 700 ${rollbackFolder} && cat >${peerStatesFile(draft, design)}`;
  const peers = firewallPeersOf(draft, at);
  return [
    stepText(
      {
        en: 'The plan enables the firewall rules on {host} only if all of these hosts already have their rules enabled: {peers}.',
      },
      { host: at.name, peers: peers.map(({ name }) => name) },
    ),
    stepCommands(`states=$(${onAll(peers, ask)})`, `echo "$states" | ${onHost(at, save)}`),
  ];
}
