import { sources } from './sources.ts';
import type { WrittenTerm } from './term.ts';

/** Terms for API endpoints and links. */
export const endpointTerms: readonly WrittenTerm[] = [
  {
    id: 'vip',
    name: 'VIP',
    question: 'What is a VIP?',
    what: 'A virtual IP address that does not belong to any one host. One load balancer holds it at a time. If that load balancer fails, another takes over the address.',
    matters:
      'Clients use the same address, whichever load balancer is active. The VIP fails over via ARP, so all hosts that can hold it must be on the same layer-2 network (VLAN). Diagrams label this “one network”.',
    lost: 'Open connections are dropped, and new ones succeed after about three seconds. If no host can take over the VIP, the API is unreachable.',
    sources: [sources.keepalived, sources.vrrp],
    related: ['vrrp', 'load-balancer', 'kube-vip'],
  },
  {
    id: 'vrrp',
    name: 'VRRP and keepalived',
    question: 'What are VRRP and keepalived?',
    what: 'VRRP is the protocol that decides which host holds a VIP. The host with the highest priority holds it and sends an advertisement every second. keepalived is the daemon that implements VRRP.',
    matters:
      'If the advertisements stop for about three seconds, the next host takes over the VIP. keepalived must also check the local load balancer. Otherwise, a host keeps the VIP even after its load balancer has failed.',
    lost: 'If a firewall or a network partition blocks VRRP between the hosts, several of them hold the VIP at the same time.',
    sources: [sources.vrrp, sources.keepalived],
    related: ['vip', 'arp', 'split-brain', 'switch'],
  },
  {
    id: 'arp',
    name: 'ARP',
    question: 'What is ARP?',
    what: 'The protocol that hosts on the same network use to find out which host has an IPv4 address. A host that takes over a VIP announces the change via ARP. IPv6 uses Neighbor Discovery instead.',
    matters:
      'ARP does not cross routers, so a VIP that relies on it can fail over only within one layer-2 network. Most public clouds ignore these announcements.',
    sources: [sources.arp, sources.vrrp],
    related: ['vip', 'vrrp', 'kube-vip'],
  },
  {
    id: 'split-brain',
    name: 'Split brain',
    question: 'What is a split brain?',
    what: 'Two hosts hold the same VIP, because they are not receiving each other’s VRRP advertisements. The usual cause is a firewall or a network partition.',
    matters:
      'Clients may reach the wrong host or lose their connections. etcd cannot have a split brain, because at most one side has quorum.',
    sources: [sources.vrrp, sources.etcdFaq],
    related: ['vrrp', 'vip', 'quorum'],
  },
  {
    id: 'kube-vip',
    name: 'kube-vip',
    question: 'What is kube-vip?',
    what: 'A service that runs on the masters and assigns a VIP to one of them, so you do not need separate load balancer hosts. It uses the Kubernetes API to record which master holds the VIP.',
    matters:
      'It saves you two load balancer hosts. All requests go to the master that holds the VIP, unless you configure load balancing.',
    lost: 'Another master takes over the VIP within seconds. If etcd loses quorum, no master can hold the VIP, so both the VIP and the API go down.',
    sources: [sources.kubeVip],
    related: ['vip', 'quorum', 'control-plane'],
  },
  {
    id: 'cloud-lb',
    name: 'Cloud load balancer',
    question: 'What is a cloud load balancer?',
    what: 'A load balancer that the cloud provider runs for you, with its own address or name.',
    matters:
      'It spans zones and does not need a VIP. Cloud networks rarely support VIPs. The API can never be more available than this load balancer.',
    lost: 'Clients cannot reach the API through this load balancer until the provider has fixed it. Masters and pods keep running.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'availability'],
  },
  {
    id: 'external-lb',
    name: 'External load balancer',
    question: 'What is an external load balancer?',
    what: 'A load balancer that your network team runs outside the hosts in this design, such as a pair of F5 or Citrix devices.',
    matters:
      'It does not need a keepalived VIP. Put its devices in two zones, so that the API survives the loss of either zone.',
    lost: 'Clients cannot reach the API through this load balancer until the network team has fixed it. Masters and pods keep running.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'cloud-lb', 'availability'],
  },
  {
    id: 'node-proxy',
    name: 'Proxy on each node',
    question: 'What is a proxy on each node?',
    what: 'HAProxy or NGINX on each worker. Processes on the worker connect to the API at 127.0.0.1, and the proxy forwards their requests to a working master. Masters use their own API server.',
    matters:
      'It does not need a VIP or load balancer hosts, and it is the Kubespray default. External clients such as kubectl cannot use it, so they need another endpoint or a master’s address.',
    lost: 'Only the node whose proxy failed loses API access. Its pods keep running, and after a few minutes Kubernetes starts replacements on other nodes.',
    sources: [sources.kubespray],
    related: ['load-balancer', 'vip', 'worker'],
  },
  {
    id: 'dns',
    name: 'DNS endpoint',
    question: 'What is a DNS endpoint?',
    what: 'A DNS name that resolves to several addresses, one for each target. kubectl and the kubelet try them in turn until one accepts the connection.',
    matters:
      'The targets do not need to share a subnet. Without health checks (GSLB), requests fail if they go to a target that accepts connections but cannot respond.',
    lost: 'If one of two hosts fails, kubectl and the kubelet stall for up to 15 s on a new connection, and for 45 s on an open one. Other clients may behave differently.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'direct'],
  },
  {
    id: 'direct',
    name: 'Direct endpoint',
    question: 'What is a direct endpoint?',
    what: 'Clients connect directly to the address of one master.',
    matters:
      'It is good enough for testing. Adding masters does not help, because these clients still connect to only one.',
    lost: 'If this master fails, its clients lose API access, even if the other masters are up.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'dns'],
  },
  {
    id: 'forwards',
    name: 'Link: forwards to',
    question: 'What does a “forwards to” link mean?',
    what: 'An endpoint or load balancer sends requests to this master. A dashed line marks a standby target, which is used only when all active targets are down. A thick line means that every load balancer on it forwards to every API server on it.',
    matters:
      'Clients can use a master only if an endpoint or load balancer forwards requests to it. Connect each load balancer to each master.',
    lost: 'The load balancer takes this master out of rotation and uses the others.',
    sources: [sources.haproxy],
    related: ['load-balancer', 'control-plane'],
  },
  {
    id: 'stores-in',
    name: 'Link: stores in',
    question: 'What does a “stores in” link mean?',
    what: 'This master’s API server stores its data in the linked etcd cluster or member.',
    matters:
      'A master that can use all etcd members keeps working when one of them fails. With stacked etcd, a master uses only the member on its own host.',
    lost: 'A master that cannot reach any etcd member keeps running, but cannot serve requests.',
    sources: [sources.haTopology],
    related: ['etcd-cluster', 'control-plane'],
  },
];
