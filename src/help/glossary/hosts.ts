import { sources } from './sources.ts';
import type { WrittenTerm } from './term.ts';

/** Terms for components and hosts. */
export const hostTerms: readonly WrittenTerm[] = [
  {
    id: 'load-balancer',
    name: 'Load balancer',
    question: 'What is a load balancer?',
    what: 'A proxy (in Quorate, HAProxy or NGINX) that receives requests for the Kubernetes API and forwards each one to a working master.',
    matters:
      'Clients and workers use one address, and masters can fail or be replaced behind it. A single load balancer is itself a single point of failure, so use two that share a VIP. In a verdict, “clients connect only to lb-1” means that clients cannot fail over to another host.',
    lost: 'If another load balancer takes over the VIP, clients see an interruption of a few seconds. If the last one fails, external clients cannot reach the API, but the masters and existing pods keep running.',
    sources: [sources.haClusters, sources.haproxy],
    related: ['vip', 'forwards', 'control-plane'],
  },
  {
    id: 'control-plane',
    name: 'Master (control plane)',
    question: 'What is a master?',
    what: 'A control plane node. It runs kube-apiserver (handles every request), kube-controller-manager (restores the desired state) and kube-scheduler (picks a node for each pod).',
    matters:
      'With several masters, the API survives the loss of one. All API servers are active. Only one controller manager and one scheduler are active at a time. If either fails, a standby takes over within about 15 seconds.',
    lost: 'If all masters are down, existing pods keep running, but nothing can be changed, scheduled or repaired. No new pods start until a master recovers.',
    sources: [sources.components, sources.haClusters],
    related: ['load-balancer', 'etcd-cluster', 'stores-in'],
  },
  {
    id: 'etcd',
    name: 'etcd member',
    question: 'What is an etcd member?',
    what: 'One of the servers that make up etcd, the database that stores all cluster state. Each member has a full copy of the data, and an elected leader handles the writes.',
    matters:
      'A write is committed once more than half of the members have stored it. So 3 members tolerate one failure, and 5 tolerate two. With 4 members, etcd still tolerates only one.',
    lost: 'The other members keep working as long as they have quorum. Replace a failed member promptly: remove it first, then add the new one.',
    sources: [sources.etcdFaq],
    related: ['quorum', 'learner', 'etcd-cluster'],
  },
  {
    id: 'etcd-cluster',
    name: 'Stacked and external etcd',
    question: 'What are stacked and external etcd?',
    what: 'With stacked etcd, each master uses only the etcd member on its own host. With external etcd, the members run on separate hosts and each master can use all of them.',
    matters:
      'Stacked etcd needs fewer hosts, but a host failure takes down both a master and an etcd member. External etcd separates the two, at the cost of at least three more hosts.',
    lost: 'In both topologies, the API goes down if etcd loses quorum.',
    sources: [sources.haTopology],
    related: ['etcd', 'quorum', 'stores-in'],
  },
  {
    id: 'worker',
    name: 'Worker',
    question: 'What is a worker?',
    what: 'A node that runs workloads. Its kubelet asks the API which pods to run and reports their status.',
    matters:
      'The API does not need workers, but workers need the API. While the API is down, they keep running their current pods.',
    lost: 'Its pods stop. After about six minutes, Kubernetes reschedules them on other nodes.',
    sources: [sources.nodes],
    related: ['control-plane', 'host'],
  },
  {
    id: 'host',
    name: 'Host',
    question: 'What is a host?',
    what: 'A physical or virtual machine with its own address. It runs one or more components.',
    matters:
      'Everything on a host fails together. Two components of the same kind on one host are no better than one.',
    lost: 'All its components fail at once. A good design survives the loss of any host.',
    sources: [sources.haTopology],
    related: ['failure-domain', 'hypervisor', 'tolerance'],
  },
];
