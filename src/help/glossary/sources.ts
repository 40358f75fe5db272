import type { FurtherReading } from './term.ts';

/** Pages that are the source of several terms. */
export const sources = {
  components: {
    title: 'Kubernetes Components',
    address: 'https://kubernetes.io/docs/concepts/overview/components/',
  },
  nodes: {
    title: 'Kubernetes: Nodes',
    address: 'https://kubernetes.io/docs/concepts/architecture/nodes/',
  },
  haTopology: {
    title: 'Kubernetes: Options for Highly Available Topology',
    address: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/',
  },
  haClusters: {
    title: 'Kubernetes: Creating Highly Available Clusters with kubeadm',
    address:
      'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/',
  },
  zones: {
    title: 'Kubernetes: Running in multiple zones',
    address: 'https://kubernetes.io/docs/setup/best-practices/multiple-zones/',
  },
  etcdFaq: { title: 'etcd: Frequently Asked Questions', address: 'https://etcd.io/docs/v3.6/faq/' },
  etcdTuning: { title: 'etcd: Tuning', address: 'https://etcd.io/docs/v3.6/tuning/' },
  etcdLearner: {
    title: 'etcd: Learner',
    address: 'https://etcd.io/docs/v3.6/learning/design-learner/',
  },
  keepalived: { title: 'keepalived: Manual', address: 'https://www.keepalived.org/manpage.html' },
  vrrp: {
    title: 'RFC 9568: Virtual Router Redundancy Protocol',
    address: 'https://www.rfc-editor.org/rfc/rfc9568.html',
  },
  arp: {
    title: 'RFC 826: Address Resolution Protocol',
    address: 'https://www.rfc-editor.org/rfc/rfc826.html',
  },
  kubeVip: { title: 'kube-vip: Documentation', address: 'https://kube-vip.io/docs/' },
  kubespray: {
    title: 'Kubespray: HA endpoints for K8s',
    address: 'https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/ha-mode.md',
  },
  haproxy: {
    title: 'HAProxy: Configuration Manual',
    address: 'https://docs.haproxy.org/2.6/configuration.html',
  },
  faultTrees: {
    title: 'NUREG-0492: Fault Tree Handbook',
    address: 'https://www.nrc.gov/reading-rm/doc-collections/nuregs/staff/sr0492/index.html',
  },
  nines: {
    title: 'Google SRE Book: Availability Table',
    address: 'https://sre.google/sre-book/availability-table/',
  },
} satisfies Record<string, FurtherReading>;
