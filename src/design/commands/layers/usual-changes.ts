import { domainsOfKind } from '../../graph/domains.ts';
import { statedIndex } from '../../graph/stated.ts';
import { votersOf } from '../../graph/topology-index.ts';
import { virtualIps, holdersOutsideSubnet } from '../../graph/virtual-ips.ts';
import { isCloud } from '../../model/environment.ts';
import { ipFamily, parseCidr } from '../../model/ip.ts';
import { localizedTexts, message, type Message, type Localized } from '../../model/message.ts';
import type { FailureDomain } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { firstVip } from './bring-vip.ts';
import { pairLoadBalancers } from './front.ts';
import { growMastersTo, growVotersTo } from './grow.ts';
import { giveMastersEtcd, addMissingLinks } from './missing-parts.ts';
import { spreadVoters } from './spread.ts';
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
  ipv6: 'Use IPv6 for pods and services',
  threeZones: 'Spread hosts across three zones',
  thirdZone: 'Add a third zone',
  spread: 'Spread hosts across zones',
  spreadFrom: 'Spread the hosts of {place} over three locations',
});

/** Edits a draft, and returns the name of the edit. Undefined if it does not fit the design. */
export type UsualChange = (draft: DesignDraft) => Message | undefined;

/**
 * What a drawing usually lacks, in the order in which one would add it.
 *
 * @param isSketched whether no host has a real address. Only then are hosts moved.
 * @param fatal a location whose loss stops the API
 */
export function usualChanges(
  isSketched: boolean,
  fatal: FailureDomain | undefined,
): readonly UsualChange[] {
  const additions = [
    moveToIpv6,
    named(texts.etcd, giveMastersEtcd),
    named(texts.links, addMissingLinks),
    named(texts.masters, (draft) => growMastersTo(draft, 3)),
    addVoters,
    addPair,
    replaceWithProxy,
  ];
  if (!isSketched) return additions;
  const leaveFatal: UsualChange = (draft) => {
    if (fatal === undefined) return undefined;
    spreadFrom(draft, fatal);
    return message(texts.spreadFrom, { place: fatal.name });
  };
  return [
    ...additions,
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

/** Neither a DNS name nor the address of one host moves to a host that works. */
const replaceWithVip: UsualChange = (draft) => {
  const [first] = draft.index.topology.endpoints;
  const isFixed = first?.kind === 'dns' || first?.kind === 'direct';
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
    for (const cluster of draft.index.topology.etcdClusters) {
      const voters = new DesignDraft(draft.index);
      spreadVoters(voters, cluster, 'zone');
      for (const command of voters.commands ?? []) draft.run(command);
    }
    return message(zones === 1 ? texts.threeZones : zones === 2 ? texts.thirdZone : texts.spread);
  };

/**
 * A VIP does not move between subnets. A proxy on each node needs nothing from the network.
 * A VIP with a real address stays, because clients may use it.
 */
const replaceWithProxy: UsualChange = (draft) => {
  const { index } = draft;
  const vip = virtualIps(statedIndex(index))
    .filter(({ address }) => address === '')
    .find((each) =>
      holdersOutsideSubnet(statedIndex(index), each).some(({ subnet }) => subnet.declared),
    );
  const command = vip && switchEndpoint(index, vip.id, 'node-proxy');
  if (command !== undefined) draft.run(command);
  return command && message(texts.proxy);
};

/** A new design has IPv4 networks for pods and services, which hosts with only IPv6 cannot use. */
const moveToIpv6: UsualChange = (draft) => {
  const { hosts, cluster } = draft.index.topology;
  const families = new Set(
    hosts.flatMap(({ addresses }) => addresses.map((each) => ipFamily(each))),
  );
  const hasIpv6 = [...cluster.podSubnets, ...cluster.serviceSubnets].some(
    (cidr) => parseCidr(cidr)?.family === 'IPv6',
  );
  if (families.size !== 1 || !families.has('IPv6') || hasIpv6) return undefined;
  const patch = { podSubnets: ['fd00:10:244::/56'], serviceSubnets: ['fd00:10:96::/112'] };
  draft.run({ type: 'update-settings', part: 'cluster', patch });
  return message(texts.ipv6);
};
