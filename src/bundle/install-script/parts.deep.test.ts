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
  const script = [installFunctions.replaceAll(/\/(?:etc|var)\//g, `${folder}/`), ...lines].join(
    '\n',
  );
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

it('keeps replaced firewall rules outside the folder that nftables may load', () => {
  const { stdout } = runShell([
    'mkdir nftables.d; staged=$PWD/nftables.d/k8s-ha-lb.nft pending=pending stamp=1',
    'echo old >"$staged"; echo new >"$staged.new"',
    'replace_staged_files >/dev/null',
    'grep -r . nftables.d backups',
  ]);
  expect(stdout).toBe('nftables.d/k8s-ha-lb.nft:new\nbackups/quorate/k8s-ha-lb.nft.bak-1:old\n');
});

const ofBundle = 'bin_dir = /opt/cni/bin\nSystemdCgroup = true\n';

/** Runs `configure_containerd` with `ofBundle` as the bundle's file. `today` is the default config. */
function configureContainerd(today: string) {
  const config = path.join(folder, 'containerd/config.toml');
  mkdirSync(path.join(folder, path.dirname(config)), { recursive: true });
  writeFileSync(path.join(folder, config), ofBundle);
  const { status, stdout } = runShell([
    `containerd() { cat containerd/config.toml || echo '${today}'; }`,
    'systemctl() { echo "$*"; }',
    'dry_run=no stamp=1',
    'configure_containerd',
  ]);
  return { status, stdout, written: existsSync(config) ? readFileSync(config, 'utf8') : '' };
}

it.each([
  ['a new host', '', ofBundle],
  ['a host that uses systemd already', 'SystemdCgroup = true /opt/cni/bin', ''],
  ['a node that runs already', '', ''],
])('lets containerd manage cgroups with systemd: %s', (host, today, wanted) => {
  mkdirSync(path.join(folder, 'kubernetes'));
  if (host.startsWith('a node')) writeFileSync(path.join(folder, 'kubernetes/kubelet.conf'), '');
  const { status, stdout, written } = configureContainerd(today);
  expect({ status, written }).toEqual({ status: 0, written: wanted });
  expect(stdout.includes('restart containerd')).toBe(wanted !== '');
  expect(readFileSync(path.join(folder, 'crictl.yaml'), 'utf8')).toMatch(
    /^runtime-endpoint: unix:/,
  );
});

it('replaces a config in which the network plugins verify images', () => {
  const harmful = `[plugins.image-verifier.bindir]\n${ofBundle}`;
  expect(configureContainerd(harmful)).toMatchObject({ status: 0, written: ofBundle });
});

it.each([
  ['    user nobody\n', 0],
  ['', 1],
])('accepts status 143 of keepalived only if a script has its own user: %j', (conf, status) => {
  mkdirSync(path.join(folder, 'keepalived'));
  writeFileSync(path.join(folder, 'keepalived/keepalived.conf.new'), conf);
  expect(runShell(['keepalived() { return 143; }', 'check_keepalived']).status).toBe(status);
});
