import { describe, expect, it } from 'vitest';
import { hostRecord } from '../../bundle/operator-tools/collect-script.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { judge } from '../../verdict/judge/judge.ts';

const haproxy = `global
  maxconn 8000
defaults
  mode tcp
  timeout connect 5s
  timeout client 4h
  timeout server 4h
${haproxyFile()}`;
const kubeadm = (port: number): string => `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.35.2
controlPlaneEndpoint: 10.0.0.100:${port}
etcd:
  local: {}
`;
const unicast = (own: string, ...peers: string[]): string =>
  `unicast_src_ip ${own}\nunicast_peer {\n${peers.join('\n')}\n}`;
const keepalived = (own: number): string =>
  keepalivedFile({
    address: '10.0.0.100/24',
    priority: `10${own}`,
    more: unicast(`10.0.0.${own}`, `10.0.0.${3 - own}`),
  });

/** Imports a sound pair of load balancers, with one replacement in the files of the standby. */
function importPair(from: string | RegExp = '', to = '', more = {}) {
  return importFiles({
    ...more,
    'kubeadm.yaml': kubeadm(6443),
    'lb1/haproxy.cfg': haproxy.replace(from, to),
    'lb1/keepalived.conf': keepalived(1).replace(from, to),
    'lb2/haproxy.cfg': haproxy,
    'lb2/keepalived.conf': keepalived(2),
  });
}

const colourOf = ({ topology }: Awaited<ReturnType<typeof importFiles>>) =>
  judge(indexTopology(topology)).colour;

describe('a pair of load balancers', () => {
  it.each([
    ['', ''],
    ['global', 'global\n  log /dev/log local0\n  nbthread 2\n  hard-stop-after 30s\n  daemon'],
    [/verify none/g, 'verify none inter 2s fall 2 rise 2 on-marked-down shutdown-sessions'],
  ])('is green if each line has a known form: %s', async (from, to) => {
    expect(colourOf(await importPair(from, to))).toBe('green');
  });

  it.each([
    ['global', 'global\n  nbproc 2', 'unknown-line nbproc'],
    ['global', 'Winter24!\nglobal', 'unknown-line …'],
    ['  bind', '  disabled\n  bind', 'unknown-line disabled'],
    ['  bind', '  tcp-request connection reject\n  bind', 'unknown-line tcp-request connection'],
    ['  option httpchk', '  balance roundrobbin\n  option httpchk', 'unknown-line balance'],
    [' check ', ' check addr 10.0.0.12 ', 'unknown-line server addr'],
    [' verify none', '', 'unverified-tls lb1/haproxy.cfg:13'],
    ['server m2', 'server m1', 'repeated-line server m1'],
    ['default_backend k8s-masters', 'default_backend k8s', 'undefined-name default_backend k8s'],
    ['/readyz', '/', 'check-target GET /'],
    ['/readyz', '/health', 'check-target GET /health'],
    [' GET /readyz', '', 'check-target OPTIONS /'],
    [' check ', ' check port 10250 ', 'check-target port 10250'],
    ['    alive', '    alive weight 0 reverse', 'unknown-line alive'],
    ['state BACKUP', 'state BACKUP\nuse_vmac', 'unknown-line use_vmac'],
    [/\}\n$/, '', 'unknown-line {'],
  ])('is not green if %j becomes %j', async (from, to, mark) => {
    const design = await importPair(from, to);
    expect(design.leftOut).toEqual([mark]);
    expect(colourOf(design)).not.toBe('green');
  });

  it('does not call a check of another path a TCP check', async () => {
    expect((await importPair('/readyz', '/')).alarms).not.toContain('lb/tcp-check');
  });

  it('counts an HAProxy that rejected its config on the host as failed', async () => {
    const record = `${hostRecord.title}\nhost lb1\nruns haproxy\nruns keepalived\nrejected /etc/haproxy/haproxy.cfg\n`;
    const { topology } = await importPair('', '', { [`lb1/${hostRecord.path}`]: record });
    expect(printedVerdict(topology)).toContain('Fails if lb2 is lost: lb1 does not work');
  });

  it('has no check that keepalived.conf defines after its use', async () => {
    const late = (own: number) => keepalived(own).replace(/(vrrp_script[^}]+\}\n)([^]+)/, '$2$1');
    const { topology } = await importFiles({
      'kubeadm.yaml': kubeadm(6443),
      'lb1/haproxy.cfg': haproxy,
      'lb1/keepalived.conf': late(1),
      'lb2/haproxy.cfg': haproxy,
      'lb2/keepalived.conf': late(2),
    });
    expect(printedVerdict(topology)).toContain('Fails if HAProxy on lb2 stops');
  });
});

