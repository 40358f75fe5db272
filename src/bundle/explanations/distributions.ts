import type { Explanation } from './explanation.ts';

export const distributionExplanations: readonly Explanation[] = [
  {
    path: /^hosts\/[^/]+\/first-start\.yaml$/,
    about:
      'Starts a new cluster. Use it as config.yaml only for the very first start, and never for a host that you install again.',
    lines: [
      {
        line: /^cluster-init:/,
        reason: 'Starts etcd. Without this line, k3s uses SQLite, and no other server can join.',
        source: 'k3s, “High Availability Embedded etcd”',
      },
    ],
  },
  {
    path: /\/etc\/rancher\/\w+\/config\.yaml$/,
    about: 'The settings of this node. k3s or RKE2 reads them at every start.',
    lines: [
      {
        line: /^server:/,
        reason: 'The node registers at this address. After that, it finds the servers without it.',
        source: 'k3s, “Architecture”',
      },
      {
        line: /^node-ip:/,
        reason:
          'Without this line, the node chooses an address from the interface of the default route.',
        source: 'Kubernetes, kubelet reference (node-ip)',
      },
      {
        line: /^node-taint:/,
        reason: 'Keeps your pods off this host, because it has no worker in the design.',
        source: 'RKE2, “High Availability”',
      },
      {
        line: /^disable-(?:apiserver|etcd):/,
        reason:
          'The design has etcd on separate hosts, so this server runs only one of the two roles.',
        source: 'k3s, “Managing Server Roles”',
      },
      {
        line: /^token-file:/,
        reason:
          'You make this file, as README.md describes. The token of the workers cannot join a server.',
        source: 'k3s, “k3s token”',
      },
      {
        line: /^tls-san:/,
        reason:
          'Clients accept the certificate of the API only if it has the name or address that they use.',
        source: 'RKE2, “High Availability”',
      },
      {
        line: /^cluster-cidr:/,
        reason:
          'The networks and the domain must be the same on all servers. Otherwise a server cannot join.',
        source: 'RKE2, “Server Configuration Reference”',
      },
    ],
  },
  {
    path: /\/etc\/rancher\/\w+\/registries\.yaml$/,
    about: 'The mirrors that this node asks before a registry. “*” means all other registries.',
    lines: [],
  },
  {
    path: /\/etc\/default\/(?:k3s|rke2)[\w-]*$/,
    about:
      'The HTTP proxy for the service of this node. The hosts and networks of the cluster are exceptions.',
    lines: [],
  },
  {
    path: /\/server\/manifests\/kube-vip\.yaml$/,
    about:
      'Runs kube-vip on the masters. Each server applies the files in this folder when it starts.',
    lines: [
      {
        line: /KUBERNETES_SERVICE_HOST$/,
        reason:
          'kube-vip renews its lease through the API server on its own host, so it needs no pod network.',
        source: 'kube-vip, pkg/manager/manager.go',
      },
    ],
  },
  {
    path: /\/rke2-coredns-config\.yaml$/,
    about:
      'Makes the pods of CoreDNS prefer different zones. RKE2 keeps this setting in an upgrade.',
    lines: [],
  },
  {
    path: /^tools\/talos\//,
    about: 'A patch for “talosctl gen config”, which adds the secrets and the defaults.',
    lines: [
      {
        line: /^kubePrism:/,
        reason:
          'Each node reaches the masters through this proxy, also while the API endpoint is down.',
        source: 'Talos, “KubePrism”',
      },
    ],
  },
  {
    path: /^hosts\/[^/]+\/talos\.yaml$/,
    about: 'The patch that makes the configuration of this Talos node from that of its role.',
    lines: [
      {
        line: /^validSubnets:/,
        reason:
          'Chooses the address of the node, but does not assign it. Reserve it in your DHCP server.',
        source: 'Talos, “Multihoming”',
      },
      {
        line: /^auto:/,
        reason:
          'The generated file has an automatic host name. Talos refuses that together with a fixed one.',
        source: 'talosctl validate',
      },
      {
        line: /^kind: Layer2VIPConfig/,
        reason:
          'The masters elect the holder of the VIP in etcd. So do not use the VIP for talosctl.',
        source: 'Talos, “Virtual (shared) IP”',
      },
    ],
  },
  {
    path: /^tools\/k0s\//,
    about: 'The hosts and settings from which k0sctl installs the cluster over ssh.',
    lines: [
      {
        line: /^uploadBinary:/,
        reason: 'Your computer downloads k0s, and copies it to the host.',
        source: 'k0sctl, README',
      },
      {
        line: /^externalAddress:/,
        reason:
          'The nodes use this address. Its load balancer must also forward the ports 8132 and 9443.',
        source: 'k0s, “Control Plane High Availability”',
      },
      {
        line: /^authPass:/,
        reason:
          'k0sctl takes the password from this variable, so that the file contains no secret.',
        source: 'k0sctl, README',
      },
      {
        line: /^nodeLocalLoadBalancing:/,
        reason:
          'Gives each worker a proxy to all masters. It does not work together with externalAddress.',
        source: 'k0s, “Node-local load balancing”',
      },
    ],
  },
];
