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
    en: '{place}: the health check requests {about} without TLS (no “check-ssl”). kube-apiserver rejects that, so every master counts as down.',
  },
  'check-without-host': {
    en: '{place}: the health check requests {about} with HTTP/1.1, but without a Host header. kube-apiserver rejects that, so every master counts as down.',
  },
  'tls-twice': {
    en: '{place}: “ssl” on {about} wraps the clients’ TLS in another one, so no client gets an answer. Use “check-ssl” instead.',
  },
  'proxy-protocol': {
    en: '{place}: “{about}” sends the PROXY protocol, which kube-apiserver rejects. Remove this setting.',
  },
  'not-on-vip': {
    en: '{place}: the load balancer listens only on {about}, so it gets no clients of the VIP. Make it listen on the VIP too.',
  },
  'not-in-certificate': {
    en: '{place}: the API certificate does not contain the VIP {about}. Clients that use this address get an x509 error. Add it to certSANs, or to tls-san for k3s and RKE2.',
  },
  'shared-ipvs': {
    en: '{place}: kube-vip and kube-proxy both use IPVS. kube-proxy deletes the entries of kube-vip, which interrupts the API. Add {about} to ipvs.excludeCIDRs of kube-proxy.',
  },
  'unused-by-nodes': {
    en: '{place}: the VIP {about} of k0s serves clients outside the cluster. The workers probably use one master, and lose the API with it. Turn on nodeLocalLoadBalancing.',
  },
  'lease-through-vip': {
    en: '{place}: kube-vip {about} asks for its lease through its own VIP, so no other master can take the VIP over. Use a later version.',
  },
  'lease-through-service': {
    en: '{place}: kube-vip renews its lease through any master, so it keeps the VIP when its own API server stops. Set KUBERNETES_SERVICE_HOST to 127.0.0.1 and KUBERNETES_SERVICE_PORT to {about}.',
  },
  'masters-unchecked': {
    en: '{place}: no “check” on {about}, so the load balancer keeps sending clients there after a failure.',
  },
  'other-port': {
    en: '{place}: the load balancer does not listen on port {about}, which clients use.',
  },
  'open-statistics': {
    en: '{place}: “{about}” lets anyone who can reach it disable masters, because it has “stats admin” but no “stats auth”.',
  },
  'nat-between-masters': {
    en: '{place}: LVS forwards by NAT from one master to the others. Their replies bypass it, so only the API server of the VIP holder answers. Use HAProxy, or check kube-apiserver with track_script.',
  },
  'port-not-forwarded': {
    en: '{place}: the load balancer does not listen on {about}. The installer needs that port too, or no node can join through it.',
  },
  'started-by-api': {
    en: '{place}: keepalived runs as a DaemonSet, but the kubelets need its VIP {about} to start it. After all masters were off, no host holds the VIP. Use a static pod or a service.',
  },
  'vrrp-differs': {
    en: '{place}: the hosts differ in {about}. They ignore each other’s advertisements, so each of them holds the VIP.',
  },
  'check-unknown': {
    en: '{place}: it is not known what {about} checks, so do not expect a failover when only the load balancer fails. Import the script too.',
  },
  'check-on-unused-port': {
    en: '{place}: the health check uses port {about}, where no load balancer listens. It always fails, so a failed load balancer is not noticed.',
  },
  'check-without-processes': {
    en: '{place}: keepalived runs in a container without the host’s processes, so {about} never finds the load balancer. The health check always fails.',
  },
  'check-fails-on-backup': {
    en: '{place}: {about} stops the load balancer on hosts without the VIP. The health check fails there too, so the VIP does not move to them.',
  },
  'stopped-on-backup': {
    en: '{place}: {about} stops the load balancer on hosts without the VIP, and nothing starts it again. A host that takes over the VIP rejects every connection.',
  },
  'check-always-fails': {
    en: '{place}: {about} fails even if everything works, so a failed load balancer is not noticed.',
  },
  'check-endless': {
    en: '{place}: {about} does not end even if everything works: a loop or its output has no limit. keepalived counts that as a failed check.',
  },
  'instance-twice': {
    en: '{place}: the file defines vrrp_instance “{about}” twice. keepalived ignores the second one with all its settings. Remove or rename it.',
  },
  'not-a-node': {
    en: '{place}: the files contradict each other. “{about}” is in the first one, but not in the list of nodes, so it counts as failed. Either it has not joined yet, or it was deleted. If it was deleted, also remove its etcd member, which still counts for the quorum.',
  },
  'deleted-node': {
    en: '{place}: “{about}” was deleted, but the first file still has it. Remove its etcd member, because it still counts for the quorum.',
  },
  'not-ready': {
    en: '{place}: the node “{element}” was not ready, so it counts as failed. This state describes only the kubelet. Check whether the host and its other programs run.',
  },
  'listed-off': {
    en: '{place}: the table has the state “{about}” for “{element}”, so it counts as failed. Check whether the host runs.',
  },
  'host-down': { en: '{place}: “{element}” is down. Start the host, or replace it.' },
  'program-stopped': {
    en: '{place}: {about} did not run on “{element}”. Look for the cause in the host’s logs.',
  },
  'program-missing': {
    en: '{place}: Quorate found {about} on other hosts, but not on “{element}”. The verdict counts this as a failure.',
  },
  'haproxy-rejects': {
    en: '{place}: “haproxy -c” rejects {about} on “{element}”. HAProxy cannot start with this file, so it counts as failed. Run that command on the host to see the cause.',
  },
  'member-unstarted': {
    en: '{place}: the etcd member on “{element}” was added, but never started. Unless it is a learner, it still counts for the quorum.',
  },
  'member-unhealthy': {
    en: '{place}: etcdctl got no healthy answer from the member on “{element}”, so it counts as failed. Check its logs, and the address and certificates that etcdctl used.',
  },
  'etcd-alarm': {
    en: '{place}: etcd reports the alarm {about}, and rejects all writes. Remove the cause, and then run “etcdctl alarm disarm”.',
  },
  'dials-one-host': {
    en: '{place}: “{element}” reaches the API only through {about}, and loses the API with that host. Point this line to the API endpoint, and restart the kubelet.',
  },
  'dialed-by-nodes': {
    en: '{place}: kube-proxy or the network plugin reaches the API only through “{element}” ({about}), and loses the API with that host. Enter the API endpoint there, and restart the program.',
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
