import type { Command } from '../../../design/commands/command.ts';
import { Draft } from '../../diagnostics/support/draft.ts';
import { domainsOfKind, groupByDomain } from '../../diagnostics/support/domains.ts';
import {
  etcdAccessOf,
  votersOf,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import { isCloud } from '../../../design/model/environment.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
  type MessageData,
} from '../../../design/model/message.ts';
import { isOutsideBalancer } from '../../../design/model/outside-balancer.ts';
import type { EtcdCluster, FailureDomain } from '../../../design/model/topology.ts';
import { separateEtcd } from '../../diagnostics/support/separate-etcd.ts';
import { placementTexts, stackEtcd } from './etcd-placement.ts';
import type { ChangeId } from './change-ids.ts';
import {
  pairLoadBalancers,
  replaceByCloud,
  replaceByExternal,
  replaceByNodeProxy,
  replaceByVip,
} from './front.ts';
import { growEtcd, growMasters } from './grow-layer.ts';
import { addZonesLike, spreadOverZones } from './zones.ts';

/** A change of a whole layer as one undo step. */
export interface TopologyChange {
  readonly id: ChangeId;
  readonly label: Message;
  readonly command: Command;
}

const texts = localizedTexts({
  masters: 'Expand to {count} masters',
  etcd: 'Expand to {count} etcd members',
  vip: 'Use two load balancers with a VIP',
  cloud: 'Use a cloud load balancer',
  external: 'Use an external load balancer',
  nodeProxy: 'Use a proxy on each node',
  zone: 'Add {count} {count|zone|zones} like {zone}',
  spread: 'Spread over {count} zones',
});

/** Odd, because an even number tolerates no more failures. More than five are rarely useful. */
const sizes = [3, 5];
const mostVoters = 5;

/**
 * Returns the changes for the layers that the elements belong to, each with a different id. They
 * keep names and links, and add no problem to the design.
 * @param only the change to look for, if there is no need for the others
 */
export function topologyChanges(
  index: TopologyIndex,
  ids: Iterable<string>,
  only?: ChangeId,
): readonly TopologyChange[] {
  const changes = new Map<ChangeId, TopologyChange>();
  for (const layer of layersOf(index, ids)) {
    for (const { id, text, data, edit } of offersFor(index, layer)) {
      if (changes.has(id) || (only !== undefined && only !== id)) continue;
      const draft = new Draft(index);
      edit(draft);
      const { commands } = draft;
      const label = message(text, data);
      // An edit may be rejected, or change nothing.
      if (commands === undefined) continue;
      changes.set(id, { id, label, command: { type: 'batch', label, commands } });
    }
  }
  return [...changes.values()];
}

interface Offer {
  readonly id: ChangeId;
  readonly text: Localized;
  readonly data?: MessageData;
  readonly edit: (draft: Draft) => void;
}

/** The meaning of elements. */
type Layer = EtcdCluster | FailureDomain | 'masters' | 'front';

function layersOf(index: TopologyIndex, ids: Iterable<string>): ReadonlySet<Layer> {
  const layers = new Set<Layer>();
  for (const id of ids) {
    const there = index.componentsOnHost.get(id)?.map((component) => component.id) ?? [id];
    for (const each of there) {
      const kind = index.components.get(each)?.kind;
      const layer =
        index.clusters.get(each) ??
        index.clusterOfMember.get(each) ??
        index.domains.get(each) ??
        (kind === 'control-plane' ? 'masters' : undefined) ??
        (kind === 'load-balancer' || index.endpoints.has(each) ? 'front' : undefined);
      if (layer !== undefined) layers.add(layer);
    }
  }
  // An empty layer has no element that could stand for it.
  const hasFront = index.endpoints.size + index.loadBalancers.length > 0;
  if (layers.has('masters') && !hasFront) layers.add('front');
  return layers;
}

function offersFor(index: TopologyIndex, layer: Layer): readonly Offer[] {
  if (layer === 'masters') return [...moreMasters(index), ...spread(index)];
  if (layer === 'front') return otherFronts(index);
  const cluster = index.clusters.get(layer.id);
  if (cluster !== undefined) return otherEtcd(index, cluster);
  // Of a region, the last zone.
  const zone = domainsOfKind(index, 'zone').findLast(({ id, parent }) =>
    [id, parent].includes(layer.id),
  );
  return zone === undefined ? [] : [...likeZone(index, zone), ...spread(index)];
}

