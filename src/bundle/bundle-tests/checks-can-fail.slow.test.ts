import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { planChange } from '../../change/make-plan.ts';
import { planReport } from '../../change/output/plan-report.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { stepParts } from '../shell/step-blocks.ts';

/**
 * Programs that query a host or the cluster. A line under “Verify” must fail if one of them fails,
 * or the operator reads a failure as a success. For example, `curl -s URL; echo` exits with 0 even
 * if nothing responds.
 */
const asking = 'on curl kubectl etcdctl crictl openssl getent ip ss arping nc systemctl'.split(' ');

/**
 * Programs whose failure is not tested, because they only pass on the output of another program, or
 * fail visibly.
 */
const others =
  'cat cmp date stat grep cut paste sed tail timeout sleep hostname ls find bash kubeadm terraform install.sh verify.sh'.split(
    ' ',
  );

const folder = mkdtempSync(path.join(tmpdir(), 'checks-'));
afterAll(() => rmSync(folder, { recursive: true }));
const program = `#!/bin/sh
name=\${0##*/}
[ "$name" != "$FAILS" ] || exit 7
case $name in
    on)
        while case $1 in --*) ;; *) false ;; esac do shift; done
        shift
        while [ $# -gt 1 ] && [ "$1" != --send ]; do export "$1" && shift; done
        [ "$1" = --send ] || exec sh -c "$*"
        ;;
    # Without a file, there is only something to find if the program before it has answered.
    grep)
        [ "$1" != -c ] || [ "$2" != ' inet' ] || { read -r line; echo $((\${#line} > 0)); exit; }
        [ -n "$ANSWER" ] || exit 1
        for word; do case $word in -e) shift && break ;; -*) shift ;; *) break ;; esac; done
        [ "$#" -gt 1 ] || read -r line || exit 1
        ;;
    cmp) [ "$1" != -s ] && read -r line || exit 1 ;;
    date | stat) echo 1 && exit ;;
    # As a filter, it prints nothing if the program before it has not answered.
    sed) [ "$#" -gt 1 ] || read -r line || exit 0 ;;
    timeout) shift && exec "$@" ;;
    crictl) [ "$1" != exec ] || { shift 2 && exec "$@"; } ;;
    # The pause before another attempt. In the end, the line gives up.
    sleep) [ "$1" != 5 ] || kill "$PPID" ;;
    # Without -f, an answer such as "500 Internal Server Error" counts as a success.
    curl) case "$FAILS $1" in error\\ -*f*) exit 22 ;; esac ;;
esac
[ -z "$ANSWER" ] || echo "$ANSWER"
`;
/** Stands in for the scripts that a check sends to a master, such as `check-manifests.sh`. */
const sentScript = path.join(folder, 'sent.sh');
writeFileSync(sentScript, 'kubectl get nodes\n');
symlinkSync('/bin/sh', path.join(folder, 'sh'));
for (const name of [...asking, ...others]) {
  writeFileSync(path.join(folder, name), program);
  chmodSync(path.join(folder, name), 0o755);
}

/**
 * Whether `line` exits with 0 although the stub `failing` fails. Tries the other stubs with and
 * without output.
 */
function exitsWithZero(line: string, failing: string): boolean {
  return ['answer', ''].some((answer) => {
    const { status } = spawnSync('/bin/sh', ['-c', line], {
      env: { PATH: folder, FAILS: failing, ANSWER: answer },
      timeout: 540_000,
    });
    return status === 0;
  });
}

/** The names of the programs that can fail without an effect on the status of the line. */
function hiddenFailures(line: string): string[] {
  const isUsed = (name: string): boolean => new RegExp(`(?<![\\w-])${name} `).test(line);
  return [...asking, 'error'].filter(
    (name) => isUsed(name === 'error' ? 'curl' : name) && exitsWithZero(line, name),
  );
}

/** The lines under “Verify” on a page, each with the definitions that it needs. */
function verifyCommandsIn(page: string): string[] {
  return page
    .split(/^(?=#{2,3} )/m)
    .filter((part) => part.startsWith(`### ${stepParts.check.en}`))
    .flatMap((part) =>
      Array.from(part.matchAll(/^```sh\n(.*?)\n```$/gms), ([, block = '']) => block),
    )
    .flatMap((block) => {
      const lines = block.split(' &&\n');
      const isDefinition = (line: string): boolean => /^\w+\(\) \{.*\}$/.test(line);
      const definitions = (line: string): string[] =>
        lines.filter((each) => isDefinition(each) && line.includes(`${each.split('(')[0]} `));
      return lines
        .filter((line) => !isDefinition(line))
        .map((line) => [...definitions(line), line].join(' &&\n'));
    })
    .map((line) =>
      line
        .replaceAll('./on ', 'on ')
        .replaceAll(/<[\w/-]+\.sh/g, `<${sentScript}`)
        .replaceAll('. /etc/profile.d/etcdctl.sh', ':')
        .replaceAll('/usr/local/bin/etcdctl', 'etcdctl')
        .replaceAll(/(?:\bsh )?[\w./-]+\/(install|verify)\.sh/g, '$1.sh'),
    );
}

/** Plans from each template to the next one, and with settings that no template changes. */
function sampleChangePlans(): string[] {
  const designs = templates.map(({ build }) => build());
  const beforeAndAfter = (change: (design: Topology) => void): readonly [Topology, Topology][] =>
    templates.slice(0, 3).map(({ build }) => {
      const design = build();
      change(design);
      return [build(), design];
    });
  return [
    ...designs.map((design, at) => [design, designs[(at + 1) % designs.length] ?? design] as const),
    ...designs.map((design, at) => [designs[(at + 1) % designs.length] ?? design, design] as const),
    ...beforeAndAfter(({ cluster }) => (cluster.endpoint = 'new.example')),
    ...beforeAndAfter(
      ({ cluster }) => (cluster.apiServerOptions = [{ name: 'profiling', value: 'false' }]),
    ),
    ...beforeAndAfter(({ etcdClusters }) => {
      for (const cluster of etcdClusters) cluster.electionTimeout = 3000;
    }),
  ].map(([from, to]) =>
    planReport(
      { ...planChange(from, to), running: from, problems: [] },
      { from: 'a', to: 'b' },
      'en',
    ),
  );
}

it('ends every check of runbooks and plans with an error if one of its programs fails', () => {
  const runbooks = templates.flatMap(({ build }) =>
    buildDesignBundle(build(), 'en').files.flatMap(({ path: name, content }) =>
      name === 'RUNBOOK.md' ? [content] : [],
    ),
  );
  const lines = new Map(
    [...runbooks, ...sampleChangePlans()]
      .flatMap(verifyCommandsIn)
      .map((line) => [line.replaceAll(/ \S*\d\S*/g, ''), line]),
  );
  expect(lines.size).toBeGreaterThan(30);
  const all = [...lines.values()];
  // The checks of the installation need not pass here, because the stubs print no real output.
  // setup.property.test.ts tests that they pass.
  const installing = new Set(
    runbooks.flatMap((page) =>
      verifyCommandsIn(page.split(/^## Step \d+: (?:Rehearse|Drill)/m)[0] ?? ''),
    ),
  );
  expect(all.filter((line) => !installing.has(line) && !exitsWithZero(line, 'none'))).toEqual([]);
  expect(
    all.flatMap((line) => hiddenFailures(line).map((name) => `${name} can fail in: ${line}`)),
  ).toEqual([]);
});
