import { describe, expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';

const kubeadmConfig = (lines: string, version = '1.35.2'): string =>
  `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v${version}\n${lines}\n`;
const pair = {
  'lb1/haproxy.cfg': haproxyFile(),
  'lb1/keepalived.conf': keepalivedFile({ priority: '110' }),
  'lb2/haproxy.cfg': haproxyFile(),
  'lb2/keepalived.conf': keepalivedFile(),
};

describe('HAProxy', () => {
  it.each([
    [{ options: 'check ssl verify none' }, ['tls-twice']],
    [{ check: 'option httpchk GET /readyz HTTP/1.1' }, ['check-without-host']],
    [
      { check: 'option httpchk\nhttp-check send meth GET uri /readyz ver HTTP/1.1' },
      ['check-without-host'],
    ],
    [{ check: 'option httpchk GET /readyz HTTP/1.1\\r\\nHost:\\ api' }, []],
    [{ check: 'option httpchk GET /readyz HTTP/1.1\nhttp-check send hdr Host api' }, []],
    [{ check: 'option httpchk GET /readyz HTTP/1.0' }, []],
    [{ options: 'check check-ssl verify none maxconn 100' }, ['lb/maxconn']],
    [{ bind: '*:6443 ssl crt api.pem', options: 'check ssl verify none' }, []],
  ])('with %j has the problems %j', async (settings, alarms) => {
    expect((await importFiles({ 'haproxy.cfg': haproxyFile(settings) })).alarms).toEqual(alarms);
  });

  it.each([
    [{ options: 'check maxconn 250' }, '750 connections in total, and 500 after the loss'],
    [{ check: 'timeout connect 1h' }, '“timeout connect” is 3'],
    [{ bind: '10.0.0.100:6443,10.0.0.101:6443' }, 'ip_nonlocal_bind'],
    [{ check: 'http-request deny' }, '“http-request” needs “mode http”'],
    [{ servers: ['a 10.0.0.11:6443', 'b 10.0.0.12:6443'] }, 'only 2 masters'],
  ])('with %j gets a note', async (settings, note) => {
    expect((await importFiles({ 'haproxy.cfg': haproxyFile(settings) })).notes).toContain(note);
  });

  it('is read although a timeout is a mark', async () => {
    const text = haproxyFile({ check: 'timeout server {{ idle }}', options: '' });
    expect((await importFiles({ 'haproxy.cfg.j2': text })).alarms).toContain('masters-unchecked');
  });

  it('lacks an etcd member that is named like its other masters', async () => {
    const members = [1, 2, 3].map((n) => `master-${n}=https://10.0.0.1${n}:2380`).join();
    const { notes } = await importFiles({
      'haproxy.cfg': haproxyFile({ servers: ['a 10.0.0.11:6443', 'b 10.0.0.12:6443'] }),
      'etcd.env': `ETCD_INITIAL_CLUSTER=${members}\n`,
    });
    expect(notes).toMatch(/“master-3” .* is not a backend/);
  });
});

describe('NGINX', () => {
  const nginx =
    'events { worker_connections 1024; }\nstream {\nupstream api {\nhash $remote_addr;\nserver 10.0.0.11:6443;\nserver 10.0.0.12:6443;\nserver 10.0.0.13:6443;\n}\nserver { listen 6443; proxy_pass api; }\n}\n';

  it('serves 511 clients with 1024 connections', async () => {
    const { topology, alarms } = await importFiles({ 'nginx.conf': nginx });
    expect(topology.components[0]).toMatchObject({ maxConnections: 511 });
    expect(alarms).not.toContain('lb/maxconn');
  });

  it.each([
    ['EOF', true],
    ["'EOF'", false],
  ])('loses its variables after <<%s: %s', async (word, isLost) => {
    const { notes } = await importFiles({ 'setup.sh': `cat >nginx.conf <<${word}\n${nginx}EOF\n` });
    expect(notes.includes('expands $remote_addr to an empty string')).toBe(isLost);
  });
});

describe('keepalived', () => {
  const unchecked = keepalivedFile().replace(/track_script \{[^}]*\}/, '');

  it('without a check is reported from the file of one host', async () => {
    expect((await importFiles({ 'keepalived.conf': unchecked })).alarms).toEqual([
      'lb/check-missing',
    ]);
  });

  it('has its script in single quotes', async () => {
    const { notes } = await importFiles({
      'keepalived.conf': keepalivedFile({ script: "'killall -0 haproxy'" }),
    });
    expect(notes).not.toContain('it is not known');
  });

  it.each([
    ['7443', true],
    ['6443', false],
  ])('passes port %s to a missing script, which is wrong: %s', async (port, isWrong) => {
    const text = keepalivedFile({ script: `"/etc/keepalived/port.sh ${port}"` });
    const { notes } = await importFiles({ 'keepalived.conf': text, 'haproxy.cfg': haproxyFile() });
    expect(notes.includes('no load balancer listens on that port')).toBe(isWrong);
  });

  it('lists its own address as a peer', async () => {
    const more = 'unicast_src_ip 10.0.0.5\nunicast_peer {\n10.0.0.5\n10.0.0.6\n}';
    expect((await importFiles({ 'keepalived.conf': keepalivedFile({ more }) })).notes).toContain(
      'own address, 10.0.0.5',
    );
  });

  it('fails over by weight if only the MASTER has nopreempt', async () => {
    const weighted = (text: string): string => text.replace('haproxy"', 'haproxy"\nweight -20');
    const first = keepalivedFile({ priority: '110', more: 'nopreempt' }).replace(
      'BACKUP',
      'MASTER',
    );
    const design = await importFiles({
      ...pair,
      'lb1/keepalived.conf': weighted(first),
      'lb2/keepalived.conf': weighted(keepalivedFile()),
    });
    expect(design.alarms).toEqual([]);
    expect(design.notes).toContain('ignores nopreempt');
  });

  it('is read if only the values of each host are marks', async () => {
    const more = 'unicast_src_ip ${OWN}\nunicast_peer {\n${OTHER}\n}';
    const design = await importFiles({
      'keepalived.conf': keepalivedFile({ priority: '{{ priority }}', more }),
    });
    expect(design).toMatchObject({
      leftOut: [expect.stringContaining('template')],
      endpoints: ['vip 10.0.0.100'],
      alarms: [],
    });
  });

  it('is refused as a template if the VIP is a mark', async () => {
    const refusal = importFiles({ 'keepalived.conf': keepalivedFile({ address: '{{ vip }}' }) });
    await expect(refusal).rejects.toThrow('unrendered template, with {{ vip }}');
  });
});

