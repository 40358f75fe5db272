apiVersion: quorate/v3
kind: Topology
metadata:
  name: third-voter
  description: ""
cluster:
  clusterName: kubernetes
  kubernetesVersion: 1.37.4
  dnsDomain: cluster.local
  podSubnets:
    - 10.244.0.0/16
  serviceSubnets:
    - 10.96.0.0/16
  apiServerPort: 6443
  environment: on-premises
  endpoint: ""
  apiServerOptions: []
  controllerManagerOptions: []
  schedulerOptions: []
failureDomains: []
hosts:
  - id: host-1
    name: host-1
    addresses:
      - 10.1.0.11
    interface: eth0
    placeholders:
      - eth0
  - id: host-2
    name: host-2
    addresses:
      - 10.1.0.12
    interface: eth0
    placeholders:
      - eth0
  - id: host-3
    name: voter
    addresses:
      - 10.1.0.13
    interface: eth0
    placeholders:
      - eth0
components:
  - id: control-plane-1
    host: host-1
    name: host-1
    kind: control-plane
  - id: control-plane-2
    host: host-2
    name: host-2
    kind: control-plane
  - id: etcd-1
    host: host-1
    name: host-1
    kind: etcd
  - id: etcd-2
    host: host-2
    name: host-2
    kind: etcd
  - id: etcd-3
    host: host-3
    name: voter
    kind: etcd
etcdClusters:
  - id: etcd-cluster-1
    name: etcd
    placement: external
    version: 3.7.5
    members:
      - component: etcd-1
        learner: false
      - component: etcd-2
        learner: false
      - component: etcd-3
        learner: false
    heartbeatInterval: 100
    electionTimeout: 1000
    quotaBackendBytes: 8589934592
    options: []
endpoints:
  - id: kube-vip-1
    name: api-vip
    kind: kube-vip
    address: 10.1.0.10
    members:
      - control-plane-1
      - control-plane-2
links:
  - id: link-1
    kind: stores-in
    from: control-plane-1
    to: etcd-cluster-1
  - id: link-2
    kind: stores-in
    from: control-plane-2
    to: etcd-cluster-1
network:
  roundTripTimes: []
  hostSubnets: []
  firewalls: []
  dhcpRanges: []
  dnsServers: []
assumptions:
  availability: {}
scenarios: []
checks:
  profile: production
  waivers: []
layout: {}
views: {}
