import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { planBundle } from '../../change/output/plan-bundle.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { buildSite } from '../../design/site/site.ts';
import { externalDesign, planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { buildBundle } from '../bundle.ts';
import { sshHelperFiles } from './on-script.ts';
import { onHost } from '../shell/remote.ts';

const bank = { sshUser: 'CORP\\ops', sshPort: 2222, sshJumpHost: 'ops@jump.example:2200' };
const withLogin = (design: Topology, login: Partial<Cluster>): Topology => ({
  ...design,
  cluster: { ...design.cluster, ...login },
});

const folder = mkdtempSync(path.join(tmpdir(), 'quorate on '));
afterAll(() => rmSync(folder, { recursive: true }));
const notes = 'printf "%s\\n" "${0##*/} $*" >>calls';
const programs = {
  // The host with the address .23 is down. The others have a proxy and a strict umask.
  ssh: `while case $1 in -*) ;; *) false ;; esac do way="$way $1 $2"; shift 2; done
printf "%s\\n" "ssh$way $1" >>calls
case $1 in *.23) exit 255 ;; esac
[ -z "$FORCED" ] || exit "$FORCED"
umask 027; https_proxy=proxy exec sh -c "$2"`,
  sudo: 'echo sudo >>calls; [ -z "$ASKS" ] || exit 1; shift; exec "$@"',
  scp: notes,
  'ssh-keygen': notes,
};
mkdirSync(path.join(folder, 'bin'));
for (const [name, code] of Object.entries(programs)) {
  writeFileSync(path.join(folder, 'bin', name), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
}

function siteWithLogin(login: Partial<Cluster>) {
  const design = withLogin(stackedDesign(3), login);
  for (const host of design.hosts) if (host.name === 'lb-2') host.addresses = ['fd00::12'];
  return buildSite(indexTopology(design));
}

function runShellLine(line: string, login: Partial<Cluster> = {}) {
  const { access, hosts } = siteWithLogin(login);
  for (const { path: name, content, mode } of sshHelperFiles('test', access, hosts, 'en')) {
    writeFileSync(path.join(folder, name), content, { mode });
  }
  writeFileSync(path.join(folder, 'calls'), '');
  const env = { PATH: `${folder}/bin:${process.env['PATH']}` };
  const ran = spawnSync('sh', ['-c', line], {
    cwd: folder,
    env,
    encoding: 'utf8',
    timeout: 60_000,
  });
  const calls = readFileSync(path.join(folder, 'calls'), 'utf8').split('\n').filter(Boolean);
  return { status: ran.status, stdout: ran.stdout, stderr: ran.stderr, calls };
}

describe.each([
  ['root', {}],
  ['a user with sudo', bank],
])('as %s', (_name, login) => {
  it.each([
    `echo "it's" 'a "test"'`,
    'x=1; echo $x `echo 2` \\$x \\\\ !x',
    "printf '%s\\n' '\\'\\' && exit 3",
  ])('the shell on the host gets the command unchanged: %s', (remote) => {
    const { status, stdout } = spawnSync('sh', ['-c', remote], { encoding: 'utf8' });
    const line = siteWithLogin(login)
      .controlPlanes.slice(0, 1)
      .map((at) => onHost(at, remote));
    expect(runShellLine(line.join(''), login)).toMatchObject({ status, stdout, stderr: '' });
  });

  it('a command finds programs in /usr/local, which the PATH of sudo can lack', () => {
    const { stdout } = runShellLine(
      `PATH="$PWD/bin:/usr/bin:/bin" ./on lb-1 'printenv PATH'`,
      login,
    );
    expect(stdout).toContain(':/usr/bin:/bin:/usr/local/sbin:/usr/local/bin:');
  });

  it('a command has umask 022, no proxy, its variables and its input', () => {
    const line = `echo in | ./on lb-1 a="it's \\$x" 'umask; echo "$host $a$https_proxy"; cat'`;
    expect(runShellLine(line, login).stdout).toBe("0022\nlb-1 it's $x\nin\n");
  });
});

it('logs in with the user, the port and the jump host of the design', () => {
  expect(runShellLine('./on master-1 true').calls).toEqual(['ssh -F ssh_config root@10.0.0.21']);
  const line = `./on 10.0.0.77 true; ./on lb-2 --send 'hosts/$host'; ./on lb-1 --forget`;
  expect(runShellLine(line, bank).calls).toEqual([
    'ssh -F ssh_config -p 2222 -J ops@jump.example:2200 CORP\\ops@10.0.0.77',
    'sudo',
    'scp -F ssh_config -P 2222 -J ops@jump.example:2200 -pr ./hosts/lb-2 CORP\\ops@[fd00::12]:',
    'ssh-keygen -F [10.0.0.11]:2222',
    'ssh-keygen -R [10.0.0.11]:2222',
  ]);
});

it('stops at the first host that fails, unless it asks each', () => {
  const hosts = `master-1,master-3,master-2 'echo $host'`;
  const stopped = runShellLine(`./on ${hosts}`);
  expect(stopped).toMatchObject({ status: 255, stdout: 'master-1\n' });
  expect(stopped.stderr).toContain('master-3: ssh to root@10.0.0.23 has failed');
  expect(runShellLine(`./on --each ${hosts}`)).toMatchObject({
    status: 255,
    stdout: 'master-1\nmaster-2\n',
  });
});

// cloud-init lets root in, and runs a command of its own. That ends with 142, or 0 in old versions.
it.each([255, 142, 0])('names the setting if the login of root ends with %i', (status) => {
  expect(runShellLine(`FORCED=${status} ./on lb-1 --login`)).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/^Cannot log in as root on lb-1\..*cluster\.sshUser/s),
  });
});

