import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { judge } from '../../verdict/judge/judge.ts';

type Files = Readonly<Record<string, string>>;

const kubeadm = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.36.2
controlPlaneEndpoint: 10.0.0.100:6443
etcd:
  local: {}
`;

const haproxy = `global
  maxconn 20000
defaults
  timeout connect 5s
  timeout client 4h
  timeout server 4h
${haproxyFile({ options: 'check check-ssl verify none inter 2s rise 2' })}`;

const keepalived = (own: number): string =>
  `global_defs {\nscript_user root\nenable_script_security\n}\n${keepalivedFile({
    address: '10.0.0.100/24',
    priority: `1${3 - own}0`,
    more: `unicast_src_ip 10.0.0.${own}\nunicast_peer {\n10.0.0.${3 - own}\n}`,
  })}`;

const pair: Files = {
  'kubeadm.yaml': kubeadm,
  'lb1/haproxy.cfg': haproxy,
  'lb1/keepalived.conf': keepalived(1),
  'lb2/haproxy.cfg': haproxy,
  'lb2/keepalived.conf': keepalived(2),
};

const manifest = `apiVersion: v1
kind: Pod
spec:
  hostNetwork: true
  hostAliases: [{ hostnames: [kubernetes], ip: 127.0.0.1 }]
  containers:
    - image: ghcr.io/kube-vip/kube-vip:v1.0.4
      args: [manager]
      securityContext: { capabilities: { add: [NET_ADMIN, NET_RAW] } }
      volumeMounts: [{ name: kubeconfig, mountPath: /etc/kubernetes/admin.conf }]
      env:
        - { name: vip_arp, value: "true" }
        - { name: port, value: "6443" }
        - { name: vip_interface, value: ens18 }
        - { name: vip_subnet, value: "32" }
        - { name: cp_enable, value: "true" }
        - { name: cp_namespace, value: kube-system }
        - { name: vip_leasename, value: plndr-cp-lock }
        - { name: vip_leaseduration, value: "5" }
        - { name: vip_renewdeadline, value: "3" }
        - { name: vip_retryperiod, value: "1" }
        - { name: address, value: 10.0.0.100 }
