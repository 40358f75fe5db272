/**
 * Finds the programs that the tests need, and says what to install if one is missing. Only
 * `setup-tools.ts` installs anything.
 */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, statSync } from 'node:fs';
import path from 'node:path';

interface Program {
  /** Debian packages that bring it. */
  apt: readonly string[];
  /** The package of conda-forge, if Debian has none. */
  conda?: string;
  /** What is wrong with the one found, or null when it will do. */
  defect?: (executable: string) => string | null;
}

/**
 * The programs that read what Quorate exports, and browsers other than Chromium, by the name they
 * are started with.
 */
export const PROGRAMS = {
  haproxy: { apt: ['haproxy'] },
  nginx: { apt: ['nginx-light', 'libnginx-mod-stream'], defect: nginxDefect },
  keepalived: { apt: ['keepalived'] },
  etcd: { apt: ['etcd-server'] },
  etcdctl: { apt: ['etcd-client'] },
  containerd: { apt: ['containerd'] },
  dnf: { apt: ['dnf'] },
  rpmbuild: { apt: ['rpm'] },
  createrepo_c: { apt: ['createrepo-c'] },
  gpg: { apt: ['gpg', 'gpg-agent'] },
  python3: { apt: ['python3'] },
  shellcheck: { apt: ['shellcheck'] },
  zsh: { apt: ['zsh'] },
  'original-awk': { apt: ['original-awk'] },
  bsdtar: { apt: ['libarchive-tools'] },
  nft: { apt: ['nftables'] },
  'systemd-analyze': { apt: ['systemd'] },
  openssl: { apt: ['openssl'] },
  'ansible-inventory': { apt: ['ansible-core'] },
  promtool: { apt: ['prometheus'] },
  'kube-apiserver': { apt: [], conda: 'kubernetes-server=1.34' },
  talosctl: { apt: [], conda: 'talosctl=1.12' },
  weed: { apt: [], conda: 'seaweedfs=4.18' },
  rclone: { apt: ['rclone'] },
  sftp: { apt: ['openssh-client'] },
  hugo: { apt: ['hugo'] },
  asciidoctor: { apt: ['asciidoctor'] },
  'asciidoctor-pdf': { apt: ['ruby-asciidoctor-pdf'] },
  xmllint: { apt: ['libxml2-utils'] },
  'rsvg-convert': { apt: ['librsvg2-bin'] },
  pdftotext: { apt: ['poppler-utils'] },
  pdffonts: { apt: ['poppler-utils'] },
  ip: { apt: ['iproute2'] },
  curl: { apt: ['curl'] },
  ps: { apt: ['procps'] },
  unshare: { apt: ['util-linux'] },
  nsenter: { apt: ['util-linux'] },
  setsid: { apt: ['util-linux'] },
  'firefox-esr': { apt: ['firefox-esr'] },
  WebKitWebDriver: { apt: ['webkit2gtk-driver'] },
  Xvfb: { apt: ['xvfb'] },
} satisfies Record<string, Program>;

export type TestProgram = keyof typeof PROGRAMS;

export const PROGRAM_NAMES: readonly TestProgram[] = Object.keys(PROGRAMS) as TestProgram[];

/** Contain daemons and network tools, but are not on the PATH of ordinary users. */
const SYSTEM_DIRECTORIES = ['/usr/local/sbin', '/usr/sbin', '/sbin'];

/** Where `setup-tools.ts` installs the packages of conda-forge. */
export const CONDA_PREFIX = path.resolve(
  import.meta.dirname,
  '../../node_modules/.cache/quorate-conda',
);

export function isExecutable(file: string) {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/** The absolute path of an executable, or null. */
export function which(name: string) {
  const directories = [
    ...(process.env['PATH'] ?? '').split(path.delimiter).filter(path.isAbsolute),
    ...SYSTEM_DIRECTORIES,
    path.join(CONDA_PREFIX, 'bin'),
  ];
  return directories.map((directory) => path.join(directory, name)).find(isExecutable) ?? null;
}

/**
 * Standard output and error of a short command, or null when it failed or took over 20 seconds.
 */
export function commandOutput(executable: string, args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(executable, args, {
    encoding: 'utf8',
    timeout: 20_000,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  return status === 0 ? stdout + stderr : null;
}

/**
 * The exported nginx.conf forwards TCP, which needs the stream module: built in, or a loadable one.
 */
function nginxDefect(executable: string) {
  const build = commandOutput(executable, ['-V']) ?? '';
  if (/--with-stream(\s|$)/.test(build)) return null;
  const modules = /--modules-path=(\S+)/.exec(build)?.[1] ?? '/usr/lib/nginx/modules';
  return existsSync(path.join(modules, 'ngx_stream_module.so')) ? null : 'has no stream module';
}

/**
 * Finds a program.
 *
 * @returns the absolute path, or a sentence that says what
 *   is wrong and what to install
 */
export function findProgram(name: TestProgram): { path: string } | { missing: string } {
  const { apt, conda, defect }: Program = PROGRAMS[name];
  const executable = which(name);
  const problem = executable === null ? 'is not installed' : (defect?.(executable) ?? null);
  if (executable !== null && problem === null) return { path: executable };
  const remedy =
    conda === undefined
      ? `apt-get install ${apt.join(' ')}`
      : `install it, or install micromamba, with which the tests get ${conda} from conda-forge`;
  return { missing: `${name} ${problem}: ${remedy}` };
}

/** The Debian packages of the programs that are missing. */
export function missingPackages() {
  const missing = PROGRAM_NAMES.filter((name) => 'missing' in findProgram(name));
  return [...new Set(missing.flatMap((name) => PROGRAMS[name].apt))];
}

/** The packages of conda-forge of the programs that are missing. */
export function missingCondaPackages() {
  return PROGRAM_NAMES.flatMap((name) => {
    const { conda }: Program = PROGRAMS[name];
    return conda !== undefined && 'missing' in findProgram(name) ? [conda] : [];
  });
}
