import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

const { files } = buildBundle(topology().stacked(3).build(), { language: 'en' });
const runbook = files.find(({ path }) => path === 'RUNBOOK.md')?.content ?? '';

/**
 * Runs the first line of the runbook that contains `word`. `programs` defines stubs as shell
 * functions.
 */
function runRunbookLine(word: string, programs: string): string {
  const line = runbook.split('\n').find((each) => each.includes(word)) ?? '';
  const { stdout, stderr } = spawnSync('bash', ['-s'], {
    input: `./on() { eval "$2"; }\nhostname() { echo master-1; }\n${programs}\n${line.replace(/ &&$/, '')}\n`,
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  return stdout;
}

it('deletes the tokens for joining, and keeps those that somebody made to last', () => {
  const token = (id: string, expires: string): string =>
    `${id}.0123456789abcdef   ${expires}   authentication,signing   <none>`;
  const list = ['TOKEN   TTL   EXPIRES', token('aaaaaa', '1h'), token('bbbbbb', '<forever>')];
  const folder = '$(mktemp -d)';
  const kubeadm = `bin=${folder}; trap 'rm -r "$bin"' EXIT; PATH=$bin:$PATH
cat >"$bin/kubeadm" <<'END'
#!/bin/sh
[ "$2" = list ] || { echo "$*"; exit; }
cat <<'TOKENS'
${[...list, token('cccccc', '2h')].join('\n')}
TOKENS
END
chmod +x "$bin/kubeadm"`;
  expect(runRunbookLine('kubeadm token list', kubeadm)).toBe(
    'token delete aaaaaa.0123456789abcdef cccccc.0123456789abcdef\n',
  );
});

it('warns that a master whose API server is stopped becomes NotReady', () => {
  const [, drill = ''] = runbook.split(': Drill\n');
  expect(drill.split('\n## ')[0]).toContain('its node becomes NotReady after about a minute');
});

it('mentions private keys on this machine only if the bundle creates some', () => {
  expect(runbook).not.toContain('pki/out');
  const external = topology().controlPlanes(3).externalEtcd(3).build();
  const page = buildBundle(external, { language: 'en' }).files.find(
    ({ path }) => path === 'RUNBOOK.md',
  );
  expect(page?.content).toContain('then delete `pki/out` and the private keys');
});
