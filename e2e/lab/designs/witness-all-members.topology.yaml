apiVersion: quorate/v3
kind: Topology
metadata:
  name: witness-all-members
cluster:
  clusterName: kubernetes
  kubernetesVersion: 1.37.4
  dnsDomain: cluster.local
  podSubnets: [10.244.0.0/16]
  serviceSubnets: [10.96.0.0/16]
  apiServerPort: 6443
  environment: on-premises
failureDomains:
  - { id: zone-1, kind: zone, name: a, segment: net-1, ownLines: true }
  - { id: zone-2, kind: zone, name: b, segment: net-1, ownLines: true }
  - { id: zone-3, kind: zone, name: c, ownLines: true }
hosts:
  - { id: host-1, name: lb-1, addresses: [10.0.0.11], interface: eth0, failureDomain: zone-1 }
  - { id: host-2, name: lb-2, addresses: [10.0.0.12], interface: eth0, failureDomain: zone-2 }
  - { id: host-3, name: master-1, addresses: [10.0.0.21], failureDomain: zone-1 }
  - { id: host-4, name: master-2, addresses: [10.0.0.22], failureDomain: zone-1 }
  - { id: host-5, name: master-3, addresses: [10.0.0.23], failureDomain: zone-2 }
  - { id: host-6, name: master-4, addresses: [10.0.0.24], failureDomain: zone-2 }
  - { id: host-7, name: witness, addresses: [10.0.0.31], failureDomain: zone-3 }
components:
  - {
      id: load-balancer-1,
      host: host-1,
      name: lb-1,
      kind: load-balancer,
      software: haproxy,
      priority: 110,
      port: 6443,
      healthCheck: readyz,
    }
  - {
      id: load-balancer-2,
      host: host-2,
      name: lb-2,
      kind: load-balancer,
      software: haproxy,
      priority: 100,
      port: 6443,
      healthCheck: readyz,
    }
  - { id: control-plane-1, host: host-3, name: master-1, kind: control-plane }
  - { id: control-plane-2, host: host-4, name: master-2, kind: control-plane }
  - { id: control-plane-3, host: host-5, name: master-3, kind: control-plane }
  - { id: control-plane-4, host: host-6, name: master-4, kind: control-plane }
  - { id: etcd-1, host: host-3, name: master-1, kind: etcd }
  - { id: etcd-2, host: host-4, name: master-2, kind: etcd }
  - { id: etcd-3, host: host-5, name: master-3, kind: etcd }
  - { id: etcd-4, host: host-6, name: master-4, kind: etcd }
  - { id: etcd-5, host: host-7, name: witness, kind: etcd }
etcdClusters:
  - id: etcd-cluster-1
    name: etcd
    placement: external
    version: 3.7.5
    members:
      - { component: etcd-1, learner: false }
      - { component: etcd-2, learner: false }
      - { component: etcd-3, learner: false }
      - { component: etcd-4, learner: false }
      - { component: etcd-5, learner: false }
    heartbeatInterval: 100
    electionTimeout: 1000
    quotaBackendBytes: 8589934592
endpoints:
  - id: vip-1
    name: api-vip
    kind: vip
    address: 10.0.0.10
    virtualRouterId: 51
    unicast: true
    members: [load-balancer-1, load-balancer-2]
links:
  - { id: link-1, kind: forwards, from: load-balancer-1, to: control-plane-1, mode: active }
  - { id: link-2, kind: forwards, from: load-balancer-1, to: control-plane-2, mode: active }
  - { id: link-3, kind: forwards, from: load-balancer-1, to: control-plane-3, mode: active }
  - { id: link-4, kind: forwards, from: load-balancer-1, to: control-plane-4, mode: active }
  - { id: link-5, kind: forwards, from: load-balancer-2, to: control-plane-1, mode: active }
  - { id: link-6, kind: forwards, from: load-balancer-2, to: control-plane-2, mode: active }
  - { id: link-7, kind: forwards, from: load-balancer-2, to: control-plane-3, mode: active }
  - { id: link-8, kind: forwards, from: load-balancer-2, to: control-plane-4, mode: active }
  - { id: link-9, kind: stores-in, from: control-plane-1, to: etcd-cluster-1 }
  - { id: link-10, kind: stores-in, from: control-plane-2, to: etcd-cluster-1 }
  - { id: link-11, kind: stores-in, from: control-plane-3, to: etcd-cluster-1 }
  - { id: link-12, kind: stores-in, from: control-plane-4, to: etcd-cluster-1 }
checks:
  profile: production
