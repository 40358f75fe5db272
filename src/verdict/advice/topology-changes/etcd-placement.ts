import type { Command } from '../../../design/commands/command.ts';
import { Draft } from '../../diagnostics/support/draft.ts';
import { addTo } from '../../diagnostics/support/grow.ts';
import { membersOf, separateEtcd } from '../../diagnostics/support/separate-etcd.ts';
import { domainOfKind, hostOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import type { ControlPlane, EtcdCluster, EtcdMember } from '../../../design/model/topology.ts';

/** Names of the change to each placement. */
export const placementTexts = {
  external: { en: 'Move etcd to its own hosts' },
  stacked: { en: 'Move etcd to the masters' },
} satisfies Record<EtcdCluster['placement'], Localized>;

/**
 * Makes an external cluster stacked. Each member moves to a master, in the same zone if possible,
 * and its old host is removed if nothing else runs there. Masters without a member get one, and
 * members without a master get one on their host.
 */
export function stackEtcd(draft: Draft, cluster: EtcdCluster): void {
  const { index } = draft;
  const members = membersOf(index, cluster);
  const ends = new Set([cluster.id, ...members.map(({ id }) => id)]);
  const links = index.topology.links.filter(({ kind, to }) => kind === 'stores-in' && ends.has(to));
  if (links.length > 0) draft.run({ type: 'remove', ids: links.map(({ id }) => id) });
  draft.patch('etcdClusters', cluster.id, { placement: 'stacked' });
  // Someone is still drawing.
  if (index.controlPlanes.length === 0) return;

  const alone = new Set(members);
  const bare = new Set(index.controlPlanes);
  const pair = (member: EtcdMember, master: ControlPlane): void => {
    alone.delete(member);
    bare.delete(master);
    if (member.host === master.host) return;
    draft.run({ type: 'move-component', component: member.id, target: { host: master.host } });
    const isEmpty = !draft.index.componentsOnHost.has(member.host);
    if (isEmpty && draft.index.hosts.has(member.host)) {
      draft.run({ type: 'remove', ids: [member.host] });
    }
  };
  const zoneOf = (component: ControlPlane | EtcdMember): string | undefined => {
    const host = hostOf(index, component);
    return host && domainOfKind(index, host, 'zone')?.id;
  };
  const fits = [
    (member: EtcdMember, master: ControlPlane) => member.host === master.host,
    (member: EtcdMember, master: ControlPlane) => zoneOf(member) === zoneOf(master),
    () => true,
  ];
  for (const fit of fits) {
    for (const member of alone) {
      const master = [...bare].find((each) => fit(member, each));
      if (master !== undefined) pair(member, master);
    }
  }
  for (const { host } of bare) addTo(draft, host, 'etcd');
  for (const { host } of alone) addTo(draft, host, 'control-plane');
}

/**
 * Returns the edit that sets the placement of a cluster. It moves members and changes links, so
 * that the design still works.
 */
export function planPlacement(
  index: TopologyIndex,
  cluster: EtcdCluster,
  placement: EtcdCluster['placement'],
): Command {
  const draft = new Draft(index);
  if (placement === 'external') separateEtcd(draft, cluster);
  else stackEtcd(draft, cluster);
  const { commands } = draft;
  return commands === undefined
    ? { type: 'update-element', collection: 'etcdClusters', id: cluster.id, patch: { placement } }
    : { type: 'batch', label: message(placementTexts[placement]), commands };
}
