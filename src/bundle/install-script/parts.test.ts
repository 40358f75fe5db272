import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { installFunctions } from './install-functions.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-install-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function runShell(lines: readonly string[]) {
  const script = [installFunctions.replaceAll('/etc/', `${folder}/`), ...lines].join('\n');
  return spawnSync('sh', ['-c', script], { encoding: 'utf8', cwd: folder });
}

it.each([
  ['ProdMaster1', 0],
  ['prodmaster1.example.com', 0],
  ['prodmaster2', 1],
])('compares host names like Kubernetes, ignoring case: %s', (name, status) => {
  const own = ['id() { echo 0; }', `uname() { echo ${name}; }`, 'host=prodmaster1'];
  expect(runShell([...own, 'check_host']).status).toBe(status);
});

it('shows in a dry run what it would replace, but no secrets', () => {
  const today = path.join(folder, 'today');
  mkdirSync(path.join(folder, `.${today}`), { recursive: true });
  mkdirSync(today);
  for (const [name, old] of Object.entries({
    'haproxy.cfg': 'frontend ingress\nauth_pass s3cret\n',
    'server.key': 'PRIVATE\n',
  })) {
    writeFileSync(path.join(today, name), old);
    writeFileSync(path.join(folder, `.${today}`, name), 'frontend kube-apiserver\n');
  }
  const { stdout, status } = runShell([
    'dry_run=yes',
    `stage ${today}/haproxy.cfg 0644 root root`,
    `stage ${today}/server.key 0640 root etcd`,
  ]);
  expect(status).toBe(0);
  expect(stdout).toContain('-frontend ingress\n');
  expect(stdout).toContain(`would install ${today}/server.key`);
  expect(stdout).not.toMatch(/s3cret|PRIVATE/);
});

it.each([
  ['a new host', '', 'bin_dir = /opt/cni/bin\n[runtimes.runc.options]\nSystemdCgroup = true\n'],
  ['a host that uses systemd already', 'SystemdCgroup = true /opt/cni/bin', ''],
  ['a node that runs already', '', ''],
])('lets containerd manage cgroups with systemd: %s', (host, today, wanted) => {
  mkdirSync(path.join(folder, 'kubernetes'));
  if (host.startsWith('a node')) writeFileSync(path.join(folder, 'kubernetes/kubelet.conf'), '');
  const programs = [
    `containerd() { if [ "$2" = dump ]; then cat containerd/config.toml || echo '${today}'; else printf '%s\\n' 'bin_dir = /usr/lib/cni' '[runtimes.runc.options]' 'SystemdCgroup = false'; fi; }`,
    'systemctl() { echo "$*"; }',
    'dry_run=no stamp=1',
  ];
  const { status, stdout } = runShell([...programs, 'configure_containerd']);
  const config = path.join(folder, 'containerd/config.toml');
  const written = existsSync(config) ? readFileSync(config, 'utf8') : '';
  expect({ status, written }).toEqual({ status: 0, written: wanted });
  expect(stdout.includes('restart containerd')).toBe(wanted !== '');
  expect(readFileSync(path.join(folder, 'crictl.yaml'), 'utf8')).toMatch(
    /^runtime-endpoint: unix:/,
  );
});

it('keeps the network plugins out of the image verifier of containerd 2', () => {
  const usual = `[plugins.'io.containerd.image-verifier.v1.bindir']
  bin_dir = '/opt/containerd/image-verifier/bin'
[cni]
  bin_dirs = ['/opt/cni/bin']
[runtimes.runc.options]
SystemdCgroup = true
`;
  const config = path.join(folder, 'containerd/config.toml');
  mkdirSync(path.dirname(config));
  writeFileSync(config, usual.replace('containerd/image-verifier', 'cni'));
  writeFileSync(path.join(folder, 'default'), usual);
  const { status } = runShell([
    'containerd() { if [ "$2" = dump ]; then cat containerd/config.toml; else cat default; fi; }',
    'systemctl() { :; }',
    'dry_run=no stamp=1',
    'configure_containerd',
  ]);
  expect([status, readFileSync(config, 'utf8')]).toEqual([0, usual]);
});

it.each([
  ['    user nobody\n', 0],
  ['', 1],
])('accepts status 143 of keepalived only if a script has its own user: %j', (conf, status) => {
  mkdirSync(path.join(folder, 'keepalived'));
  writeFileSync(path.join(folder, 'keepalived/keepalived.conf.new'), conf);
  expect(runShell(['keepalived() { return 143; }', 'check_keepalived']).status).toBe(status);
});
