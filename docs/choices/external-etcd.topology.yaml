apiVersion: quorate/v3
kind: Topology
metadata:
  name: external-etcd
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
  endpoint: "api.example.internal"
  apiServerOptions: []
  controllerManagerOptions: []
  schedulerOptions: []
failureDomains:
  - id: zone-1
    kind: zone
    name: east
    ownLines: true
  - id: zone-2
    kind: zone
    name: west
    ownLines: true
  - id: zone-3
    kind: zone
    name: north
    ownLines: true
hosts:
  - id: host-1
    name: lb-1
    addresses:
      - 10.1.0.5
    interface: eth0
    failureDomain: zone-1
    placeholders:
      - eth0
  - id: host-2
    name: lb-2
    addresses:
      - 10.2.0.5
    interface: eth0
    failureDomain: zone-2
    placeholders:
      - eth0
  - id: host-3
    name: master-1
    addresses:
      - 10.1.0.11
    interface: eth0
    failureDomain: zone-1
    placeholders:
      - eth0
  - id: host-4
    name: master-2
    addresses:
      - 10.2.0.11
    interface: eth0
    failureDomain: zone-2
    placeholders:
      - eth0
  - id: host-5
    name: etcd-1
    addresses:
      - 10.1.0.21
    interface: eth0
    failureDomain: zone-1
    placeholders:
      - eth0
  - id: host-6
    name: etcd-2
    addresses:
      - 10.2.0.21
    interface: eth0
    failureDomain: zone-2
    placeholders:
      - eth0
  - id: host-7
    name: etcd-3
    addresses:
      - 10.3.0.21
    interface: eth0
    failureDomain: zone-3
    placeholders:
      - eth0
components:
  - id: load-balancer-1
    host: host-1
    name: lb-1
    kind: load-balancer
    software: haproxy
    priority: 110
    port: 6443
    healthCheck: readyz
  - id: load-balancer-2
    host: host-2
    name: lb-2
    kind: load-balancer
    software: haproxy
    priority: 100
    port: 6443
    healthCheck: readyz
  - id: control-plane-1
    host: host-3
    name: master-1
    kind: control-plane
  - id: control-plane-2
    host: host-4
    name: master-2
    kind: control-plane
  - id: etcd-1
    host: host-5
    name: etcd-1
    kind: etcd
  - id: etcd-2
    host: host-6
    name: etcd-2
    kind: etcd
  - id: etcd-3
    host: host-7
    name: etcd-3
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
  - id: dns-1
    name: api
    kind: dns
links:
  - id: link-1
    kind: forwards
    from: load-balancer-1
    to: control-plane-1
    mode: active
  - id: link-2
    kind: forwards
    from: load-balancer-1
    to: control-plane-2
    mode: active
  - id: link-3
    kind: forwards
    from: load-balancer-2
    to: control-plane-1
    mode: active
  - id: link-4
    kind: forwards
    from: load-balancer-2
    to: control-plane-2
    mode: active
  - id: link-5
    kind: stores-in
    from: control-plane-1
    to: etcd-cluster-1
  - id: link-6
    kind: stores-in
    from: control-plane-2
    to: etcd-cluster-1
  - id: link-7
    kind: forwards
    from: dns-1
    to: load-balancer-1
    mode: active
  - id: link-8
    kind: forwards
    from: dns-1
    to: load-balancer-2
    mode: active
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
