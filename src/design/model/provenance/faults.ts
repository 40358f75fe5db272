import type { Localized } from '../message.ts';
import type { hostFaults, kubeVipFaults, loadBalancerFaults, vipFaults } from '../schema/faults.ts';
import type { Host, KubeVipEndpoint, LoadBalancer, Topology, VipEndpoint } from '../topology.ts';

export type VipFault = (typeof vipFaults)[number];
export type FaultKind =
  | (typeof loadBalancerFaults)[number]
  | (typeof hostFaults)[number]
  | (typeof kubeVipFaults)[number]
  | VipFault;
/**
 * A misconfiguration or failure that an import found in the files of an element, as stored in
 * `faults`.
 */
export type Fault<Kind extends FaultKind = FaultKind> = NonNullable<
  (Host | KubeVipEndpoint | LoadBalancer | VipEndpoint)['faults']
>[number] & { readonly kind: Kind };

/**
 * The message for each kind of fault, used by the import and by the rule that reports the fault.
 */
export const faultTexts = {
  'masters-down': {
    en: '{place}: the health check requests {about} without TLS (no “check-ssl”). kube-apiserver rejects the request, so every master is marked as down.',
  },
  'check-without-host': {
    en: '{place}: the health check requests {about} with HTTP/1.1, but without a Host header. kube-apiserver rejects the request, so every master is marked as down.',
  },
  'tls-twice': {
    en: '{place}: “ssl” on {about} wraps the clients’ TLS in a second layer of TLS, so clients never get a response. Use “check-ssl” instead.',
  },
  'proxy-protocol': {
    en: '{place}: “{about}” sends the PROXY protocol, which kube-apiserver rejects. Remove this setting.',
  },
  'not-on-vip': {
    en: '{place}: the load balancer listens only on {about}, so it does not receive traffic sent to the VIP. Make it listen on the VIP too.',
  },
  'not-in-certificate': {
    en: '{place}: the API certificate does not contain the VIP {about}. Clients that use this address get an x509 error. Add it to certSANs, or to tls-san for k3s and RKE2.',
  },
  'shared-ipvs': {
    en: '{place}: kube-vip and kube-proxy both use IPVS. kube-proxy deletes kube-vip’s entries, which interrupts API traffic. Add {about} to kube-proxy’s ipvs.excludeCIDRs.',
  },
  'unused-by-nodes': {
    en: '{place}: the k0s VIP {about} is for external clients. The workers probably connect to a single master, and lose API access if it fails. Turn on nodeLocalLoadBalancing.',
  },
  'lease-through-vip': {
    en: '{place}: kube-vip {about} requests its lease through the VIP itself, so if the VIP holder fails, no other master can take over the VIP. Use a later version.',
  },
  'lease-through-service': {
    en: '{place}: kube-vip can renew its lease through any master, so a master keeps the VIP even after its own API server stops. Set KUBERNETES_SERVICE_HOST to 127.0.0.1 and KUBERNETES_SERVICE_PORT to {about}.',
  },
  'masters-unchecked': {
    en: '{place}: “check” is not set on {about}, so the load balancer keeps sending clients there after a failure.',
  },
  'other-port': {
    en: '{place}: the load balancer does not listen on port {about}, which clients use.',
  },
  'open-statistics': {
    en: '{place}: “{about}” has “stats admin” but no “stats auth”, so anyone who can reach it can disable masters.',
  },
  'nat-between-masters': {
    en: '{place}: LVS uses NAT to forward from one master to the others. Their replies bypass LVS and are lost, so only the API server on the VIP holder responds. Use HAProxy, or check kube-apiserver with track_script.',
  },
  'port-not-forwarded': {
    en: '{place}: the load balancer does not listen on {about}. The installer also needs that port, so nodes cannot join through the load balancer.',
  },
  'started-by-api': {
    en: '{place}: keepalived runs as a DaemonSet, but the kubelets cannot start it until they can reach the VIP {about}, which keepalived provides. If all masters are shut down, no host holds the VIP when they restart. Use a static pod or a system service.',
  },
  'vrrp-differs': {
    en: '{place}: the hosts have different values for {about}. They ignore each other’s VRRP advertisements, so each of them holds the VIP.',
  },
  'check-unknown': {
    en: '{place}: Quorate cannot tell what {about} checks, so do not count on a failover if only the load balancer fails. Import the script too.',
  },
  'check-on-unused-port': {
    en: '{place}: the health check uses port {about}, but no load balancer listens on that port. The check always fails, so it cannot detect a failed load balancer.',
  },
  'check-without-processes': {
    en: '{place}: keepalived runs in a container that cannot see the host’s processes, so {about} never finds the load balancer. The health check always fails.',
  },
  'check-fails-on-backup': {
    en: '{place}: {about} stops the load balancer on hosts that do not hold the VIP. The health check then fails on those hosts, so the VIP cannot fail over to them.',
  },
  'stopped-on-backup': {
    en: '{place}: {about} stops the load balancer on hosts that do not hold the VIP, and nothing starts it again. A host that takes over the VIP refuses every connection.',
  },
  'check-always-fails': {
    en: '{place}: {about} fails even when everything is healthy, so it cannot detect a failed load balancer.',
  },
  'check-endless': {
    en: '{place}: {about} never finishes, even when everything is healthy, because it has an unbounded loop or unbounded output. keepalived treats that as a failed check.',
  },
  'instance-twice': {
    en: '{place}: the file defines vrrp_instance “{about}” twice. keepalived ignores the second one and all its settings. Remove or rename it.',
  },
  'not-a-node': {
    en: '{place}: the files contradict each other. “{about}” is in the first of these files, but not in the node list in the second, so it is treated as failed. Either it has not joined yet, or it was deleted. If it was deleted, also remove its etcd member, which still counts towards quorum.',
  },
  'deleted-node': {
    en: '{place}: the node “{about}” was deleted, but is still listed in the first of these files. Remove its etcd member, which still counts towards quorum.',
  },
  'not-ready': {
    en: '{place}: the node “{element}” was not ready, so it is treated as failed. This status reflects only the kubelet. Check whether the host and its other processes are running.',
  },
  'listed-off': {
    en: '{place}: the table lists “{element}” as “{about}”, so it is treated as failed. Check whether the host is running.',
  },
  'host-down': { en: '{place}: “{element}” is down. Start the host, or replace it.' },
  'program-stopped': {
    en: '{place}: {about} was not running on “{element}”. Check the host’s logs for the cause.',
  },
  'program-missing': {
    en: '{place}: Quorate found {about} on other hosts, but not on “{element}”. The verdict treats this as a failure.',
  },
  'haproxy-rejects': {
    en: '{place}: “haproxy -c” rejects {about} on “{element}”. HAProxy cannot start with this file, so it is treated as failed. Run that command on the host to see the cause.',
  },
  'member-unstarted': {
    en: '{place}: the etcd member on “{element}” was added, but never started. Unless it is a learner, it still counts towards quorum.',
  },
  'member-unhealthy': {
    en: '{place}: etcdctl did not get a healthy response from the member on “{element}”, so the member is treated as failed. Check its logs, and the address and certificates that etcdctl used.',
  },
  'etcd-alarm': {
    en: '{place}: etcd has raised the {about} alarm and rejects all writes. Fix the cause, then run “etcdctl alarm disarm”.',
  },
  'dials-one-host': {
    en: '{place}: “{element}” connects to the API only through {about}, and loses API access if that host fails. Point this line at the API endpoint, and restart the kubelet.',
  },
  'dialed-by-nodes': {
    en: '{place}: kube-proxy or the network plugin connects to the API only through “{element}” ({about}), and loses API access if that host fails. Point it at the API endpoint, and restart it.',
  },
} satisfies Readonly<Record<FaultKind, Localized>>;

/** Whether an import found a fault of one of these `kinds` in the element's files. */
export function hasFault(
  { faults = [] }: { readonly faults?: readonly Fault[] | undefined },
  ...kinds: readonly FaultKind[]
): boolean {
  return faults.some(({ kind }) => kinds.includes(kind));
}

/**
 * Clears all imported `faults`, which gives the design as it runs once its exported files are
 * installed.
 */
export function withoutFaults(topology: Topology): Topology {
  const clearFaults = <Element extends object>(element: Element): Element =>
    'faults' in element ? { ...element, faults: undefined } : element;
  return {
    ...topology,
    hosts: topology.hosts.map(clearFaults),
    components: topology.components.map(clearFaults),
    endpoints: topology.endpoints.map(clearFaults),
  };
}

/**
 * The waiver reason by which an import records that each API server has its own `bind-address`. The
 * design has no property for this flag, so the exported kubeadm files lack it.
 */
export const ownBindReason =
  'kube-apiserver listens only on the address of its host (bind-address).';
