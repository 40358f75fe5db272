import type { KnownFields } from './kubeadm-fields.ts';

/**
 * The fields of kubekey 4 that an export may use: a host of its Inventory, and its Config. Sources:
 * kubesphere/kubekey, docs/en/installation/online.md and builtin/core/roles/defaults/defaults/main.
 * Left out on purpose: password and private_key_content, which no bundle may hold.
 */
export const kubekeyHost: KnownFields = {
  connector: {
    type: 'string',
    host: 'string',
    port: 'integer',
    user: 'string',
    private_key: 'string',
  },
  internal_ipv4: 'string',
  internal_ipv6: 'string',
  kubernetes: { custom_labels: { map: 'string' } },
};

export const kubekeyConfig: KnownFields = {
  apiVersion: 'string',
  kind: 'string',
  spec: {
    kubernetes: {
      kube_version: 'string',
      cluster_name: 'string',
      image_repository: 'string',
      apiserver: { port: 'integer', certSANs: { list: 'string' } },
      control_plane_endpoint: {
        host: 'string',
        port: 'integer',
        type: 'string',
        local: { address: 'string' },
        kube_vip: { address: 'string', env: { port: 'string', lb_port: 'string' } },
      },
    },
    etcd: {
      deployment_type: 'string',
      image: { registry: 'string', tag: 'string' },
      env: {
        heartbeat_interval: 'integer',
        election_timeout: 'integer',
        quota_backend_bytes: 'integer',
      },
    },
    cni: { type: 'string', pod_cidr: 'string', service_cidr: 'string' },
    dns: { domain: 'string' },
  },
};
