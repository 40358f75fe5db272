import { localizedTexts } from '../../model/message.ts';

/** Explains why two shapes cannot be connected, and what to do instead. */
export const connectionTexts = localizedTexts({
  itself: 'A shape cannot be connected to itself. End the link on another shape.',
  gone: 'One end of this link no longer exists.',
  domain: 'Failure domains cannot be connected. Start the link at a host or component inside it.',
  emptyHost:
    'Host {name} has no role in the cluster, so it takes no link. To say what it is for, add a note to it.',
  several:
    'These hosts have several components that could be connected. Start the link at the component itself.',
  nothing:
    'These two cannot be connected. Links go from an endpoint or load balancer to a master, and from a master to etcd.',
  exists: '{from} and {to} are already connected.',
  masters: 'Masters do not talk to each other. Connect each one to its load balancer and its etcd.',
  worker: 'Workers reach the API through the cluster’s endpoint and need no link.',
  etcdMembers:
    'etcd members find each other through their cluster. To add a member, drop it on a host.',
  etcdBehindLoadBalancer:
    'Masters balance their etcd requests themselves. Connect the master directly to the etcd cluster.',
  stacked:
    'In the stacked cluster {cluster}, each master uses only the etcd member on its own host. Drop an etcd member on the master’s host instead.',
  ownMember: '{from} uses the stacked etcd member on its own host. Remove that member first.',
  oneList:
    'kubeadm has one etcd endpoint list for all masters, and each uses only its own member now. To make all masters use all members, connect {from} to {cluster}.',
  otherCluster:
    '{from} already stores its data in {cluster}, and an API server has only one etcd cluster. Remove that link first.',
  strayMember: 'The etcd member {to} has no cluster. Remove it and drop a new one on its host.',
  vipNeedsLoadBalancer:
    'keepalived holds VIPs only for load balancers. Drop a load balancer on the master’s host, or use kube-vip.',
  kubeVipNeedsMaster:
    'kube-vip runs on masters. Connect it to a master, or use a VIP for load balancers.',
  nodeProxyToLoadBalancer:
    'The proxy on each node forwards to masters. Connect it to them, or use a VIP for the load balancers.',
  nodeProxyOnWorker:
    'Each worker runs the proxy anyway. Connect the proxy to the masters that it forwards to.',
  directToLoadBalancer:
    'A direct endpoint points to one master. For a load balancer, use a VIP or a DNS endpoint.',
  directTaken:
    '{from} already points to {target}, and a direct endpoint has only one target. Remove that link first, or use a load balancer.',
  differentVips:
    '{from} and {to} hold different VIPs. Connect the load balancer to the VIP that both should hold.',
});
