import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { hasRejectedFile } from '../../design/model/provenance/left-out.ts';
import type { Topology } from '../../design/model/topology.ts';
import { verdictReport } from '../../report/verdict-report.ts';
import { importedDesign } from '../../testing/imports/host-files.ts';
import { haproxyFile } from '../../testing/imports/imported.ts';
import { shownState, threeOf } from '../../testing/imports/terraform-state.ts';

async function designOf(files: Record<string, string>, isInFolder = false): Promise<Topology> {
  const given = Object.entries(files).map(([file, text]) => ({ file, text, isInFolder }));
  return (await importedDesign(given))!;
}

const pod = (command: string[], paths: Record<string, readonly [string, string]> = {}): string =>
  stringify({
    kind: 'Pod',
    metadata: { labels: { tier: 'control-plane' } },
    spec: {
      containers: [
        {
          command,
          volumeMounts: Object.entries(paths).map(([name, [, mountPath]]) => ({ name, mountPath })),
        },
      ],
      volumes: Object.entries(paths).map(([name, [path]]) => ({ name, hostPath: { path } })),
    },
  });

const apiFlags = (n: number): string[] => [
  `--advertise-address=10.0.0.${n}`,
  '--etcd-servers=https://127.0.0.1:2379',
  '--tls-cert-file=/srv/api.pem',
  '--authorization-mode=Node,RBAC',
  '--service-node-port-range=20000-22767',
  '--enable-admission-plugins=NodeRestriction,AlwaysPullImages',
];

it('keeps the same flags of a systemd unit as of a manifest', async () => {
  const unit = `[Service]\nExecStart=/usr/bin/kube-apiserver ${apiFlags(1).join(' ')}\n`;
  for (const text of [unit, pod(['kube-apiserver', ...apiFlags(1)])]) {
    const { cluster } = await designOf({ 'kube-apiserver': text });
    expect(cluster.apiServerOptions.map(({ name }) => name)).toEqual([
      'service-node-port-range',
      'enable-admission-plugins',
    ]);
  }
});

it('keeps the volumes and the data folder that the manifests of all masters have', async () => {
  const files = [1, 2].flatMap((n) => [
    [
      `cp${n}/etc/kubernetes/manifests/kube-apiserver.yaml`,
      pod(['kube-apiserver', ...apiFlags(n)], {
        'k8s-certs': ['/etc/kubernetes/pki', '/etc/kubernetes/pki'],
        kms: ['/run/kms', '/var/run/kmsplugin'],
        [`own-${n}`]: [`/srv/${n}`, '/own'],
      }),
    ],
    [
      `cp${n}/etc/kubernetes/manifests/etcd.yaml`,
      pod(
        ['etcd', `--advertise-client-urls=https://10.0.0.${n}:2379`, '--data-dir=/var/lib/etcd'],
        {
          'etcd-data': ['/data/etcd', '/var/lib/etcd'],
        },
      ),
    ],
  ]);
  const { cluster, checks } = await designOf({
    ...Object.fromEntries(files),
    'cp1/etc/kubernetes/manifests/kube-apiserver.yaml.bak': pod(['kube-apiserver', ...apiFlags(1)]),
    'kubeadm.yaml': stringify({
      apiVersion: 'kubeadm.k8s.io/v1beta4',
      kind: 'ClusterConfiguration',
      apiServer: { extraVolumes: [{ name: 'log', hostPath: '/log', mountPath: '/log' }] },
    }),
  });
  expect(cluster.kubeadm?.['ClusterConfiguration']).toEqual({
    apiServer: {
      extraVolumes: [
        { name: 'log', hostPath: '/log', mountPath: '/log' },
        { name: 'kms', hostPath: '/run/kms', mountPath: '/var/run/kmsplugin' },
      ],
    },
    etcd: { local: { dataDir: '/data/etcd' } },
  });
  expect(checks.leftOut?.map(({ kind, about }) => about ?? kind).toSorted()).toEqual([
    '/srv/1',
    '/srv/2',
    'saved-manifest',
  ]);
});

it('does not give a VIP to a peer whose own keepalived.conf has another instance', async () => {
  const config = (own: number, peer: number, vip: number): string =>
    `vrrp_instance VI {\ninterface eth0\nvirtual_router_id ${vip}\nunicast_src_ip 10.0.0.${own}\nunicast_peer {\n10.0.0.${peer}\n}\nvirtual_ipaddress {\n10.0.0.${vip}\n}\n}\n`;
  const { endpoints } = await designOf({
    'lb1/keepalived.conf': config(1, 2, 100),
    'lb2/keepalived.conf': config(2, 1, 101),
  });
  expect(endpoints.map((each) => each.kind === 'vip' && each.members.length)).toEqual([1, 1]);
});

