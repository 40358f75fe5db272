apiVersion: quorate/v3
kind: Topology
metadata:
  name: prod
cluster:
  clusterName: kubernetes
  kubernetesVersion: 1.37.4
  dnsDomain: cluster.local
  podSubnets: [10.244.0.0/16]
  serviceSubnets: [10.96.0.0/16]
  apiServerPort: 6443
  environment: on-premises
  endpoint: k8s.corp.example
failureDomains:
  - { id: zone-1, kind: zone, name: fra, segment: net-1, ownLines: true }
  - { id: zone-2, kind: zone, name: muc, segment: net-1, ownLines: true }
  - { id: zone-3, kind: zone, name: ber, ownLines: true }
hosts:
  - { id: host-1, name: lb-1, addresses: [10.20.0.11], interface: ens192, failureDomain: zone-1 }
  - { id: host-2, name: lb-2, addresses: [10.20.0.12], interface: ens192, failureDomain: zone-2 }
  - {
      id: host-3,
      name: cp-1,
      addresses: [10.20.0.21],
      interface: eth0,
      failureDomain: zone-1,
      placeholders: [eth0],
    }
  - {
      id: host-4,
      name: cp-2,
      addresses: [10.20.0.22],
      interface: eth0,
      failureDomain: zone-2,
      placeholders: [eth0],
    }
  - {
      id: host-5,
      name: cp-3,
      addresses: [10.20.0.23],
      interface: eth0,
      failureDomain: zone-3,
      placeholders: [eth0],
    }
  - {
      id: host-6,
      name: wk-1,
      addresses: [10.20.0.41],
      interface: eth0,
      failureDomain: zone-1,
      placeholders: [eth0],
    }
  - {
      id: host-7,
      name: wk-2,
      addresses: [10.20.0.42],
      interface: eth0,
      failureDomain: zone-2,
      placeholders: [eth0],
    }
  - {
      id: host-8,
      name: bastion-1,
      addresses: [10.20.0.4],
      services: [Bastion],
      interface: eth0,
      failureDomain: zone-1,
      placeholders: [eth0],
    }
  - {
      id: host-9,
      name: harbor-1,
      addresses: [10.20.0.30],
      services: [Harbor],
      interface: eth0,
      failureDomain: zone-1,
      placeholders: [eth0],
    }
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
  - { id: control-plane-1, host: host-3, name: cp-1, kind: control-plane }
  - { id: control-plane-2, host: host-4, name: cp-2, kind: control-plane }
  - { id: control-plane-3, host: host-5, name: cp-3, kind: control-plane }
  - { id: etcd-1, host: host-3, name: cp-1, kind: etcd }
  - { id: etcd-2, host: host-4, name: cp-2, kind: etcd }
  - { id: etcd-3, host: host-5, name: cp-3, kind: etcd }
  - { id: worker-1, host: host-6, name: wk-1, kind: worker }
  - { id: worker-2, host: host-7, name: wk-2, kind: worker }
etcdClusters:
  - id: etcd-cluster-1
    name: etcd
    placement: stacked
    version: 3.7.5
    members:
      - { component: etcd-1, learner: false }
      - { component: etcd-2, learner: false }
      - { component: etcd-3, learner: false }
    heartbeatInterval: 100
    electionTimeout: 1000
    quotaBackendBytes: 8589934592
    backupTarget: s3://backup/prod
links:
  - { id: link-1, kind: forwards, from: load-balancer-1, to: control-plane-1, mode: active }
  - { id: link-2, kind: forwards, from: load-balancer-1, to: control-plane-2, mode: active }
  - { id: link-3, kind: forwards, from: load-balancer-1, to: control-plane-3, mode: active }
  - { id: link-4, kind: forwards, from: load-balancer-2, to: control-plane-1, mode: active }
  - { id: link-5, kind: forwards, from: load-balancer-2, to: control-plane-2, mode: active }
  - { id: link-6, kind: forwards, from: load-balancer-2, to: control-plane-3, mode: active }
checks:
  profile: multi-zone
endpoints:
  - id: vip-1
    name: api-vip
    kind: vip
    address: 10.20.0.10
    virtualRouterId: 51
    unicast: true
    members: [load-balancer-1, load-balancer-2]
network:
  services:
    - { name: Harbor, from: [nodes 443] }
    - { name: Ingress, addresses: [apps.corp.example, 10.20.0.20] }
    - { name: Keycloak, addresses: [sso.corp.example] }
