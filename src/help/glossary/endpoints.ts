import { sources } from './sources.ts';
import type { WrittenTerm } from './term.ts';

/** Terms for API endpoints and links. */
export const endpointTerms: readonly WrittenTerm[] = [
  {
    id: 'vip',
    name: 'VIP',
    question: 'What is a VIP?',
    what: 'A virtual IP address that no single host owns. One load balancer holds it. If that one fails, another takes it over.',
    matters:
      'Clients use one address, whichever load balancer is working. The VIP moves by ARP, so all hosts that can hold it must be in one layer-2 network (VLAN). Pictures call this “one network”.',
    lost: 'Open connections break. New ones work again after about three seconds. If no host can hold the VIP, the API is unreachable.',
    sources: [sources.keepalived, sources.vrrp],
    related: ['vrrp', 'load-balancer', 'kube-vip'],
  },
  {
    id: 'vrrp',
    name: 'VRRP and keepalived',
    question: 'What are VRRP and keepalived?',
    what: 'VRRP is the protocol that decides which host holds a VIP: the one with the highest priority, which announces itself every second. keepalived is the program that runs VRRP.',
    matters:
      'If the holder is silent for about three seconds, the next host takes the VIP. keepalived must also check the load balancer, or a failed one keeps the VIP.',
    lost: 'If a firewall or a network partition blocks VRRP between hosts, they hold the VIP at the same time.',
    sources: [sources.vrrp, sources.keepalived],
    related: ['vip', 'arp', 'split-brain', 'switch'],
  },
  {
    id: 'arp',
    name: 'ARP',
    question: 'What is ARP?',
    what: 'The protocol with which hosts in one network find out who has an IPv4 address. A host that takes over a VIP announces that by ARP. IPv6 uses Neighbor Discovery instead.',
    matters:
      'ARP does not cross routers, so such a VIP moves only within one layer-2 network. Most public clouds ignore these announcements.',
    sources: [sources.arp, sources.vrrp],
    related: ['vip', 'vrrp', 'kube-vip'],
  },
  {
    id: 'split-brain',
    name: 'Split brain',
    question: 'What is a split brain?',
    what: 'Two hosts hold the same VIP, because neither receives the VRRP messages of the other. The usual causes are a firewall and a network partition.',
    matters:
      'Clients may then reach the wrong host, or lose their connections. etcd has no split brain, because at most one side has the quorum.',
    sources: [sources.vrrp, sources.etcdFaq],
    related: ['vrrp', 'vip', 'quorum'],
  },
  {
    id: 'kube-vip',
    name: 'kube-vip',
    question: 'What is kube-vip?',
    what: 'A program on the masters that holds a VIP there, without separate load balancer hosts. The Kubernetes API itself stores which master holds it.',
    matters:
      'It saves two hosts. All requests go to one master, unless you configure load balancing.',
    lost: 'Another master takes the VIP within seconds. Without etcd quorum, no master can hold it, so the VIP is lost with the API.',
    sources: [sources.kubeVip],
    related: ['vip', 'quorum', 'control-plane'],
  },
  {
    id: 'cloud-lb',
    name: 'Cloud load balancer',
    question: 'What is a cloud load balancer?',
    what: 'A load balancer that the cloud provider runs for you, with its own address or name.',
    matters:
      'It spans zones and needs no VIP, which cloud networks rarely support. The API can never be more available than this load balancer.',
    lost: 'Clients cannot reach the API through it until the provider has fixed it. Masters and pods keep running.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'availability'],
  },
  {
    id: 'external-lb',
    name: 'External load balancer',
    question: 'What is an external load balancer?',
    what: 'A load balancer of your own company that is no host of the design, such as a pair of F5 or Citrix devices. The network team runs it.',
    matters:
      'It needs no VIP of keepalived. Put its devices in two zones, so that the API survives the loss of either.',
    lost: 'Clients cannot reach the API through it until the network team has fixed it. Masters and pods keep running.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'cloud-lb', 'availability'],
  },
  {
    id: 'node-proxy',
    name: 'Proxy on each node',
    question: 'What is a proxy on each node?',
    what: 'HAProxy or NGINX on each worker. Programs on the worker reach the API at 127.0.0.1, and the proxy forwards to a working master. Masters use their own API server.',
    matters:
      'It needs no VIP and no load balancer hosts. It is the default of Kubespray. Nothing outside the cluster can use it, so kubectl there needs another endpoint or the address of a master.',
    lost: 'Only the node of the failed proxy loses the API. Its pods keep running, and Kubernetes starts them elsewhere after some minutes.',
    sources: [sources.kubespray],
    related: ['load-balancer', 'vip', 'worker'],
  },
  {
    id: 'dns',
    name: 'DNS endpoint',
    question: 'What is a DNS endpoint?',
    what: 'One name for several addresses, one for each target. kubectl and the kubelet try them in turn until one accepts the connection.',
    matters:
      'It needs no shared subnet. Without health checks (GSLB), a target that accepts connections but cannot respond loses requests.',
    lost: 'If one of two hosts fails, new connections wait up to 15 s, and open ones 45 s. Other clients can differ.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'direct'],
  },
  {
    id: 'direct',
    name: 'Direct endpoint',
    question: 'What is a direct endpoint?',
    what: 'Clients connect directly to the address of one master.',
    matters:
      'Good enough for testing. Adding masters does not help clients that use only this one.',
    lost: 'If this master fails, its clients lose the API, even if other masters work.',
    sources: [sources.haClusters],
    related: ['load-balancer', 'dns'],
  },
  {
    id: 'forwards',
    name: 'Link: forwards to',
    question: 'What does a “forwards to” link mean?',
    what: 'An endpoint or load balancer sends requests to this master. A dashed line means standby, used only when no active one works. A thick line from the load balancers combines several links: each load balancer on the line forwards to each API server on the line.',
    matters:
      'Clients cannot use a master that nothing forwards to. Connect each load balancer to each master.',
    lost: 'The load balancer removes this master and uses the others.',
    sources: [sources.haproxy],
    related: ['load-balancer', 'control-plane'],
  },
  {
    id: 'stores-in',
    name: 'Link: stores in',
    question: 'What does a “stores in” link mean?',
    what: 'The API server of this master stores its data in that etcd cluster or member.',
    matters:
      'A master that can use all members keeps working when one fails. A stacked master uses only the member on its own host.',
    lost: 'A master that cannot reach an etcd member runs, but is unusable.',
    sources: [sources.haTopology],
    related: ['etcd-cluster', 'control-plane'],
  },
];
