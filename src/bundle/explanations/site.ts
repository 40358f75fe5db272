import type { Explanation } from './explanation.ts';

export const siteExplanations: readonly Explanation[] = [
  {
    path: /^RUNBOOK\.md$/,
    about:
      'How to get from bare hosts to a running cluster, with the names from this design. Each step has its checks and rollback.',
    lines: [],
  },
  {
    path: /^setup\.sh$/,
    about:
      'Runs the installation steps of the runbook, without the drills. It stops at a failure and where a person must act. Run it again to continue.',
    lines: [],
  },
  {
    path: /^runner\//,
    about:
      'The logic of setup.sh, which asks the hosts what they are and runs the steps. It is the same for every design.',
    lines: [],
  },
  {
    path: /^checks\/settings\.txt$/,
    about: 'Checksums of the design. With them, setup.sh finds changes that need a plan.',
    lines: [],
  },
  {
    path: /^docs\/firewall\.csv$/,
    about: 'The connections that firewalls must allow, one row for each source and target.',
    lines: [],
  },
  {
    path: /^README\.md$/,
    about:
      'What the bundle contains, how to start, what is missing and why, and how it was tested.',
    lines: [],
  },
  {
    path: /\/etc\/http-proxy\.env$|\/containerd\.service\.d\/http-proxy\.conf$/,
    about: 'The HTTP proxy. containerd pulls images through it, and the host downloads packages.',
    lines: [
      {
        line: /^no_proxy=/,
        reason:
          'Traffic inside the cluster must not go through the proxy: hosts, pods, Services and the API endpoint.',
        source: 'curl(1), NO_PROXY; Go, net/http, ProxyFromEnvironment',
      },
    ],
  },
  {
    path: /\/certs\.d\/[^/]+\/hosts\.toml$/,
    about: 'The mirrors of a registry. containerd asks them in order, then the registry itself.',
    lines: [],
  },
  {
    path: /^docs\//,
    about: 'Diagrams, verdict, scenarios and drills for the design at the time of export.',
    lines: [],
  },
  {
    path: /^topology\.json$/,
    about: 'The design itself. Open it, or the whole zip, in Quorate to continue editing.',
    lines: [],
  },
  {
    path: /^inventory\.yaml$/,
    about: 'All hosts for Ansible, with one group for each role.',
    lines: [],
  },
  {
    path: /^inventory\.txt$/,
    about: 'Every host with its address, location and roles, for people and for awk.',
    lines: [],
  },
  {
    path: /^on$/,
    about:
      'Runs a command as root on hosts of this design. It is the only file with the ssh login.',
    lines: [],
  },
  {
    path: /^ssh_config$/,
    about:
      'Keeps ssh from waiting for an answer or a failed host. Your own ssh settings come first.',
    lines: [],
  },
  {
    path: /^tools\/label-nodes\.sh$/,
    about:
      'Labels the nodes with their zones and regions, so that Kubernetes can spread pods over them.',
    lines: [],
  },
  {
    path: /^tools\/spread-dns\.sh$/,
    about:
      'Spreads CoreDNS over hosts and zones, so that pods still resolve names after a failure.',
    lines: [],
  },
  {
    path: /^checks\/(?:start-pods|resolve-in-pod)\.sh$/,
    about:
      'Start a pod on each node at the end of the installation, and check that it resolves a name.',
    lines: [],
  },
  {
    path: /^checks\/verify\.sh$/,
    about: 'Runs the programs that use these files to check them, on any machine. Changes nothing.',
    lines: [],
  },
  {
    path: /^checks\/hosts\.sh$/,
    about: 'Checks over ssh whether the hosts are ready: clocks, ports and the disks for etcd.',
    lines: [],
  },
  {
    path: /^pod-network\/flannel\.sh$/,
    about:
      'Downloads Flannel’s manifest, compares its checksum, and fills in the values of this design.',
    lines: [],
  },
  {
    path: /^pod-network\/\w+-values\.yaml$/,
    about: 'The values of this design for the Helm chart of the network plugin.',
    lines: [],
  },
  {
    path: /^checks\/downloads\.sh$/,
    about: 'Runs on each host, and checks whether the host reaches the sources of its downloads.',
    lines: [],
  },
  {
    path: /^what-to-mirror\.md$/,
    about:
      'Everything that the installation downloads, from where and by which hosts, and the setting for each mirror.',
    lines: [],
  },
  {
    path: /^tools\/README\.md$/,
    about:
      'The parts of this design that the files for kubespray, kubekey and kubeasz do not contain.',
    lines: [],
  },
  {
    path: /^tools\/collect\.sh$/,
    about:
      'Copies the config files of the running hosts, without passwords, to compare them with this design.',
    lines: [],
  },
  {
    path: /^tools\/install-backup-copy\.sh$/,
    about: 'Installs backup-copy.sh and its credentials on hosts. setup.sh never runs it.',
    lines: [],
  },
  {
    path: /\/backup-copy\.sh$/,
    about:
      'Copies each snapshot to the backup target, after you have installed it as README.md says.',
    lines: [],
  },
  {
    path: /^tools\/packages\.sh$/,
    about: 'Installs containerd, kubelet, kubeadm and kubectl in the version of this design.',
    lines: [],
  },
  {
    path: /^pki\/README\.md$|^\.gitignore$/,
    about: 'Keeps private keys on your own machine and out of version control.',
    lines: [],
  },
  {
    path: /^cloud\/.*\/main\.tf$/,
    about:
      'The cloud load balancer as Terraform files. Values that the design does not contain are variables. There are no credentials.',
    lines: [
      {
        line: /^preserve_client_ip +=/,
        reason:
          'With client IP preservation, a master that connects to itself through the load balancer times out.',
        source: 'AWS, Network Load Balancers: edit target group attributes',
      },
      {
        line: /^path +=.*readyz|"\/readyz"/,
        reason: '/readyz fails first when a master shuts down or loses etcd.',
        source: 'Kubernetes API health endpoints (v1.34)',
      },
    ],
  },
  {
    path: /^cloud\/.*\/README\.md$/,
    about:
      'The values Terraform asks for, and how a master reaches itself behind this provider’s load balancer.',
    lines: [],
  },
  {
    path: /^network-team\.md$/,
    about:
      'What the network team has to configure for the API endpoint: address, pool, health check, timeouts and firewalls.',
    lines: [],
  },
  {
    path: /^dns\//,
    about: 'DNS records for the API endpoint. These records have no health checks.',
    lines: [],
  },
  {
    path: /^tools\/kubespray\//,
    about: 'The same design for kubespray: an inventory and its group variables.',
    lines: [
      {
        line: /^etcd_deployment_type:/,
        reason:
          '“kubeadm” means a static pod on each master, “host” a service. You cannot change this on a running cluster.',
        source: 'kubernetes-sigs/kubespray, docs/operations/etcd.md',
      },
    ],
  },
  {
    path: /^tools\/kubekey\//,
    about: 'The same design for kubekey 4: kk create cluster -i inventory.yaml -c config.yaml.',
    lines: [],
  },
  {
    path: /^tools\/kubeasz\//,
    about: 'The same design for kubeasz: the groups and addresses of its hosts file.',
    lines: [],
  },
  {
    path: /^tools\/hosts$/,
    about: 'Lines for /etc/hosts of machines that people work from.',
    lines: [],
  },
  {
    path: /^tools\/prometheus\//,
    about: 'Alerts for this design: quorum, failure domains, VIPs and the API.',
    lines: [
      {
        line: /^- alert: QuorateEtcdNoSpareMember$/,
        reason: 'Fires before an outage: if one more member fails, all writes stop.',
        source: 'etcd.io/docs v3.6, op-guide/monitoring',
      },
    ],
  },
];