it.each([
  [
    'cluster.json',
    shownState(
      ...threeOf('proxmox_vm_qemu.master', (n) => ({
        ipconfig0: `ip=10.20.0.1${n}/22,gw=10.20.0.1`,
      })),
    ),
  ],
  [
    'k0sctl.yaml',
    stringify({
      apiVersion: 'k0sctl.k0sproject.io/v1beta1',
      spec: {
        hosts: [1, 2, 3].map((n) => ({ role: 'controller', ssh: { address: `10.20.0.${n}` } })),
        k0s: {
          config: {
            spec: {
              network: {
                controlPlaneLoadBalancing: {
                  enabled: true,
                  type: 'Keepalived',
                  keepalived: { vrrpInstances: [{ virtualIPs: ['10.20.3.250/22'] }] },
                },
              },
            },
          },
        },
      },
    }),
  ],
])('keeps the prefix of an address in %s', async (file, text) => {
  const { network } = await designOf({ [file]: text });
  expect(network.hostSubnets.map(({ cidr }) => cidr)).toEqual(['10.20.0.0/22']);
});

const masters = 'a ansible_host=10.0.0.1\nb ansible_host=10.0.0.2\nc ansible_host=10.0.0.3\n';
const kubespray = `[kube_control_plane]\n${masters}[etcd:children]\nkube_control_plane\n[kube_node]\nw ansible_host=10.0.0.9\n`;

it('gives an inventory of Kubespray its proxy, also next to Kubespray’s own roles', async () => {
  const alone = await designOf({ 'inventory/prod/hosts.ini': kubespray });
  expect(alone.endpoints.map(({ kind }) => kind)).toEqual(['node-proxy']);
  const whole = await designOf(
    {
      'inventory/prod/hosts.ini': kubespray,
      'kubespray/roles/kubespray_defaults/vars/main.yml': 'loadbalancer_apiserver_localhost: no\n',
      'kubespray/roles/etcd/templates/etcd.env.j2': 'ETCD_INITIAL_CLUSTER={{ peers }}\n',
    },
    true,
  );
  expect(whole).toEqual(alone);
});

it('reads the networks and the shared etcd of kubeadm-ha', async () => {
  const { cluster, etcdClusters } = await designOf({
    'hosts.ini': `[kube-master]\n${masters}[etcd]\na\nb\nc\n[all:vars]\nlb_mode="nginx"\nkube_pod_subnet="172.28.0.0/16"\nkube_service_subnet="172.29.0.0/16"\n`,
  });
  expect([cluster.podSubnets, cluster.serviceSubnets, etcdClusters[0]?.placement]).toEqual([
    ['172.28.0.0/16'],
    ['172.29.0.0/16'],
    'external',
  ]);
});

it.each([{ etcd: { external: { endpoints: [] } } }, { apiServer: { extraArgs: { v: '2' } } }])(
  'does not call a file free of problems that kubeadm rejects: %j',
  async (fields) => {
    const header = { apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration' };
    const design = await designOf({ 'kubeadm.yaml': stringify({ ...header, ...fields }) });
    expect(hasRejectedFile(design)).toBe(true);
    expect(verdictReport(indexTopology(design), 'en')).not.toContain('No problems');
  },
);

it('does not say that kubeadm rejects a template whose endpoints are variables', async () => {
  const text = `apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
kubernetesVersion: v1.30.1
controlPlaneEndpoint: 10.0.0.100:6443
etcd:
  external:
    endpoints:
      - https://{{ ip1 }}:2379
    caFile: /ca.crt
`;
  expect(hasRejectedFile(await designOf({ 'kubeadm.yaml': text }))).toBe(false);
});

it('is incomplete if one backend has another port', async () => {
  const servers = ['m1 10.0.0.11:6443', 'm2 10.0.0.12:6433', 'm3 10.0.0.13:6443'];
  const { checks } = await designOf({ 'haproxy.cfg': haproxyFile({ servers }) });
  expect(checks.leftOut).toMatchObject([{ kind: 'backend-port', about: '6433' }]);
});
