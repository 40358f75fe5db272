import { domainsOfKind } from '../../graph/domains.ts';
import { statedIndex } from '../../graph/stated.ts';
import { votersOf } from '../../graph/topology-index.ts';
import { virtualIps, holdersOutsideSubnet, holdersOf } from '../../graph/virtual-ips.ts';
import { isCloud } from '../../model/environment.ts';
import { localizedTexts, message, type Message, type Localized } from '../../model/message.ts';
import { isOutsideBalancer, isOnlyAName } from '../../model/schema/endpoint-traits.ts';
import type { FailureDomain, Component } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { firstVip } from './bring-vip.ts';
import { pairLoadBalancers, switchFront } from './front.ts';
import { growMastersTo, growVotersTo } from './grow.ts';
import { giveMastersEtcd, addMissingLinks } from './missing-parts.ts';
import { spreadVoters, spreadHosts } from './spread.ts';
import { switchEndpoint } from './switch-endpoint.ts';
import { spreadFrom } from './zone-share.ts';
import { spreadOverZones } from './zones.ts';

const texts = localizedTexts({
  etcd: 'Give each master etcd',
  links: 'Add the missing links',
  masters: 'Expand to three masters',
  voters: 'Expand to {count} etcd members',
  balancers: '{count|Add a second load balancer|Add two load balancers}',
  vip: 'Use load balancers with a VIP',
  proxy: 'Use a proxy on each node',
  cloud: 'Use a cloud load balancer',
  threeZones: 'Spread hosts across three zones',
  thirdZone: 'Add a third zone',
  spread: 'Spread hosts across zones',
  spreadFrom: 'Spread the hosts of {place} over three locations',
});

/** Edits a draft, and returns the name of the edit. Undefined if it does not fit the design. */
export type UsualChange = (draft: DesignDraft) => Message | undefined;

/**
 * What a drawing usually lacks. Changes that only add come before those that replace or move.
 *
 * @param fatal a location whose loss stops the API
 */
export function usualChanges(fatal: FailureDomain | undefined): readonly UsualChange[] {
  const leaveFatal: UsualChange = (draft) => {
    if (fatal === undefined) return undefined;
    spreadFrom(draft, fatal);
    return message(texts.spreadFrom, { place: fatal.name });
  };
  return [
    named(texts.etcd, giveMastersEtcd),
    named(texts.links, addMissingLinks),
    named(texts.masters, (draft) => growMastersTo(draft, 3)),
    addVoters,
    addPair,
    replaceWithProxy,
    replaceWithCloud,
    replaceWithVip,
    spreadAcrossZones(fatal?.kind === 'zone' ? 1 : 2),
    leaveFatal,
  ];
}

function named(label: Localized, build: (draft: DesignDraft) => void): UsualChange {
  return (draft) => {
    build(draft);
    return message(label);
  };
}

/** An even number tolerates no more failures than one less, and cannot be spread over three zones. */
const addVoters: UsualChange = (draft) => {
  const [cluster] = draft.index.topology.etcdClusters;
  if (cluster === undefined) return undefined;
  const now = votersOf(draft.index, cluster).length;
  const count = Math.max(3, now + 1 - (now % 2));
  growVotersTo(draft, cluster, count);
  return message(texts.voters, { count });
};

const addPair: UsualChange = (draft) => {
  const { loadBalancers, topology } = draft.index;
  const count = 2 - loadBalancers.length;
  if (count <= 0 || isCloud(topology.cluster.environment)) return undefined;
  if (topology.endpoints.some(({ kind }) => kind !== 'vip')) return undefined;
  if (topology.endpoints.length === 0) draft.run(firstVip);
  pairLoadBalancers(draft);
  return message(texts.balancers, { count });
};

/** In a cloud, only the provider can move an address. */
const replaceWithCloud: UsualChange = (draft) => {
  const { cluster, endpoints } = draft.index.topology;
  if (!isCloud(cluster.environment) || endpoints.some(isOutsideBalancer)) return undefined;
  switchFront(draft, 'cloud');
  return message(texts.cloud);
};

/** Neither a DNS name nor the address of one host moves to a host that works. */
const replaceWithVip: UsualChange = (draft) => {
  const [first] = draft.index.topology.endpoints;
  const isFixed = isOnlyAName(first);
  if (isCloud(draft.index.topology.cluster.environment)) return undefined;
  const command = isFixed ? switchEndpoint(draft.index, first.id, 'vip') : undefined;
  if (command !== undefined) draft.run(command);
  return command && message(texts.vip);
};

/** A design may have a single zone on purpose, so `least` is 1 only if the verdict names that zone. */
const spreadAcrossZones =
  (least: number): UsualChange =>
  (draft) => {
    const zones = domainsOfKind(draft.index, 'zone').length;
    if (zones < least) return undefined;
    spreadOverZones(draft, Math.max(3, zones));
    // Hosts with different programs are spread apart from each other, but their members vote together.
    for (const cluster of draft.index.topology.etcdClusters)
      ifPossible(draft, (trial) => spreadVoters(trial, cluster, 'zone'));
    // A voter takes the other programs of its host along, which can leave a layer in one zone.
    for (const layer of ['loadBalancers', 'controlPlanes'] as const)
      ifPossible(draft, (trial) => leaveOneZone(trial, () => trial.index[layer]));
    return message(zones === 1 ? texts.threeZones : zones === 2 ? texts.thirdZone : texts.spread);
  };

function ifPossible(draft: DesignDraft, edit: (trial: DesignDraft) => void): void {
  const trial = new DesignDraft(draft.index);
  edit(trial);
  for (const command of trial.commands ?? []) draft.run(command);
}

/** The last component moves, so those beside an etcd member come first. */
function leaveOneZone(draft: DesignDraft, layer: () => readonly Component[]): void {
  const isAlone = ({ host }: Component): number =>
    Number(!draft.index.etcdMembers.some((member) => member.host === host));
  if (!layer().some(isAlone)) return;
  const sorted = (): Component[] => layer().toSorted((a, b) => isAlone(a) - isAlone(b));
  spreadHosts(draft, sorted, 'zone', Math.max(1, layer().length - 1));
}

/**
 * A VIP does not move between subnets, whatever its address is. A proxy on each node needs nothing
 * from the network.
 */
export const replaceWithProxy: UsualChange = (draft) => {
  const { index } = draft;
  const stated = statedIndex(index);
  const vip = virtualIps(stated).find((each) => {
    const places = new Set(holdersOf(stated, each).map(({ failureDomain }) => failureDomain));
    // In one location, a holder outside the subnet of its VIP more likely has a typing error.
    if (each.address !== '' && places.size < 2) return false;
    const strays = holdersOutsideSubnet(stated, { ...each, address: '' });
    return strays.some(({ subnet }) => subnet.declared);
  });
  const command = vip && switchEndpoint(index, vip.id, 'node-proxy');
  if (command !== undefined) draft.run(command);
  return command && message(texts.proxy);
};
