/**
 * Refreshes `releases.json` and `newest.json` in `src/design/model/releases/`: the newest patch of each
 * minor version of Kubernetes and etcd, which etcd kubeadm installs and accepts, and its pause image.
 * All of it comes from the Go modules of the projects, so this needs the `go` command.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { format } from 'oxfmt';

const folder = 'src/design/model/releases';
const table = JSON.parse(readFileSync(`${folder}/releases.json`, 'utf8'));

/** Runs `go` outside the repository, where it finds no go.mod. */
function go(...args: string[]) {
  return execFileSync('go', args, { cwd: tmpdir(), encoding: 'utf8', timeout: 300_000 });
}

/** Returns the patches of each minor version of a module, without pre-releases. */
function patchesOf(module: string) {
  const minors = new Map<number, number[]>();
  for (const version of go('list', '-m', '-versions', module).split(/\s+/)) {
    const match = /^v\d+\.(\d+)\.(\d+)$/.exec(version);
    if (match === null) continue;
    const [minor, patch] = [Number(match[1]), Number(match[2])];
    minors.set(
      minor,
      [...(minors.get(minor) ?? []), patch].toSorted((a, b) => a - b),
    );
  }
  return minors;
}

/** Reads the versions of etcd and the pause image in the source of kubeadm 1.MINOR.PATCH. */
function kubeadmOf(minor: number, patch: number) {
  const module = `k8s.io/kubernetes@v1.${minor}.${patch}`;
  const { Dir } = JSON.parse(go('mod', 'download', '-json', module));
  const source = readFileSync(join(Dir, 'cmd/kubeadm/app/constants/constants.go'), 'utf8');
  const constant = (name: string) => {
    const value = new RegExp(`\\b${name}\\s*=\\s*"(\\d+(?:\\.\\d+)+)`).exec(source)?.[1];
    if (value === undefined) throw new Error(`${module} has no ${name}`);
    return value;
  };
  return {
    etcd: constant('DefaultEtcdVersion'),
    leastEtcd: constant('MinExternalEtcdVersion'),
    pause: constant('PauseVersion'),
  };
}

/**
 * Adds what has changed since the last known patch. Usually the newest patch shows that nothing has.
 */
function kubeadmHistory(
  minor: number,
  known: { from: number; etcd: string; leastEtcd: string; pause: string }[],
  patches: number[],
) {
  const history = [...known];
  const changes = (patch: number) => {
    const found = kubeadmOf(minor, patch);
    const last = history.at(-1);
    return isDeepStrictEqual({ ...last, ...found }, last) ? undefined : found;
  };
  const later = patches.filter((patch) => patch > (known.at(-1)?.from ?? -1));
  const newest = later.at(-1);
  if (newest === undefined || changes(newest) === undefined) return history;
  for (const patch of later) {
    const found = changes(patch);
    if (found !== undefined) history.push({ from: history.length === 0 ? 0 : patch, ...found });
  }
  return history;
}

const sources = patchesOf('k8s.io/kubernetes');
const oldest = Math.min(...Object.keys(table.kubernetes).map(Number));
// k8s.io/api has the same releases as Kubernetes, as 0.MINOR.PATCH, and is small.
for (const [minor, patches] of patchesOf('k8s.io/api')) {
  if (minor < oldest) continue;
  // `k8s.io/api` can have a minor version before `k8s.io/kubernetes`, which kubeadm's facts need.
  const sourcePatches = sources.get(minor);
  if (sourcePatches === undefined) continue;
  const known = table.kubernetes[minor]?.kubeadm ?? [];
  table.kubernetes[minor] = {
    patch: patches.at(-1),
    kubeadm: kubeadmHistory(minor, known, sourcePatches),
  };
}
const oldestLine = Math.min(...Object.keys(table.etcd).map(Number));
for (const [minor, patches] of patchesOf('go.etcd.io/etcd/server/v3')) {
  if (minor >= oldestLine && patches.at(-1) !== 0) table.etcd[minor] = patches.at(-1);
}
table.read = new Date().toISOString().slice(0, 10);

// Three minor versions of Kubernetes are supported at a time. New designs wait for the first patch.
const supported = Object.keys(table.kubernetes)
  .map(Number)
  .filter((minor) => table.kubernetes[minor].patch > 0)
  .toSorted((a, b) => b - a)
  .slice(0, 3);
const line = table.kubernetes[supported[0] ?? 0].kubeadm.at(-1).etcd.split('.')[1];
const newest = {
  kubernetes: supported.map((minor) => `1.${minor}.${table.kubernetes[minor].patch}`),
  etcd: `3.${line}.${table.etcd[line]}`,
};
for (const [name, content] of Object.entries({ releases: table, newest })) {
  const { code } = await format(`${name}.json`, JSON.stringify(content), { printWidth: 100 });
  writeFileSync(`${folder}/${name}.json`, code);
}
console.log(`${folder}: read on ${table.read}. Check the facts that have an older date.`);
