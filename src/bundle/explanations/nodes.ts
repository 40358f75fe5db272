import type { Explanation } from './explanation.ts';

export const nodeExplanations: readonly Explanation[] = [
  {
    path: /\/etc\/kubernetes\/(?:node-proxy\/|kubeadm\/node-proxy\.yaml$)/,
    about: 'The proxy through which this node reaches the masters.',
    lines: [],
  },
  {
    path: /\/kubeadm\/init\.yaml$/,
    about:
      'Describes the whole cluster and this node. kubeadm init creates the cluster with it, on one master only.',
    lines: [
      {
        line: /^controlPlaneEndpoint:/,
        reason:
          'Set even with one master. Adding it later requires new certificates and kubeconfigs.',
        source: 'kubernetes.io, Creating a cluster with kubeadm (v1.34)',
      },
      {
        line: /^certSANs:/,
        reason:
          'Every name and address that clients may use. A missing one causes a TLS error during a failover.',
        source: 'kubernetes.io, kubeadm configuration v1beta4',
      },
      {
        line: /^- name: node-ip$/,
        reason:
          'Otherwise the kubelet uses the address of the default route, which may be a different one.',
        source: 'kubernetes.io, kubelet reference (v1.34)',
      },
      {
        line: /name: shutdown-delay-duration$/,
        reason:
          'Longer than the load balancer needs to notice /readyz, and shorter than the 30 s the pod gets. No connection is refused at a restart.',
        source: 'kubernetes.io, kube-apiserver reference (v1.34)',
      },
      {
        line: /name: goaway-chance$/,
        reason:
          'Makes clients reconnect now and then, so that a restarted master gets its share. Used only with a load balancer and several masters.',
        source: 'kubernetes.io, kube-apiserver reference (v1.34)',
      },
    ],
  },
  {
    path: /\/kubeadm\/init\.sh$/,
    about:
      'Creates the cluster with kubeadm init. Run it on one master only. It goes on if the connection breaks, and a second run does nothing.',
    lines: [],
  },
  {
    path: /\/kubeadm\/join(?:-worker)?\.yaml$/,
    about:
      'kubeadm join reads this on the host. The token and key are filled in at the join. The placeholders here grant no access.',
    lines: [
      {
        line: /^caCertHashes:/,
        reason: 'Verifies that the host joins the right cluster. Some installers skip this.',
        source: 'kubernetes.io, kubeadm join (v1.34), token-based discovery with CA pinning',
      },
    ],
  },
  {
    path: /\/kubeadm\/join(?:-values)?\.sh$/,
    about:
      'Passes the join secrets from a master to the next host without saving a file. They expire after two hours.',
    lines: [
      {
        line: /^token=\$\(kubeadm token create|^config=\$\(mktemp \/run/,
        reason:
          'No secret stays on disk. The token expires, and the filled-in copy exists only in memory and is deleted.',
        source: 'kubernetes.io, kubeadm token (v1.34)',
      },
    ],
  },
  {
    path: /\/etc\/kubernetes\/audit-policy\.yaml$/,
    about: 'Which requests the API server writes to its audit log, and how much of them.',
    lines: [
      {
        line: /^level: Metadata$/,
        reason: 'Without the content of requests, so that no Secret is in the log.',
        source: 'kubernetes.io, Auditing (v1.34)',
      },
    ],
  },
  {
    path: /\/kubeadm\/encryption\.sh$/,
    about:
      'Makes and changes the key that encrypts Secrets in etcd. The runbook says when. The key stays on the masters.',
    lines: [
      {
        line: /- secretbox:"$/,
        reason: 'The strongest of the providers that need no other service.',
        source: 'kubernetes.io, Encrypting Confidential Data at Rest (v1.34)',
      },
    ],
  },
  {
    path: /\/kubeadm\/kube-vip\.yaml$/,
    about:
      'The static pod that holds the VIP on one master, without load balancing. It is added to the manifests only when it may start.',
    lines: [
      {
        line: /name: vip_leaderelection$/,
        reason: 'The lease is stored in the API. Without etcd quorum, there is no VIP.',
        source: 'kube-vip issue 1176; kube-vip v1.2.3',
      },
      {
        line: /^image: \S+\/kube-vip:/,
        reason:
          'Pinned, because versions 1.0.1 to 1.0.3 stalled during elections. Use a later one only if its release notes list the fixes.',
        source: 'kube-vip issues 1377, 1747',
      },
    ],
  },
  {
    path: /\/etc\/sysctl\.d\/90-k8s(?:-lb)?\.conf$|\/etc\/modules-load\.d\/k8s\.conf$/,
    about:
      'Kernel settings that pods need, or that allow listening on an address held by another host.',
    lines: [
      {
        line: /^net\.bridge\.bridge-nf-call-iptables/,
        reason: 'Services must see bridged traffic of pods; needs the module br_netfilter.',
        source: 'kubernetes.io, Container runtimes (v1.34)',
      },
    ],
  },
  {
    path: /\/etc\/kubernetes\/quorate-hosts(?:-joined)?$/,
    about: 'Lines for /etc/hosts, so that the host resolves these names without DNS.',
    lines: [],
  },
  {
    path: /\/etc\/nftables\.d\/.*\.nft$|k8s-ha-firewall\.service$/,
    about:
      'Rules only for the ports of this role, in their own table. An accept here does not override a drop in firewalld or ufw.',
    lines: [
      {
        line: /^meta l4proto 112 drop/,
        reason: 'Anyone who can send VRRP on this segment could take over the VIP.',
        source: 'RFC 9568, security considerations',
      },
      {
        line: /^tcp dport \{ ?2379, ?2380 ?\} drop/,
        reason: 'Anyone who can read etcd can read every Secret.',
        source: 'etcd.io/docs v3.6, op-guide/security',
      },
      {
        line: /^PartOf=nftables\.service$/,
        reason:
          'The packaged service flushes every table when it starts or reloads. These rules are restored afterwards.',
        source: 'nftables.service of Debian 12; systemd.unit(5)',
      },
    ],
  },
  {
    path: /\/install-functions\.sh$/,
    about: 'The functions that install.sh calls. This file is the same in every design.',
    lines: [],
  },
  {
    path: /\/install\.sh$/,
    about:
      'Installs the files of this host. Run it again whenever they change. With --dry-run it changes nothing.',
    lines: [
      {
        line: /^check_host$/,
        reason: 'Another host’s files would take over its address.',
        source: 'uname(1)',
      },
      {
        line: /^check haproxy -c -dW /,
        reason:
          'The program checks the copy before it replaces the running file. Warnings count as errors.',
        source: 'HAProxy 2.6.12: a missing timeout is a warning only',
      },
    ],
  },
];
