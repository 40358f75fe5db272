import { sources } from './sources.ts';
import type { WrittenTerm } from './term.ts';

/** Terms for components and hosts. */
export const hostTerms: readonly WrittenTerm[] = [
  {
    id: 'load-balancer',
    name: 'Load balancer',
    question: 'What is a load balancer?',
    what: 'A program, here HAProxy or NGINX, that receives requests for the Kubernetes API and forwards each one to a working master.',
    matters:
      'Clients and workers use one address, and masters can fail or be replaced behind it. A single load balancer is itself a single point of failure, so use two that share a VIP. In a verdict, “clients know only lb-1” means that clients connect to this host, and cannot switch to another.',
    lost: 'If another one takes over the VIP, clients see an interruption of a few seconds. If the last one fails, the API is unreachable from outside, but masters and running pods keep running.',
    sources: [sources.haClusters, sources.haproxy],
    related: ['vip', 'forwards', 'control-plane'],
  },
  {
    id: 'control-plane',
    name: 'Master (control plane)',
    question: 'What is a master?',
    what: 'A control plane node. It runs kube-apiserver, which handles every request, kube-controller-manager, which restores the desired state, and kube-scheduler, which picks a node for each pod.',
    matters:
      'With several masters, the API survives the loss of one. All API servers are active. Only one controller manager and one scheduler lead at a time, and others take over within about 15 seconds.',
    lost: 'Without any master, running pods keep running, but nothing can be changed, scheduled or repaired. In a simulation, “nothing new starts” means that no new pods start.',
    sources: [sources.components, sources.haClusters],
    related: ['load-balancer', 'etcd-cluster', 'stores-in'],
  },
  {
    id: 'etcd',
    name: 'etcd member',
    question: 'What is an etcd member?',
    what: 'One server of etcd, the database that stores all cluster state. Each member has a full copy, and an elected leader handles the writes.',
    matters:
      'A write is complete when more than half of the members have it. So 3 members tolerate one failure, and 5 tolerate two. 4 members tolerate only one, like 3.',
    lost: 'The others keep working while they have quorum. Replace a failed member soon. Remove it first, then add the new one.',
    sources: [sources.etcdFaq],
    related: ['quorum', 'learner', 'etcd-cluster'],
  },
  {
    id: 'etcd-cluster',
    name: 'Stacked and external etcd',
    question: 'What are stacked and external etcd?',
    what: 'With stacked etcd, each master uses only the etcd member on its own host. With external etcd, the members have separate hosts and each master can use all of them.',
    matters:
      'Stacked etcd needs fewer hosts, but losing a host costs both a master and a vote. External etcd separates the two, for at least three more hosts.',
    lost: 'Either way, without the quorum of this cluster the API is unavailable.',
    sources: [sources.haTopology],
    related: ['etcd', 'quorum', 'stores-in'],
  },
  {
    id: 'worker',
    name: 'Worker',
    question: 'What is a worker?',
    what: 'A node that runs workloads. Its kubelet asks the API which pods to run and reports their status.',
    matters:
      'The API does not need workers, but workers need the API. While it is down, they keep running their current pods.',
    lost: 'Its pods stop. After about six minutes, Kubernetes starts them again on other nodes.',
    sources: [sources.nodes],
    related: ['control-plane', 'host'],
  },
  {
    id: 'host',
    name: 'Host',
    question: 'What is a host?',
    what: 'A physical or virtual machine with its own address. It runs one or more components.',
    matters:
      'Everything on one host fails together. Two members of the same kind on one host are no better than one.',
    lost: 'All its components fail at once. A good design survives the loss of any host.',
    sources: [sources.haTopology],
    related: ['failure-domain', 'hypervisor', 'tolerance'],
  },
];