it('checks the login and sudo separately', () => {
  const { status, stderr } = runShellLine(
    'ASKS=yes ./on --each --together lb-1,master-3,lb-2 --login',
    bank,
  );
  expect(status).toBe(1);
  expect(stderr).toMatch(
    /^Cannot log in as \S+ on master-3\..*works on lb-1,lb-2, but sudo fails/s,
  );
  for (const login of [{}, bank])
    expect(runShellLine('./on lb-1 --login', login)).toMatchObject({ status: 0, stderr: '' });
});

it('runs hosts at once, and shows those that fail last', () => {
  // Each host waits for the other, so the command ends only if both run in parallel.
  const meet = 'touch $host; until [ -e lb-1 ] && [ -e lb-2 ]; do sleep 0.05; done';
  const line = `echo '${meet}; echo met; [ $host = lb-2 ]' | ./on --together lb-1,lb-2`;
  expect(runShellLine(line)).toMatchObject({
    status: 1,
    stdout: 'lb-2: met\nlb-1: met\n',
    stderr: 'lb-1: failed\n',
  });
});

it('gives its input to every host', () => {
  expect(runShellLine('echo key | ./on --input lb-1,lb-2 cat').stdout).toBe('key\nkey\n');
});

it.each(['', 'lb-1,lb-9 true', '-x true', "'' true", 'lb-1,,lb-2 true', 'lb-1 --send', 'abc true'])(
  'refuses “%s” before it logs in anywhere',
  (words) => {
    expect(runShellLine(`./on ${words}`)).toMatchObject({ status: 2, calls: [] });
  },
);

it('is the only file of a bundle or a plan that logs in', () => {
  const filesFor = (login: Partial<Cluster>) => {
    const [from, to] = [withLogin(stackedDesign(5), login), withLogin(externalDesign(3), login)];
    const plan = { ...planWithTexts(from, to).plan, running: from, problems: [] };
    return [
      ...buildBundle(from, { language: 'en' }).files,
      ...planBundle(plan, { from: 'a', to: 'b' }, 'en'),
    ].filter(({ path: name }) => /(?:^on|\.sh|RUNBOOK\.md|PLAN\.md)$/.test(name));
  };
  const logsIn = filesFor(bank).filter(({ content }) => /\b(?:ssh|scp) -|2222|root@/.test(content));
  expect(logsIn.map(({ path: name }) => name)).toEqual(['on', 'on']);
  const commandsFor = (login: Partial<Cluster>) =>
    filesFor(login).flatMap(({ content }) => content.match(/^.*\.\/on .*$/gm) ?? []);
  expect(commandsFor(bank)).toEqual(commandsFor({}));
});
