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
    lost: 'Everything inside it fails too. To reach its verdict, Quorate checks what happens when each failure domain is lost.',
    sources: [sources.zones],
    related: ['zone', 'rack', 'host', 'tolerance'],
  },
  {
    id: 'region',
    name: 'Region',
    question: 'What is a region?',
    what: 'A geographic area with several zones close to each other. Latency between regions is tens of milliseconds or more.',
    matters:
      'Every write waits until more than half of the etcd members have stored it. Across regions, this adds latency to every write, so keep each cluster within one region.',
    lost: 'The cluster goes down with its region. The usual solution is a second cluster in another region, not one stretched cluster.',
    sources: [sources.zones, sources.etcdTuning],
    related: ['zone', 'failure-domain'],
  },
  {
    id: 'zone',
    name: 'Zone',
    question: 'What is a zone?',
    what: 'A data centre, or a part of one, with its own power, cooling and network. Fast links connect the zones of a region.',
    matters:
      'With one etcd member in each of three zones, etcd survives the loss of any one zone. Two zones are not enough, because one of them always holds at least half of the votes.',
    lost: 'The remaining zones keep working if they have etcd quorum, a master and a load balancer. If the zone is isolated rather than down, its pods keep running, and replacements may start elsewhere.',
    sources: [sources.zones, sources.etcdFaq],
    related: ['region', 'quorum', 'tolerance'],
  },
  {
    id: 'rack',
    name: 'Rack',
    question: 'What is a rack?',
    what: 'A cabinet of hosts, which usually share a switch and power.',
    matters: 'Within one zone, spread masters, etcd members and load balancers across racks.',
    lost: 'All its hosts become unreachable at once, until the switch recovers or power is restored.',
    sources: [sources.zones],
    related: ['switch', 'power', 'failure-domain'],
  },
  {
    id: 'hypervisor',
    name: 'Hypervisor',
    question: 'What is a hypervisor?',
    what: 'A physical host that runs several virtual machines.',
    matters:
      'Three master VMs on one hypervisor look like three separate hosts, but they fail together. An anti-affinity rule keeps them apart.',
    lost: 'All its virtual machines stop. Some platforms restart them on another hypervisor, which takes minutes.',
    sources: [sources.zones],
    related: ['host', 'failure-domain'],
  },
  {
    id: 'storage',
    name: 'Storage array',
    question: 'What is a storage array?',
    what: 'A device that holds the disks of several hosts, such as the SAN behind a datastore.',
    matters:
      'Hosts on different hypervisors still fail together if their disks are on the same array. An array goes down with its zone, unless it is mirrored to another zone.',
    lost: 'All hosts with disks on the array go down, including those in other zones.',
    sources: [sources.zones],
    related: ['hypervisor', 'zone', 'failure-domain'],
  },
  {
    id: 'power',
    name: 'Power domain',
    question: 'What is a power domain?',
    what: 'Everything on the same power feed, power distribution unit or UPS.',
    matters:
      'Racks that look independent may share a power feed. Two power supplies in a host help only if they use different feeds.',
    lost: 'Its hosts all lose power at once. When power is restored, etcd has to recover from disk.',
    sources: [sources.zones],
    related: ['rack', 'failure-domain'],
  },
  {
    id: 'switch',
    name: 'Switch',
    question: 'What does a switch represent?',
    what: 'A group of hosts that connect to the rest of the network through the same network switch.',
    matters:
      'Hosts behind a failed switch keep running, but are unreachable. For etcd quorum, they count as down.',
    lost: 'Hosts on both sides of the switch may hold the VIP at the same time. Clients on the side without quorum lose API access.',
    sources: [sources.zones],
    related: ['rack', 'vrrp', 'quorum'],
  },
];
