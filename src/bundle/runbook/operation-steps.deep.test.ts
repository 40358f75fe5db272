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

it('deletes the tokens of init.yaml and join-values.sh, and no others', () => {
  const found = (file: string, pattern: RegExp): string =>
    pattern.exec(files.find(({ path }) => path.endsWith(file))?.content ?? '')?.[1] ?? '<none>';
  const list = Object.entries({
    aaaaaa: found('/init.yaml', /description: (.*)/),
    bbbbbb: '<none>',
    cccccc: found('/join-values.sh', /--description '(.*)'/),
    dddddd: 'For the autoscaler',
  }).map(([id, about]) => `${id}.0123456789abcdef   1h   authentication   ${about}   <none>`);
  const folder = '$(mktemp -d)';
  const kubeadm = `bin=${folder}; trap 'rm -r "$bin"' EXIT; PATH=$bin:$PATH
cat >"$bin/kubeadm" <<'END'
#!/bin/sh
[ "$2" = list ] || { echo "$*"; exit; }
cat <<'TOKENS'
TOKEN   TTL   USAGES   DESCRIPTION   EXTRA GROUPS
${list.join('\n')}
TOKENS
END
chmod +x "$bin/kubeadm"`;
  expect(runRunbookLine('kubeadm token list', kubeadm)).toBe('token delete aaaaaa cccccc\n');
});

it('warns that a master whose API server is stopped becomes NotReady', () => {
  const [, drill = ''] = runbook.split(': Drill\n');
  expect(drill.split('\n## ')[0]).toContain('that node becomes NotReady after about a minute');
});

it('mentions private keys on this machine only if the bundle creates some', () => {
  expect(runbook).not.toContain('pki/out');
  const external = topology().controlPlanes(3).externalEtcd(3).build();
  const page = buildBundle(external, { language: 'en' }).files.find(
    ({ path }) => path === 'RUNBOOK.md',
  );
  expect(page?.content).toContain('then delete `pki/out` and the private keys');
});
