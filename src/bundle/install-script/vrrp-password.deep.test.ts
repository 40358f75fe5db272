import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { vrrpPasswordFile } from '../shell/remote.ts';
import { buildBundle } from '../bundle.ts';
import { installFunctions } from './install-functions.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-vrrp-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const conf =
  'vrrp_instance api {\n    state BACKUP\n}\nvrrp_instance other {\n    state BACKUP\n}\n';

const scriptWith = (line: string): string =>
  `${installFunctions}password_file=${vrrpPasswordFile}\n${line}`.replaceAll(
    '/etc/keepalived',
    folder,
  );

/** Runs `add_vrrp_password` on a keepalived.conf in the test's temporary folder. */
function runAddPassword(password: string | undefined, dryRun = 'no') {
  const staged = path.join(folder, 'keepalived.conf.new');
  writeFileSync(staged, conf);
  if (password !== undefined) writeFileSync(path.join(folder, 'vrrp-password'), password);
  const script = scriptWith(`dry_run=${dryRun}; add_vrrp_password api`);
  const { status, stderr, stdout } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
  return {
    status,
    stderr,
    stdout,
    text: readFileSync(staged, 'utf8'),
    mode: statSync(staged).mode,
  };
}

it('puts the password into its instance alone, readable for root alone', () => {
  const { status, text, mode, stdout } = runAddPassword('s3cret\n');
  expect(status).toBe(0);
  expect(text).toBe(
    conf.replace(
      'api {\n',
      'api {\n    authentication {\n        auth_type PASS\n        auth_pass s3cret\n    }\n',
    ),
  );
  expect(mode & 0o777).toBe(0o600);
  expect(stdout).not.toContain('s3cret');
});

it('counts a config as installed only with its password and its settings', () => {
  const installed = path.join(folder, 'keepalived.conf');
  mkdirSync(path.join(folder, folder), { recursive: true });
  writeFileSync(path.join(folder, installed), conf);
  const script = scriptWith(`is_installed ${installed}`);
  const { text } = runAddPassword('s3cret\n');
  const statuses = [text, conf, text.replace('BACKUP', 'MASTER')].map((each) => {
    writeFileSync(installed, each);
    return spawnSync('sh', ['-c', script], { cwd: folder }).status;
  });
  expect(statuses).toEqual([0, 1, 1]);
});

it("keeps keepalived's existing password on this host", () => {
  const today = 'vrrp_instance api {\n    authentication {\n        auth_pass longer-than8\n';
  writeFileSync(
    path.join(folder, 'keepalived.conf'),
    today.replace('longer-than8', 'k8sHApw1long'),
  );
  expect(runAddPassword(undefined).text).toContain('auth_pass k8sHApw1\n');
  writeFileSync(path.join(folder, 'keepalived.conf'), today);
  expect(runAddPassword('other').text).toContain('auth_pass other\n');
});

it.each([undefined, '', 'nine99999', 'a b', 'a$(id)', '"x"'])(
  'stops before any change if the password is missing or too long: %j',
  (password) => {
    const { status, stderr, text } = runAddPassword(password);
    expect(status).toBe(1);
    expect(stderr).toContain('no VRRP password: save the same 1 to 8 letters or digits');
    expect(text).toBe(conf);
  },
);

it('only reports in a dry run', () => {
  expect(runAddPassword(undefined, 'yes')).toMatchObject({ status: 0, text: conf });
});

it('is required for VRRP 2 with authentication, also in the runbook', () => {
  const files = (vrrpVersion: 2 | 3): Map<string, string> =>
    new Map(
      buildBundle(
        topology()
          .zones(2)
          .stacked(2)
          .loadBalancers(2)
          .vip('10.0.0.100')
          .with(({ endpoints }) => {
            for (const each of endpoints) {
              if (each.kind === 'vip') Object.assign(each, { authentication: true, vrrpVersion });
            }
          })
          .build(),
        { language: 'en' },
      ).files.map(({ path: name, content }) => [name, content]),
    );
  expect(files(2).get('hosts/lb-1/install.sh')).toContain(vrrpPasswordFile);
  expect(files(2).get('hosts/master-1/install.sh')).not.toContain(vrrpPasswordFile);
  expect(files(2).get('RUNBOOK.md')).toContain('generate a VRRP password');
  expect(files(3).get('hosts/lb-1/install.sh')).not.toContain(vrrpPasswordFile);
  const script = files(2).get('hosts/lb-1/install.sh') ?? '';
  expect(script).toMatch(/^add_vrrp_password \w[^]*^check_keepalived/m);
});