it.each([
  ['', '', []],
  ['listen 6443', 'listen 6443 udp', ['unknown-line listen']],
  ['proxy_pass api;', 'proxy_pass api;\ndeny all;', ['unknown-line deny']],
  ['proxy_pass api;', 'proxy_pass api', ['unknown-line ;']],
  ['proxy_pass api;', 'proxy_pass api;\nproxy_pass api;', ['repeated-line proxy_pass']],
])('marks nginx.conf if %j becomes %j', async (from, to, marks) => {
  const text = `events {}\nstream {\nupstream api {\nserver 10.0.0.11:6443;\n}\nserver {\nlisten 6443;\nproxy_pass api;\n}\n}\n`;
  expect((await importFiles({ 'nginx.conf': text.replace(from, to) })).leftOut).toEqual(marks);
});

const k3sServer = (n: number, more = '') => ({
  [`m${n}/etc/rancher/k3s/config.yaml`]: `${n > 1 ? 'server: https://10.0.0.11:6443' : 'cluster-init: true'}\nnode-ip: 10.0.0.1${n}\ntls-san: [10.0.0.100]\n${more}`,
});

it('marks a key that k3s does not have', async () => {
  const { leftOut } = await importFiles(k3sServer(1, 'disable_etcd: true\n'));
  expect(leftOut).toEqual(['setting disable_etcd']);
});

it('makes no master of a backend with disable-apiserver', async () => {
  const off = 'disable-apiserver: true\n';
  const { masters, members, leftOut } = await importFiles({
    ...k3sServer(1, off),
    ...k3sServer(2, off),
    ...k3sServer(3),
    'lb1/haproxy.cfg': haproxy,
  });
  expect([masters, members.length]).toEqual([['m3 10.0.0.13'], 3]);
  expect(leftOut).toEqual(['backend-without-api 10.0.0.11', 'backend-without-api 10.0.0.12']);
});

describe('VRRP on a second interface', () => {
  const vrrp = (n: number): string => `192.168.5.${n}`;
  const importMasters = (withFile: readonly number[], address: string) =>
    importFiles({
      'kubeadm.yaml': kubeadm(8443),
      ...Object.fromEntries([
        ...[1, 2, 3].map((n) => [`m${n}/haproxy.cfg`, haproxy.replace('*:6443', '*:8443')]),
        ...withFile.map((n) => {
          const more = unicast(vrrp(n), ...[1, 2, 3].filter((each) => each !== n).map(vrrp));
          return [`m${n}/keepalived.conf`, keepalivedFile({ address, priority: `10${n}`, more })];
        }),
      ]),
    });

  it.each([
    [[1, 2, 3], '10.0.0.100/24 dev eth1', []],
    [[1, 2, 3], '10.0.0.100/24', ['unjudged unicast_peer']],
    [[1], '10.0.0.100/24 dev eth1', [`unmatched ${vrrp(2)}`, `unmatched ${vrrp(3)}`]],
  ])('invents no host, with the files of %j and the VIP %s', async (withFile, address, marks) => {
    const design = await importMasters(withFile, address);
    expect(design.balancers).toEqual(['m1 10.0.0.11', 'm2 10.0.0.12', 'm3 10.0.0.13']);
    expect([...new Set(design.leftOut)]).toEqual(marks);
    expect(colourOf(design)).toBe(marks.length > 0 ? 'amber' : 'green');
  });
});
