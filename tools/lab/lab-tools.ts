/**
 * `npm run lab:tools` builds kubeadm, kubectl and etcd for the lab, from the Go modules pinned in
 * `e2e/lab/tools`. Next to them, it links the installed kube-apiserver, because compiling it
 * takes too long. Without Go or kube-apiserver, the lab uses a stand-in and says so.
 *
 * With `--whole`, it builds the programs of whole clusters instead. Only their preparation asks for it.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { findProgram, which } from '../check/tools.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');
const isWhole = process.argv.includes('--whole');
const MODULES = path.join(ROOT, 'e2e/lab/tools');
const TARGET =
  process.env['QUORATE_LAB_TOOLS'] ?? path.join(ROOT, 'node_modules/.cache/quorate-lab');

function moduleFile(folder: string) {
  return readFileSync(path.join(MODULES, folder, 'go.mod'), 'utf8');
}

/** The pinned version of a module, with its `v`. */
function versionOf(folder: string, module: string) {
  const words = moduleFile(folder).split(/\s+/);
  return words[words.indexOf(module) + 1] ?? '';
}

interface Program {
  name: string;
  folder: string;
  source: string;
  linked?: string[];
  tags?: string;
}

function ofKubernetes(name: string): Program {
  const gitVersion = versionOf('kubernetes', 'k8s.io/kubernetes');
  const [gitMajor, gitMinor] = gitVersion.slice(1).split('.');
  const linked = Object.entries({ gitVersion, gitMajor, gitMinor }).map(
    ([key, value]) => `k8s.io/component-base/version.${key}=${value}`,
  );
  return { name, folder: 'kubernetes', source: `k8s.io/kubernetes/cmd/${name}`, linked };
}

const FLANNEL = 'github.com/flannel-io/flannel';

/** Writes the main file of flanneld without the backend for Tencent Cloud, so that it needs no SDK. */
function flannelMain() {
  const about = execFileSync('go', ['mod', 'download', '-json', FLANNEL], {
    cwd: path.join(MODULES, 'node'),
    encoding: 'utf8',
  });
  const main = readFileSync(path.join(JSON.parse(about).Dir, 'main.go'), 'utf8');
  const file = path.join(TARGET, 'flanneld.go');
  writeFileSync(file, main.replace(`_ "${FLANNEL}/pkg/backend/tencentvpc"`, ''));
  return file;
}

function wholePrograms(): Program[] {
  const folder = 'node';
  return [
    ...['kubeadm', 'kubelet', 'kubectl'].map(ofKubernetes),
    ...['apiserver', 'controller-manager', 'scheduler', 'proxy'].map((name) =>
      ofKubernetes(`kube-${name}`),
    ),
    ...['containerd', 'containerd-shim-runc-v2', 'ctr'].map((name) => ({
      name,
      folder,
      source: `github.com/containerd/containerd/v2/cmd/${name}`,
      tags: 'no_btrfs,no_devmapper,no_zfs',
    })),
    { name: 'etcd', folder, source: 'go.etcd.io/etcd/server/v3' },
    { name: 'etcdctl', folder, source: 'go.etcd.io/etcd/etcdctl/v3' },
    { name: 'etcdutl', folder, source: 'go.etcd.io/etcd/etcdutl/v3' },
    { name: 'flanneld', folder, source: flannelMain() },
    { name: 'install-conf', folder, source: `${FLANNEL}/cmd/install_conf` },
    { name: 'crictl', folder, source: 'sigs.k8s.io/cri-tools/cmd/crictl' },
  ];
}

/** Compiling takes about 40% less time without inlining, debug data and early garbage collection. */
const compiler = isWhole
  ? { flags: [], env: {} }
  : { flags: ['-gcflags=all=-l -dwarf=false'], env: { GOGC: 'off', GOMEMLIMIT: '1GiB' } };

function build(go: string, { name, folder, source, linked = [], tags = '' }: Program) {
  console.log(`Building ${name}`);
  const linker = ['-s', '-w', ...linked.map((value) => `-X ${value}`)].join(' ');
  const flags = ['-mod=mod', `-tags=${tags}`, `-ldflags=${linker}`, ...compiler.flags];
  const { status } = spawnSync(go, ['build', ...flags, '-o', path.join(TARGET, name), source], {
    cwd: path.join(MODULES, folder),
    env: { ...process.env, ...compiler.env },
    stdio: ['ignore', 'inherit', 'inherit'],
    timeout: 20 * 60_000,
  });
  return status === 0;
}

function linkApiServer() {
  const found = findProgram('kube-apiserver');
  const target = path.join(TARGET, 'kube-apiserver');
  rmSync(target, { force: true });
  if ('path' in found) symlinkSync(found.path, target);
  else console.log(found.missing);
}

mkdirSync(TARGET, { recursive: true });
if (!isWhole) linkApiServer();

const programs = isWhole
  ? wholePrograms()
  : [{ name: 'etcd', folder: 'etcd', source: '.' }, ...['kubeadm', 'kubectl'].map(ofKubernetes)];
const go = which('go');
const stamp = path.join(TARGET, 'modules.txt');
const wanted = Array.from(new Set(programs.map(({ folder }) => folder)), moduleFile).join('');
const isBuilt = programs.every(({ name }) => existsSync(path.join(TARGET, name)));
if (go === null) {
  console.log('Go is not installed: the lab will play kube-apiserver by a stand-in.');
} else if (!isBuilt || !existsSync(stamp) || readFileSync(stamp, 'utf8') !== wanted) {
  if (programs.every((program) => build(go, program))) writeFileSync(stamp, wanted);
  else {
    console.error(
      'Not everything could be built: the lab will use a stand-in for what is missing.',
    );
    process.exitCode = 1;
  }
}