function otherEtcd(index: TopologyIndex, cluster: EtcdCluster): readonly Offer[] {
  const voters = votersOf(index, cluster).length;
  const masters = index.controlPlanes.length;
  if (masters === 0) return [];
  const offers: Offer[] = [];
  if (cluster.placement === 'stacked') {
    if (masters > 1) {
      const edit = (draft: Draft): void => separateEtcd(draft, cluster);
      offers.push({ id: 'external-etcd', text: placementTexts.external, edit });
    }
    return [...offers, ...moreMasters(index)];
  }
  if (Math.max(voters, masters) % 2 === 1) {
    const edit = (draft: Draft): void => stackEtcd(draft, cluster);
    offers.push({ id: 'stacked-etcd', text: placementTexts.stacked, edit });
  }
  const count = nextSize(voters);
  if (count !== undefined) {
    const edit = (draft: Draft): void => growEtcd(draft, cluster, count);
    offers.push({ id: 'more-etcd', text: texts.etcd, data: { count }, edit });
  }
  return offers;
}

function moreMasters(index: TopologyIndex): readonly Offer[] {
  const count = nextSize(index.controlPlanes.length);
  const isComplete = index.controlPlanes.every((each) => etcdAccessOf(index, each) !== undefined);
  if (count === undefined || !isComplete) return [];
  const edit = (draft: Draft): void => growMasters(draft, count);
  return [{ id: 'more-masters', text: texts.masters, data: { count }, edit }];
}

function nextSize(now: number): number | undefined {
  return now === 0 ? undefined : sizes.find((size) => size > now);
}

function otherFronts(index: TopologyIndex): readonly Offer[] {
  if (index.controlPlanes.length < 2) return [];
  const { cluster, endpoints } = index.topology;
  const hasVrrp = !isCloud(cluster.environment);
  const isPair = index.loadBalancers.length > 1 && index.vipsOf.size > 0;
  const isOutside = endpoints.some(isOutsideBalancer);
  const hasProxies = endpoints.some(({ kind }) => kind === 'node-proxy');
  const replaces = isOutside || hasProxies || endpoints.some(({ kind }) => kind === 'kube-vip');
  const offers: Offer[] = [];
  if (hasVrrp && !isPair) {
    offers.push({ id: 'vip', text: texts.vip, edit: replaces ? replaceByVip : pairLoadBalancers });
  }
  if (!hasProxies && index.workers.length > 0) {
    offers.push({ id: 'node-proxy', text: texts.nodeProxy, edit: replaceByNodeProxy });
  }
  if (isOutside) return offers;
  if (cluster.environment !== 'on-premises') {
    offers.push({ id: 'cloud-load-balancer', text: texts.cloud, edit: replaceByCloud });
  }
  if (hasVrrp) {
    offers.push({ id: 'external-load-balancer', text: texts.external, edit: replaceByExternal });
  }
  return offers;
}

function likeZone(index: TopologyIndex, { id, name }: FailureDomain): readonly Offer[] {
  const voters = index.etcdMembers.filter((member) => !index.learners.has(member.id));
  const { groups } = groupByDomain(index, voters, 'zone');
  const own = groups.find(({ domain }) => domain.id === id)?.members.length ?? 0;
  // With an even number of voters, the new zone would not help.
  const count = own % 2 === 1 && voters.length % 2 === 1 ? 2 : 1;
  if (own > 0 && voters.length + count * own > mostVoters) return [];
  const edit = (draft: Draft): void => addZonesLike(draft, id, count);
  return [{ id: 'zone-like', text: texts.zone, data: { count, zone: name }, edit }];
}

function spread(index: TopologyIndex): readonly Offer[] {
  // A zone with the only load balancer would be needed by all others.
  if (index.controlPlanes.length < 3 || index.loadBalancers.length === 1) return [];
  const count = Math.max(3, domainsOfKind(index, 'zone').length);
  const edit = (draft: Draft): void => spreadOverZones(draft, count);
  return [{ id: 'spread', text: texts.spread, data: { count }, edit }];
}
