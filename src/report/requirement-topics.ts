/** Which request covers each condition that a verdict can have, and which team gets it. */
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import type { FactId } from '../design/model/provenance/unknown-facts.ts';
import type { Inline } from './blocks/inline.ts';
import { endpointRequirements } from './endpoint-requirements.ts';
import {
  etcdDiskRequirements,
  placementRequirements,
  storageRequirements,
} from './host-requirements.ts';
import { locationRequirements } from './location-requirements.ts';
import {
  linkRequirements,
  roundTripRequirements,
  subnetRequirements,
} from './network-requirements.ts';

export type Team = 'network' | 'machines' | 'architect';

interface Request {
  readonly team: Team;
  /** The requirements, which are the same whether a question is answered or only assumed. */
  readonly write: (index: TopologyIndex) => readonly Inline[];
}

const firewalls = { en: 'Allow the traffic listed under “Connections” through all firewalls.' };

/** In the order of the document. */
export const requestsByTopic = {
  subnets: { team: 'network', write: subnetRequirements },
  endpoints: { team: 'network', write: endpointRequirements },
  links: { team: 'network', write: linkRequirements },
  uplinks: { team: 'network', write: (index) => locationRequirements(index, 'network') },
  roundTrips: { team: 'network', write: roundTripRequirements },
  firewalls: { team: 'network', write: () => [firewalls] },
  placement: { team: 'machines', write: placementRequirements },
  locations: { team: 'machines', write: (index) => locationRequirements(index, 'machines') },
  etcdDisks: { team: 'machines', write: etcdDiskRequirements },
  storage: { team: 'machines', write: storageRequirements },
  // The cluster’s own config, and how an import was read. An answer leaves no work for another team.
  cluster: { team: 'architect', write: () => [] },
} as const satisfies Readonly<Record<string, Request>>;

export type Topic = keyof typeof requestsByTopic;

/** A new kind of question does not compile until it has its topic. */
export const topicOfCondition: Readonly<Record<FactId, Topic>> = {
  subnet: 'subnets',
  'movable-address': 'subnets',
  'load-balancers': 'endpoints',
  'vip-address': 'endpoints',
  'balancer-zones': 'endpoints',
  'device-zones': 'endpoints',
  'site-failover': 'endpoints',
  routes: 'endpoints',
  line: 'links',
  zones: 'placement',
  location: 'placement',
  'same-location': 'locations',
  storage: 'storage',
  column: 'cluster',
  'merged-cells': 'cluster',
  'shared-cell': 'cluster',
  'left-out': 'cluster',
  'other-files': 'cluster',
  invented: 'cluster',
  masters: 'cluster',
  founder: 'cluster',
  joined: 'cluster',
  endpoint: 'cluster',
  address: 'cluster',
  port: 'cluster',
  settings: 'cluster',
  backup: 'cluster',
  'host-state': 'cluster',
  'node-address': 'cluster',
  'master-access': 'cluster',
  'health-check': 'cluster',
  'check-user': 'cluster',
  'nonlocal-bind': 'cluster',
  'file-limit': 'cluster',
  'pod-network': 'cluster',
  'service-network': 'cluster',
  'certificate-lifetime': 'cluster',
  'etcd-placement': 'cluster',
  'etcd-quota': 'cluster',
  'etcd-version': 'cluster',
  'etcd-release': 'cluster',
  'kubernetes-version': 'cluster',
  'kubernetes-release': 'cluster',
};