`;

const masters: Files = {
  'kubeadm.yaml': kubeadm,
  'nodes.txt': `NAME STATUS ROLES AGE VERSION INTERNAL-IP\n${[1, 2, 3]
    .map((n) => `cp-${n} Ready control-plane 9d v1.36.2 10.0.0.1${n}\n`)
    .join('')}`.replaceAll(' ', '   '),
  ...Object.fromEntries([1, 2, 3].map((n) => [`cp-${n}/kube-vip.yaml`, manifest])),
};

/** Imports `files` with a replacement in those whose path begins with `only`. */
async function importChanged(files: Files, from: string | RegExp, to: string, only = '') {
  const changed = Object.entries(files).map(([file, text]) => [
    file,
    file.startsWith(only) ? text.replace(from, to) : text,
  ]);
  const design = await importFiles(Object.fromEntries(changed));
  return {
    ...design,
    marks: [...new Set(design.leftOut)],
    places: design.topology.checks.leftOut?.map(({ place }) => place),
    isGreen: judge(indexTopology(design.topology)).colour === 'green',
  };
}

const section = (lines: string): string => `${lines}\nfrontend api`;
const stats = (bind: string): string =>
  section(`listen stats\nbind ${bind}\nmode http\nstats enable`);
const weighted = { ...pair };
for (const file of ['lb1/keepalived.conf', 'lb2/keepalived.conf'])
  weighted[file] = pair[file]!.replace('haproxy"', 'haproxy"\nweight -20');

describe('the values of HAProxy and keepalived', () => {
  it.each([
    ['', ''],
    [
      'frontend api',
      section('frontend web\nbind *:80\nmode http\nhttp-request redirect scheme https'),
    ],
    ['frontend api', stats('*:8404')],
    ['frontend api', stats('10.0.0.1:8404 transparent')],
    [/inter 2s/g, 'inter 2000'],
    [/ 4h/g, ' 0'],
    [/(?<=httpchk.*\n)([^]*?)inter 2s/, 'timeout check 5s\n$1inter 100ms'],
    ['/24', '/24 dev eth0 label eth0:api'],
    ['state BACKUP', 'notify_master "systemctl restart haproxy"'],
  ])('need no confirmation if %j becomes %j', async (from, to) => {
    const { marks, isGreen, alarms } = await importChanged(pair, from, to);
    expect([marks, isGreen]).toEqual([[], true]);
    expect(alarms).not.toContain('lb/timeout-short');
  });

  it.each([
    [/inter 2s/g, 'inter 2', 'short-time inter'],
    ['client 4h', 'client 50', 'short-time timeout client'],
    ['connect 5s', 'connect 5', 'short-time timeout connect'],
    ['rise 2', 'rise 2000', 'unknown-line server rise'],
    ['verify none', 'verify none verify required', 'unknown-line server verify'],
    ['check-ssl ', '', 'unjudged check-ssl'],
    ['/readyz', '/readyz\nhttp-check connect', 'unknown-line http-check connect'],
    [
      '/readyz',
      '/readyz\nhttp-check expect status 200\nhttp-check send meth GET',
      'unjudged http-check',
    ],
    ['/readyz', '/readyz\noption ssl-hello-chk', 'check-target ssl-hello-chk'],
    [/k8s-masters/g, 'api', 'shared-name backend api'],
    ['global\n', 'global\nmaster-worker\n', 'removed-keyword master-worker'],
    ['global\n', 'global\nstats socket /srv/lb/admin.sock\n', 'unknown-line stats socket'],
    ['frontend api', stats('10.0.0.100:8404'), 'foreign-address bind 10.0.0.100'],
    ['frontend api', stats(':6443'), 'conflict bind :6443'],
    ['*:6443', ':::6443 v6only', 'other-family 10.0.0.100'],
    ['interface eth0', 'interface lo', 'unknown-line interface'],
    ['interface eth0', '', 'missing-setting interface'],
    ['/24', '/24 label eth0:kubernetes-api', 'unknown-line … label'],
    ['/24', '/24\nfd00::100', 'mixed-families vrrp_instance'],
    ['interface eth0', 'interface "eth0', 'unknown-line "'],
    ['state BACKUP', 'advert_int 0', 'unknown-line advert_int'],
    ['state BACKUP', 'notify_fault "systemctl stop haproxy"', 'unknown-line notify_fault'],
    ['state BACKUP', 'notify /etc/keepalived/notify.sh', 'unjudged notify'],
    ['global_defs', 'global_defs {\nvrrp_strict\n}\nglobal_defs', 'conflict global_defs'],
    ['global_defs', 'virtual_server 10.0.0.100 6443 {\n}\nglobal_defs', 'unjudged virtual_server'],
  ])('need a confirmation if %j becomes %j', async (from, to, mark) => {
    const { marks, isGreen } = await importChanged(pair, from, to);
    expect(marks).toContain(mark);
    expect(isGreen).toBe(false);
  });

  it('name the host that binds the address of another', async () => {
    const { marks, places } = await importChanged(pair, 'frontend api', stats('10.0.0.1:8404'));
    expect([marks, places]).toEqual([['foreign-address bind 10.0.0.1'], ['lb2/haproxy.cfg:8']]);
  });

  it.each([
    ['script_user root', 'script_user root\nvrrp_strict', 'vrrp_strict'],
    ['weight -20', 'weight 20', 'weight'],
    ['state BACKUP', 'nopreempt', 'nopreempt'],
    ['    alive\n', '', 'track_script'],
  ])('are compared, if %j becomes %j on the standby', async (from, to, keyword) => {
    const { marks } = await importChanged(weighted, from, to, 'lb2');
    expect(marks).toEqual([`unlike-holders ${keyword}`]);
  });

  it('give the connection limit of the defaults', async () => {
    const { alarms } = await importChanged(pair, /maxconn.*\ndefaults/, '\ndefaults\nmaxconn 100');
    expect(alarms).toContain('lb/maxconn');
  });

  it('give an idle timeout below a second as it is', async () => {
    const { topology } = await importChanged(pair, / 4h/g, ' 50');
    const problems = runDiagnostics(indexTopology(topology), { today: '2026-12-01' });
    expect(JSON.stringify(problems.find(({ rule }) => rule === 'lb/timeout-short'))).toContain(
      '"seconds":0.05',
    );
  });

  it('raise the question of the default user of a check', async () => {
    expect((await importChanged(pair, 'script_user root', '')).unknown).toContain('check-user');
  });
});

describe('the values of kube-vip', () => {
  it('need no confirmation if they are sound', async () => {
    expect(await importChanged(masters, '', '')).toMatchObject({ marks: [], isGreen: true });
  });

  const more = (name: string, value: string): string =>
    `env:\n        - { name: ${name}, value: "${value}" }`;

  it.each([
    ['arp, value: "true"', 'arp, value: "false"', 'missing-setting vip_arp: "true"'],
    ['arp, value: "true"', 'arp, value: "yes"', 'unknown-line vip_arp'],
    ['"3"', '"10"', 'lease-times vip_renewdeadline'],
    ['"1"', '"3"', 'lease-times vip_renewdeadline'],
    ['"5"', '5s', 'unknown-line vip_leaseduration'],
    ['"5"', '5', 'unquoted vip_leaseduration'],
    ['"32"', '"128"', 'unknown-line vip_subnet'],
    ['ens18', 'lo', 'unknown-line vip_interface'],
    ['hostNetwork: true', '', 'missing-setting hostNetwork'],
    ['NET_ADMIN, ', '', 'missing-setting NET_ADMIN'],
    ['[manager]', '[manager, --leaseName=other]', 'unknown-line args'],
    ['env:', more('vip_nodename', 'cp-1'), 'unknown-line vip_nodename'],
    ['env:', more('kubernetes_addr', 'https://10.0.0.11:6443'), 'unknown-line kubernetes_addr'],
    ['env:', more('bgp_peerpass', 'Winter24').replace('pass', 'secret'), 'setting bgp_peersecret'],
  ])('need a confirmation if %j becomes %j', async (from, to, mark) => {
    const { marks, isGreen, topology } = await importChanged(masters, from, to);
    expect([marks, isGreen]).toEqual([[mark], false]);
    expect(JSON.stringify(topology)).not.toContain('Winter24');
  });

  it.each([
    ['plndr-cp-lock', 'vip_leasename', 18],
    ['kube-system', 'cp_namespace', 17],
  ])('are compared, if one master has no %s', async (from, keyword, line) => {
    expect(await importChanged(masters, from, 'other', 'cp-3')).toMatchObject({
      marks: [`unlike-holders ${keyword}`],
      places: [`cp-3/kube-vip.yaml:${line}`],
      isGreen: false,
    });
  });
});

it('takes a mistyped VIP of a unicast peer for a fault, and not for a second VIP', async () => {
  const { 'kubeadm.yaml': _, ...balancers } = pair;
  const typo = keepalived(2).replace('10.0.0.100', '10.0.0.10');
  const { topology } = await importFiles({ ...balancers, 'lb2/keepalived.conf': typo });
  expect(topology.endpoints).toMatchObject([
    { faults: [{ kind: 'vrrp-differs', about: 'virtual_ipaddress' }] },
  ]);
  expect(judge(indexTopology(topology)).colour).toBe('red');
});
