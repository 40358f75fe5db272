import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { addressed, externalDesign, planned, stackedDesign } from '../../testing/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { planBundle } from '../../change/plan-bundle.ts';
import { buildBundle } from '../bundle.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { fetchFrom, forgetKey, onHost, sendTo } from './remote.ts';
import { buildSite, type SiteHost } from '../../design/site/site.ts';

const operator = {
  sshUser: 'CORP\\ops.team',
  sshPort: 2222,
  sshJumpHost: 'ops@bastion.example.com:2200',
} satisfies Partial<Cluster>;

const withLogin = (design: Topology, login: Partial<Cluster>): Topology => ({
  ...design,
  cluster: { ...design.cluster, ...login },
});

const upgraded = stackedDesign(3);
upgraded.cluster.kubernetesVersion = '1.35.1';
upgraded.cluster.endpoint = 'new.example';

const bundles: readonly (readonly [string, Topology])[] = [
  [
    'stacked masters behind a VIP',
    addressed(topology().stacked(3).workers(2).loadBalancers(2).vip('10.0.0.100').build()),
  ],
  [
    'external etcd',
    withLogin(externalDesign(3), {
      imageRegistry: 'registry.example.com',
      packageSource: 'https://mirror.example.com/kubernetes',
      httpProxy: 'http://proxy.example.com:3128',
      auditLog: true,
    }),
  ],
];
const plans: readonly (readonly [string, Topology, Topology])[] = [
  ['more masters', stackedDesign(3), stackedDesign(5)],
  ['fewer masters', stackedDesign(5), stackedDesign(3)],
  ['external etcd', stackedDesign(5), externalDesign(3)],
  ['an upgrade', stackedDesign(3), upgraded],
];

/** Makes {@link runAsRoot} run a script, too. */
const asBlock = (script: string): string => `\`\`\`sh\n(\n${script})\n\`\`\`\n`;

/** All files of a bundle or plan that a login affects. */
const files: readonly (readonly [string, (login: Partial<Cluster>) => string])[] = [
  ...bundles.map(
    ([name, design]) =>
      [
        `the bundle for ${name}`,
        (login: Partial<Cluster>) =>
          buildBundle(withLogin(design, login), { language: 'en' })
            .files.map(({ path: at, content }) =>
              at === 'checks/hosts.sh' ? asBlock(content) : content,
            )
            .join('\n'),
      ] as const,
  ),
  ...plans.map(
    ([name, from, to]) =>
      [
        `the plan for ${name}`,
        (login: Partial<Cluster>) => {
          const { plan } = planned(withLogin(from, login), withLogin(to, login));
          return planBundle({ ...plan, problems: [] }, { from: 'a', to: 'b' }, 'en')
            .map(({ content }) => content)
            .join('\n');
        },
      ] as const,
  ),
];

/**
 * Runs all commands that an operator would paste, without any program. ssh runs the command in a
 * shell as its user, and sudo prints what a shell would then run as root.
 */
function runAsRoot(text: string): readonly string[] {
  const blocks = Array.from(text.matchAll(/^```sh\n(.*?)^```/gms), ([, block = '']) => block);
  const lines = blocks.join('\n').replaceAll(/ &&$/gm, '');
  const folder = mkdtempSync(path.join(tmpdir(), 'ssh-'));
  const { stdout, stderr } = spawnSync(
    '/bin/sh',
    [
      '-c',
      `exec 3>&1 >/dev/null
mkdir() { /bin/mkdir "$@"; }
note() { printf '%s: %s\\n' "$host_name" "$*" >&3; }
sudo() { if [ "$1 $2" = 'sh -c' ]; then note "$3"; else note "$*"; fi; }
ssh() {
  while case $1 in -o | -p | -J) ;; *) false ;; esac do shift 2; done
  host_name=\${1##*@} user=\${1%@*}
  shift
  if [ "$user" = root ]; then note "$*"; else (eval "$*"); fi
}
# A user who is not root reads files of root by ssh.
scp() {
  for word; do
    case $word in *@*:/*) host_name=\${word##*@}; path=\${host_name#*:}; host_name=\${host_name%%:*}; note "cat $path" ;; esac
  done
}
${lines}`,
    ],
    { encoding: 'utf8', cwd: folder, env: { PATH: '' }, maxBuffer: 1e8 },
  );
  rmSync(folder, { recursive: true });
  expect(stderr).not.toMatch(/syntax error|unexpected|unterminated/i);
  return stdout.trim().split('\n').toSorted();
}

describe.each(files)('%s', (_name, written) => {
  let text = '';
  beforeAll(() => {
    text = written(operator);
  });

  it('logs in only as the user of the design', () => {
    expect(text).not.toContain('root@');
    for (const [, way] of text.matchAll(
      /\bssh ((?:-o \S+ )*(?:-\w \S+ )*)\S*(?:@|\$host|\$login)/g,
    )) {
      expect(way).toContain('-p 2222 -J ops@bastion.example.com:2200 ');
    }
    for (const [line] of text.matchAll(/\bscp -.*/g)) {
      expect(line).toContain('-P 2222 -J ops@bastion.example.com:2200 ');
    }
  });

  it('runs the same commands as root with sudo', () => {
    const asRoot = runAsRoot(written({}));
    expect(asRoot.length).toBeGreaterThan(3);
    expect(runAsRoot(text)).toEqual(asRoot);
  });
});

describe('a command on a host', () => {
  const hostOf = (login: Partial<Cluster>): SiteHost => {
    const design = withLogin(topology().stacked(1).build(), login);
    const [first] = buildSite(indexTopology(design)).hosts;
    if (first === undefined) throw new Error('no host');
    return first;
  };

  it.each([
    `echo "it's" 'a "test"'`,
    'echo $HOME `id` \\$x \\\\ !x',
    'cd x && ls *; [ -e "$(cat y)" ]',
    "printf '%s\\n' '\\'' && x=1 y",
    'umask 077; cat >/etc/a',
    'command -v etcdutl',
    'systemctl restart etcd',
  ])('arrives unchanged at the shell of root: %s', (remote) => {
    const line = onHost(hostOf(operator), remote);
    expect(runAsRoot(`\`\`\`sh\n${line}\n\`\`\``)).toEqual([`10.0.0.11: ${remote}`]);
  });

  it('is as short as before for root, and readable with sudo', () => {
    expect(onHost(hostOf({}), 'systemctl restart etcd')).toBe(
      "ssh root@10.0.0.11 'systemctl restart etcd'",
    );
    expect(onHost(hostOf({ sshUser: 'ops' }), 'systemctl restart etcd')).toBe(
      "ssh ops@10.0.0.11 'sudo systemctl restart etcd'",
    );
    expect(onHost(hostOf({ sshUser: 'ops' }), 'cd a && ls')).toBe(
      `ssh ops@10.0.0.11 "sudo sh -c 'cd a && ls'"`,
    );
  });

  it('copies to the home folder of the user, and reads files of root with sudo', () => {
    const at = hostOf({ sshUser: 'ops', sshPort: 2222 });
    expect(sendTo(at, 'hosts/a', '-pr')).toBe('scp -pr -P 2222 hosts/a ops@10.0.0.11:');
    expect(fetchFrom(at, ['/etc/a.key'], 'pki')).toBe(
      "(umask 077; ssh -p 2222 ops@10.0.0.11 'sudo cat /etc/a.key' >pki/a.key)",
    );
    expect(forgetKey(at)).toContain("ssh-keygen -R '[10.0.0.11]:2222'");
  });
});
