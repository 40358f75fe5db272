import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import {
  installedHosts,
  expectExitStatus,
  shopDesign,
  setupStepNumber,
  hostsWithHarmCheck,
  type SimulatedHosts,
} from '../../testing/hosts/simulated-cluster.ts';

const yes = { input: 'yes\n' };
const named = { input: 'shop\n' };
const filesOnAllHosts = (hosts: SimulatedHosts) =>
  hosts.site.hosts.flatMap(({ name }) => hosts.filesOn(name));

function applyEdit(design: Topology, edit: (design: Topology) => unknown): Topology {
  edit(design);
  return design;
}

it('changes nothing in a second run, keeps secrets from git, and ends with a line that works', () => {
  const hosts = installedHosts(shopDesign(2, 1));
  const before = filesOnAllHosts(hosts);
  hosts.run('rm -r bundle/private');
  const said = expectExitStatus(0, hosts.setup());
  expect(filesOnAllHosts(hosts)).toEqual(before);
  expect(said).toContain('api.example.internal. IN A 10.0.0.100');
  const last = said.trim().split('\n').at(-1) ?? '';
  expect(last).toContain('--server https://10.0.0.100:6443 --tls-server-name api.example.internal');
  expectExitStatus(0, hosts.run(last));
  hosts.happen('cluster/dns');
  expect(hosts.setup().said).toMatch(/kubectl --kubeconfig bundle\/kubeconfig get nodes\n$/);
  const added = execFileSync('sh', ['-c', 'git init -q && git add -An .'], { cwd: hosts.folder });
  expect(String(added).match(/'(?:setup\.sh|kubeconfig|private)/g)).toEqual(["'setup.sh"]);
});

it('notices a failed backup, although older snapshots exist', () => {
  const hosts = installedHosts(shopDesign(2, 1));
  hosts.happen('master-2/backup-fails');
  expect(expectExitStatus(1, hosts.setup())).toContain('journalctl -u etcd-backup');
});

it('names a wrong address, and installs a design that was corrected halfway', () => {
  const hosts = hostsWithHarmCheck(shopDesign(1, 0));
  hosts.happen('lb-2/off');
  expect(expectExitStatus(1, hosts.setup())).toContain(
    'on lb-2. If a host does not respond, check that it is running and that its address',
  );
  hosts.forget('lb-2/off');
  expectExitStatus(0, hosts.setup(['--to', setupStepNumber(hosts, 'Load balancers')]));
  hosts.exportDesign(shopDesign(2, 0));
  expectExitStatus(0, hosts.setup());
  expect(hosts.read('lb-2/etc/haproxy/haproxy.cfg')).toContain('10.0.0.22');
});

it.each([false, true])('adds a worker and two masters (external etcd: %s)', (external) => {
  const hosts = installedHosts(shopDesign(1, 1, external));
  hosts.exportDesign(shopDesign(3, 2, external));
  const said = expectExitStatus(0, hosts.setup());
  expect(said.match(/^\S+ Ready$/gm)).toHaveLength(5);
  expect(said).toMatch(/goaway-chance.*bundle\/on master-1 'kubeadm upgrade node phase/);
  for (const name of ['master-1', 'master-2', 'master-3']) {
    const manifest = `${name}/etc/kubernetes/manifests/kube-apiserver.yaml`;
    hosts.happen(manifest, `${hosts.read(manifest)}--goaway-chance=0.001`);
  }
  expect(expectExitStatus(0, hosts.setup())).not.toContain('goaway-chance');
  expect(hosts.read('lb-2/etc/haproxy/haproxy.cfg')).toContain('10.0.0.23');
  expect(hosts.read('master-1/etc/quorate/topology.json')).toContain('worker-2');
  expect(hosts.read('cluster/snapshot')).toBeDefined();
});

it('brings back reinstalled hosts, and masters only after asking and with a quorum', () => {
  const hosts = installedHosts(shopDesign(5, 1));
  const lasting = () =>
    ['master-1/etc/kubernetes/pki/ca.crt', 'lb-1/etc/keepalived/vrrp-password'].map(hosts.read);
  const before = lasting();
  for (const name of ['master-1', 'master-4', 'lb-1', 'worker-1']) hosts.wipe(name);
  expect(expectExitStatus(3, hosts.setup(['--from', '1']))).toContain(
    'failed to join: master-1,master-4',
  );
  expect(hosts.read('cluster/member.master-1')).toBeDefined();
  expect(expectExitStatus(0, hosts.setup([], yes)).match(/^\S+ Ready$/gm)).toHaveLength(6);
  expect(lasting()).toEqual(before);

  for (const name of ['master-1', 'master-2', 'master-3']) hosts.wipe(name);
  const files = filesOnAllHosts(hosts);
  for (const words of [[], ['--from', setupStepNumber(hosts, 'First master')]]) {
    expect(expectExitStatus(1, hosts.setup(words, yes))).toContain(
      'the restore procedure in RUNBOOK.md',
    );
  }
  expect(filesOnAllHosts(hosts)).toEqual(files);
});

it('leaves an external etcd with data alone, also if no working master is left', () => {
  const hosts = installedHosts(shopDesign(1, 1, true));
  expect(
    expectExitStatus(1, hosts.setup(['--undo', setupStepNumber(hosts, 'External')], named)),
  ).toContain('depends on this step');
  hosts.wipe('etcd-1');
  expect(expectExitStatus(1, hosts.setup())).toContain('Replace an etcd member');
  for (const name of ['master-1', 'worker-1', 'etcd-2']) hosts.wipe(name);
  expect(expectExitStatus(1, hosts.setup())).toContain('data on etcd-3');
  hosts.forget('etcd-3/member');
  expect(expectExitStatus(1, hosts.setup())).toContain('data on etcd-3');
});

it('goes on after a warning of step 0, and repeats it at the end', () => {
  const hosts = hostsWithHarmCheck(shopDesign(1, 0));
  const said = expectExitStatus(
    0,
    hosts.run('echo echo master-1: warning: slow >bundle/checks/hosts.sh; sh bundle/setup.sh'),
  );
  expect(said).toMatch(
    /master-1: warning: slow\n.*Step 1:.*Still to do:.*- master-1: warning: slow\n/s,
  );
});

it('finishes after kubeadm has failed halfway, and waits for one that still runs', () => {
  const hosts = hostsWithHarmCheck(shopDesign(2, 1));
  for (const name of ['master-1', 'master-2', 'worker-1']) hosts.happen(`${name}/fails`);
  const first = setupStepNumber(hosts, 'First master');
  expect(expectExitStatus(1, hosts.setup()).split(' with: ').at(-1)).toBe(
    `sh bundle/setup.sh --undo ${first}\n`,
  );
  expect(expectExitStatus(1, hosts.setup())).toContain(`--undo ${first}`);
  expectExitStatus(0, hosts.setup(['--undo', first], named));
  expect(expectExitStatus(1, hosts.setup())).toMatch(
    /kubeadm has failed\nStep \d+ has failed on master-2/,
  );
  expect(expectExitStatus(1, hosts.setup([], yes))).toContain('failed on worker-1');
  hosts.happen('worker-1/run/kubeadm-join.lock');
  expect(expectExitStatus(0, hosts.setup([], yes))).toContain('still running on worker-1');
});

it('stops before any change that needs a plan, and prints its command', () => {
  const hosts = installedHosts(shopDesign(2, 1));
  const before = filesOnAllHosts(hosts);
  const changes = {
    'cluster.kubernetesVersion': applyEdit(
      shopDesign(2, 2),
      ({ cluster }) => (cluster.kubernetesVersion = '1.35.1'),
    ),
    'cluster.endpoint': applyEdit(
      shopDesign(2, 1),
      ({ cluster }) => (cluster.endpoint = 'new.example'),
    ),
    'cluster.auditLog': applyEdit(shopDesign(2, 1), ({ cluster }) => (cluster.auditLog = true)),
    'etcd.placement': shopDesign(2, 1, true),
    'worker-1': shopDesign(2, 0),
    'master-2': shopDesign(1, 1),
  };
  for (const [name, design] of Object.entries(changes)) {
    hosts.exportDesign(design);
    const said = expectExitStatus(2, hosts.setup(['--from', '1'], yes));
    expect(said).toContain(`    ${name}\n`);
    expect(said).toContain(
      'quorate plan bundle/private/installed.topology.json bundle/topology.json -o change',
    );
  }
  expect(expectExitStatus(2, hosts.setup(['--reset'], named))).toContain(
    'hosts that are not in this design',
  );
  expect(filesOnAllHosts(hosts)).toEqual(before);
  hosts.exportDesign(shopDesign(2, 1));
  const read = (file: string): string => readFileSync(path.join(hosts.folder, file), 'utf8');
  expect(read('private/installed.topology.json')).toBe(read('topology.json'));
});

const listens = { 'proc/net/tcp': '0: 00000000:192B 00000000:0000 0A\n' };
it.each([
  ['worker-1', { 'etc/kubernetes/kubelet.conf': '' }, 'kubelet.conf'],
  ['master-2', { 'var/lib/etcd/member/db': '' }, '/var/lib/etcd/member'],
  [
    'master-1',
    { 'etc/kubernetes/admin.conf': '', 'etc/quorate/cluster': 'shop\n' },
    'another cluster',
  ],
  ['lb-1', listens, 'port 6443'],
  [
    'lb-2',
    { ...listens, 'etc/quorate/cluster': 'shop\n', 'etc/quorate/masters': '10.9.0.21\n' },
    'another cluster',
  ],
])('never touches the foreign host %s', (name, files, reason) => {
  const hosts = hostsWithHarmCheck(shopDesign(2, 1));
  for (const [file, content] of Object.entries(files)) hosts.happen(`${name}/${file}`, content);
  const before = filesOnAllHosts(hosts);
  for (const words of [[], ['--reset']]) {
    const said = expectExitStatus(words[0] === '--reset' ? 0 : 1, hosts.setup(words, named));
    expect(said).toMatch(new RegExp(`${name}: .*${reason}`));
  }
  expectExitStatus(1, hosts.setup(['--adopt'], named));
  expect(filesOnAllHosts(hosts)).toEqual(before);
});

it('creates no cluster behind an endpoint where another one responds', () => {
  const hosts = hostsWithHarmCheck(shopDesign(1, 0));
  hosts.happen('cluster/other');
  expect(expectExitStatus(1, hosts.setup())).toContain('another cluster responds');
  expect(hosts.read('cluster/api')).toBeUndefined();
});

it('adopts the hosts of an older bundle, if the design has all masters of one cluster', () => {
  const hosts = installedHosts(shopDesign(2, 1));
  for (const { name } of hosts.site.hosts) hosts.forget(`${name}/etc/quorate`);
  expect(expectExitStatus(1, hosts.setup())).toContain('--adopt');
  hosts.exportDesign(shopDesign(1, 1));
  expect(expectExitStatus(1, hosts.setup(['--adopt'], named))).toContain('node/master-2');
  hosts.exportDesign(shopDesign(2, 1));
  expectExitStatus(3, hosts.setup(['--adopt'], yes));
  expectExitStatus(0, hosts.setup(['--adopt'], named));
  expectExitStatus(0, hosts.setup());
  hosts.happen('worker-1/etc/kubernetes/pki/ca.crt', 'BEGIN other');
  expect(expectExitStatus(1, hosts.setup(['--reset'], named))).toContain('different clusters');
});

it('rolls steps back and does them again, in the same cluster', () => {
  const hosts = installedHosts(shopDesign(3, 1));
  const authority = hosts.read('cluster/api');
  for (const title of ['Workers', 'Add master', 'First master', 'Load balancers', 'Backup']) {
    const number = setupStepNumber(hosts, title);
    const before = filesOnAllHosts(hosts);
    expectExitStatus(3, hosts.setup(['--undo', number], yes));
    expect(filesOnAllHosts(hosts)).toEqual(before);
    expectExitStatus(0, hosts.setup(['--undo', number], named));
    expectExitStatus(1, hosts.setup(['--check', number]));
    expectExitStatus(0, hosts.setup());
  }
  hosts.wipe('master-3');
  expectExitStatus(1, hosts.setup(['--undo', setupStepNumber(hosts, 'master-2')], named));
  expectExitStatus(0, hosts.setup([], yes));
  expect(hosts.read('cluster/api')).toBe(authority);
});

it.each([false, true])('resets the hosts, and installs again (external etcd: %s)', (external) => {
  const hosts = installedHosts(shopDesign(external ? 1 : 2, 1, external));
  const before = filesOnAllHosts(hosts);
  expect(expectExitStatus(3, hosts.setup(['--reset'], yes))).toContain('the etcd data');
  expect(filesOnAllHosts(hosts)).toEqual(before);
  expectExitStatus(0, hosts.setup(['--reset'], named));
  const left = filesOnAllHosts(hosts).filter((file) => file.includes('Made by Quorate'));
  // containerd keeps running, so it keeps its config.
  expect(left.filter((file) => !file.includes('/etc/containerd/config.toml:'))).toEqual([]);
  expect(expectExitStatus(0, hosts.setup())).toContain('the cluster will be created on master-1');
});

it('finishes a reset, and names each hosts file that it leaves because of its markers', () => {
  const hosts = installedHosts(shopDesign(2, 1, false));
  const [begin, end, own] = ['# BEGIN quorate\n', '# END quorate\n', '192.0.2.1 database\n'];
  const broken = Object.entries({
    'master-1': end + begin + own,
    'master-2': begin + own + begin + end,
    'lb-1': begin + own,
  });
  for (const [name, text] of broken) hosts.happen(`${name}/etc/hosts`, text);
  hosts.happen('worker-1/etc/hosts', `${begin}10.0.0.9 api\n${end}${own}`);
  const said = expectExitStatus(0, hosts.setup(['--reset'], named));
  for (const [name, text] of broken) {
    expect(hosts.read(`${name}/etc/hosts`)).toBe(text);
    expect(hosts.read(`${name}/etc/quorate/cluster`)).toBeUndefined();
    expect(said).toMatch(new RegExp(`were not changed[^]*${name}: \\S*/etc/hosts\n`));
  }
  expect(hosts.read('worker-1/etc/hosts')).toBe(own);
});

it('shows the name of the design and the address of the API before it asks for the name', () => {
  const name = `Ann's $(staging)`;
  const hosts = installedHosts(shopDesign(1, 1));
  hosts.exportDesign(applyEdit(shopDesign(1, 1), ({ metadata }) => (metadata.name = name)));
  for (const words of [['--reset'], ['--undo', '2'], ['--adopt']]) {
    expect(expectExitStatus(3, hosts.setup(words))).toContain(
      `“${name}”, with the API at api.example.internal:6443 (10.0.0.100).\nType the cluster’s name`,
    );
  }
});

it('takes the interface that the hosts already use, but no other', () => {
  const hosts = installedHosts(shopDesign(1, 1));
  // install.sh has found this interface.
  for (const name of ['lb-1', 'lb-2'])
    hosts.happen(`${name}/etc/keepalived/keepalived.conf`, '    interface ens192\n');
  const exportWith = (name: string): void =>
    hosts.exportDesign(
      applyEdit(shopDesign(1, 1), (design) =>
        design.hosts.map((host) => Object.assign(host, { interface: name })),
      ),
    );
  exportWith('ens224');
  expect(expectExitStatus(2, hosts.setup())).toContain('quorate plan');
  exportWith('ens192');
  expectExitStatus(0, hosts.setup());
});
