import { sources } from './sources.ts';
import type { WrittenTerm } from './term.ts';

/** Terms for failure domains. */
export const placeTerms: readonly WrittenTerm[] = [
  {
    id: 'failure-domain',
    name: 'Failure domain',
    question: 'What is a failure domain?',
    what: 'Everything that a single cause takes down together, such as a data centre, a rack, or all virtual machines on one physical host. Failure domains can be nested, such as racks in a zone.',
    matters:
      'Redundancy helps only if the copies do not fail together. Members in the same failure domain are lost together, no matter how many there are.',
    lost: 'Everything drawn inside fails too. The verdict checks this for each failure domain.',
    sources: [sources.zones],
    related: ['zone', 'rack', 'host', 'tolerance'],
  },
  {
    id: 'region',
    name: 'Region',
    question: 'What is a region?',
    what: 'A geographic area with several zones close to each other. Other regions are tens of milliseconds away or more.',
    matters:
      'Every write waits until more than half of the etcd members have it. Across regions, every write pays for the distance, so keep one cluster in one region.',
    lost: 'The cluster is lost with its region. The usual solution is a second cluster in another region, not one stretched cluster.',
    sources: [sources.zones, sources.etcdTuning],
    related: ['zone', 'failure-domain'],
  },
  {
    id: 'zone',
    name: 'Zone',
    question: 'What is a zone?',
    what: 'A data centre, or a part of one, with its own power, cooling and network. Fast links connect the zones of a region.',
    matters:
      'With one etcd member in each of three zones, any zone can fail. Two zones are not enough, because one of them always holds at least half of the votes.',
    lost: 'The rest keeps working if it has quorum, a master and a load balancer. Pods that still run in an isolated zone may be started again elsewhere.',
    sources: [sources.zones, sources.etcdFaq],
    related: ['region', 'quorum', 'tolerance'],
  },
  {
    id: 'rack',
    name: 'Rack',
    question: 'What is a rack?',
    what: 'A cabinet of hosts, which usually share a switch and power.',
    matters: 'Within one zone, spread masters, etcd members and load balancers across racks.',
    lost: 'All its hosts lose the network at once, until the switch or the power is back.',
    sources: [sources.zones],
    related: ['switch', 'power', 'failure-domain'],
  },
  {
    id: 'hypervisor',
    name: 'Hypervisor',
    question: 'What is a hypervisor?',
    what: 'A physical host that runs several virtual machines.',
    matters:
      'Three masters that are virtual machines on one hypervisor look like three hosts but fail like one. An anti-affinity rule keeps them apart.',
    lost: 'All its virtual machines stop. Some platforms start them again elsewhere, which takes minutes.',
    sources: [sources.zones],
    related: ['host', 'failure-domain'],
  },
  {
    id: 'storage',
    name: 'Storage array',
    question: 'What is a storage array?',
    what: 'A device that holds the disks of several hosts, such as the SAN behind a datastore.',
    matters:
      'Hosts on different hypervisors still fail together if their disks are on one array. An array fails with its zone, unless it is mirrored to another.',
    lost: 'All hosts with their disks on it stop, also in other zones.',
    sources: [sources.zones],
    related: ['hypervisor', 'zone', 'failure-domain'],
  },
  {
    id: 'power',
    name: 'Power domain',
    question: 'What is a power domain?',
    what: 'Everything on one power feed, one distribution unit or one battery.',
    matters:
      'Racks that look independent may share a power feed. Two power supplies in a host help only if they use different feeds.',
    lost: 'Its hosts lose power at once. When it is back, etcd has to recover from disk.',
    sources: [sources.zones],
    related: ['rack', 'failure-domain'],
  },
  {
    id: 'switch',
    name: 'Switch',
    question: 'What does a switch represent?',
    what: 'The hosts that reach the rest of the network through one network switch.',
    matters:
      'Hosts behind a failed switch still run, but are unreachable. For the quorum they count as down.',
    lost: 'Both sides may then hold the VIP. Clients on the side without quorum lose the API.',
    sources: [sources.zones],
    related: ['rack', 'vrrp', 'quorum'],
  },
];