describe('kubeadm', () => {
  it.each([
    ['controlPlaneEndpoint: api.example.com:6443', ['not-in-certificate']],
    ['controlPlaneEndpoint: api.example.com:6443\napiServer: { certSANs: [10.0.0.100] }', []],
    ['controlPlaneEndpoint: 10.0.0.100:6443', []],
  ])('with %j and a VIP has the problems %j', async (lines, alarms) => {
    expect((await importFiles({ ...pair, 'kubeadm.yaml': kubeadmConfig(lines) })).alarms).toEqual(
      alarms,
    );
  });

  it.each([
    ['', 'no controlPlaneEndpoint'],
    [
      'controlPlaneEndpoint: master01\napiServer: { certSANs: [master01, master02] }',
      'name of a single master',
    ],
    ['networking: { podSubnet: 10.244.1.0/16 }', 'Kubernetes uses 10.244.0.0/16'],
    ['etcd: { local: { imageTag: 3.5.12-0 } }', 'imageTag sets etcd 3.5.12'],
    ['---\napiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration', 'the file mixes'],
  ])('with %j gets a note', async (lines, note) => {
    expect((await importFiles({ 'kubeadm.yaml': kubeadmConfig(lines) })).notes).toContain(note);
  });

  it('of an old cluster is out of support, but not impossible to install', async () => {
    const { alarms } = await importFiles({
      'kubeadm.yaml': kubeadmConfig('controlPlaneEndpoint: 10.0.0.100', '1.23.0'),
    });
    expect(alarms).toEqual(['control-plane/support-ended']);
  });

  it('shows the problems of its plain lines, also as a template', async () => {
    const text = kubeadmConfig(
      'controlPlaneEndpoint: {{ vip }}\nkubernetesVersion: v1.34.1\napiServer: { timeoutForControlPlane: 4m }',
    );
    const { notes } = await importFiles({ 'kubeadm.j2': text, 'haproxy.cfg': haproxyFile() });
    expect(notes).toContain('v1beta4 does not support timeout');
  });
});

describe('kube-vip with IPVS', () => {
  const daemonSet = `kind: DaemonSet
spec:
  template:
    spec:
      containers:
        - image: ghcr.io/kube-vip/kube-vip:v1.0.0
          env:
            - { name: cp_enable, value: 'true' }
            - { name: lb_enable, value: 'true' }
            - { name: address, value: 10.0.0.100 }
            - { name: vip_arp, value: 'true' }
          args: [manager]
          securityContext: {capabilities: {add: [NET_ADMIN]}}
      hostNetwork: true
`;
  const proxy = (lines: string): string =>
    kubeadmConfig(
      `controlPlaneEndpoint: 10.0.0.100\n---\napiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n${lines}`,
    );

  it.each([
    ['mode: ipvs', ['shared-ipvs']],
    ['mode: ipvs\nipvs: { excludeCIDRs: [10.0.0.100/32] }', []],
    ['mode: nftables', []],
  ])('and kube-proxy with %j has the problems %j', async (lines, alarms) => {
    expect(
      (await importFiles({ 'kube-vip.yaml': daemonSet, 'kubeadm.yaml': proxy(lines) })).alarms,
    ).toEqual(alarms);
  });

  it('is what kubekey installs', async () => {
    const config = `apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
spec:
  controlPlaneEndpoint: { internalLoadbalancer: kube-vip, address: 10.0.0.100 }
  kubernetes: { proxyMode: ipvs }
`;
    expect((await importFiles({ config })).alarms).toContain('shared-ipvs');
  });
});

it('notes a list of etcd members in place of the token', async () => {
  const text =
    'ETCD_NAME=a\nETCD_LISTEN_PEER_URLS=https://10.0.0.1:2380\nETCD_INITIAL_CLUSTER_TOKEN=a=https://10.0.0.1:2380\n';
  expect((await importFiles({ 'etcd.env': text })).notes).toContain('belongs in initial-cluster');
});

it('leaves out the IPv6 networks of kubespray unless they are turned on', async () => {
  const variables = 'kube_pods_subnet: 10.233.64.0/18\nkube_pods_subnet_ipv6: fd00::/112\n';
  expect((await importFiles({ 'k8s-cluster.yml': variables })).topology.cluster.podSubnets).toEqual(
    ['10.233.64.0/18'],
  );
});
