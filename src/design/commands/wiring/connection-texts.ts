import { localizedTexts } from '../../model/message.ts';

/** Explains why two shapes cannot be connected, and what to do instead. */
export const connectionTexts = localizedTexts({
  itself: 'A shape cannot be connected to itself. End the link on another shape.',
  gone: 'One end of this link no longer exists.',
  domain:
    'Failure domains cannot be connected. Start the link at a host or component inside the failure domain.',
  emptyHost:
    'Host {name} has no role in the cluster, so it cannot be connected. To describe what it is for, add a note to it.',
  several:
    'These hosts have several components that could be connected. Start the link at the component itself.',
  nothing:
    'These two elements cannot be connected. Links go from an endpoint or load balancer to a master, and from a master to etcd.',
  exists: '{from} and {to} are already connected.',
  masters: 'Masters do not talk to each other. Connect each one to its load balancer and its etcd.',
  worker: 'Workers reach the API through the cluster’s endpoint, so they do not need a link.',
  etcdMembers:
    'etcd members in the same cluster are connected automatically. To add a member, drop one on a host.',
  etcdBehindLoadBalancer:
    'etcd does not need a load balancer, because each master spreads its requests across the members. Connect the master directly to the etcd cluster.',
  stacked:
    'In the stacked cluster {cluster}, each master uses only the etcd member on its own host. Drop an etcd member on the master’s host instead.',
  ownMember: '{from} uses the stacked etcd member on its own host. Remove that member first.',
  oneList:
    'One master cannot use other etcd members on its own, because kubeadm has a single etcd endpoint list for all masters. To switch every master from its local member to all members, connect {from} to {cluster}.',
  otherCluster:
    '{from} already stores its data in {cluster}, and an API server can use only one etcd cluster. Remove that link first.',
  strayMember:
    'The etcd member {to} does not belong to a cluster. Remove it and drop a new one on its host.',
  vipNeedsLoadBalancer:
    'A keepalived VIP can be held only by load balancers. Drop a load balancer on the master’s host, or use kube-vip.',
  kubeVipNeedsMaster:
    'kube-vip runs on masters. Connect it to a master, or use a VIP for load balancers.',
  nodeProxyToLoadBalancer:
    'The proxy on each node forwards only to masters. Connect it to the masters, or use a VIP for the load balancers.',
  nodeProxyOnWorker:
    'Every worker already runs the proxy. Connect the proxy to the masters that it forwards to.',
  directToLoadBalancer:
    'A direct endpoint points to one master. For a load balancer, use a VIP or a DNS endpoint.',
  directTaken:
    '{from} already points to {target}, and a direct endpoint can have only one target. Remove that link first, or use a load balancer.',
  differentVips:
    '{from} and {to} hold different VIPs. To make them share one, draw the link from a load balancer to that VIP.',
});
