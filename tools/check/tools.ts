/**
 * Finds the programs that the tests need, and says what to install if one is missing. Only
 * `setup-tools.ts` installs anything.
 */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, statSync } from 'node:fs';
import path from 'node:path';

/**
 * @typedef {object} Program
 * @property {readonly string[]} apt Debian packages that bring it.
 * @property {string} [conda] The package of conda-forge, if Debian has none.
 * @property {(executable: string) => string | null} [defect] What is wrong with the one found, or
 *   null when it will do.
 */

/**
 * The programs that read what Quorate exports, and browsers other than Chromium, by the name they
 * are started with.
 *
 * @satisfies {Record<string, Program>}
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
};

/** @typedef {keyof typeof PROGRAMS} ProgramName */

/** @type {readonly ProgramName[]} */
export const PROGRAM_NAMES = /** @type {ProgramName[]} */ (Object.keys(PROGRAMS));

/** Contain daemons and network tools, but are not on the PATH of ordinary users. */
const SYSTEM_DIRECTORIES = ['/usr/local/sbin', '/usr/sbin', '/sbin'];

/** Where `setup-tools.ts` installs the packages of conda-forge. */
export const CONDA_PREFIX = path.resolve(
  import.meta.dirname,
  '../../node_modules/.cache/quorate-conda',
);

/** @param {string} file */
export function isExecutable(file) {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/**
 * The absolute path of an executable, or null.
 *
 * @param {string} name
 */
export function which(name) {
  const directories = [
    ...(process.env['PATH'] ?? '').split(path.delimiter).filter(path.isAbsolute),
    ...SYSTEM_DIRECTORIES,
    path.join(CONDA_PREFIX, 'bin'),
  ];
  return directories.map((directory) => path.join(directory, name)).find(isExecutable) ?? null;
}

/**
 * Standard output and error of a short command, or null when it failed or took over 20 seconds.
 *
 * @param {string} executable
 * @param {readonly string[]} args
 */
export function commandOutput(executable, args) {
  const { status, stdout, stderr } = spawnSync(executable, args, {
    encoding: 'utf8',
    timeout: 20_000,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  return status === 0 ? stdout + stderr : null;
}

/**
 * The exported nginx.conf forwards TCP, which needs the stream module: built in, or a loadable one.
 *
 * @param {string} executable
 */
function nginxDefect(executable) {
  const build = commandOutput(executable, ['-V']) ?? '';
  if (/--with-stream(\s|$)/.test(build)) return null;
  const modules = /--modules-path=(\S+)/.exec(build)?.[1] ?? '/usr/lib/nginx/modules';
  return existsSync(path.join(modules, 'ngx_stream_module.so')) ? null : 'has no stream module';
}

/**
 * Finds a program.
 *
 * @param {ProgramName} name
 * @returns {{ path: string } | { missing: string }} the absolute path, or a sentence that says what
 *   is wrong and what to install
 */
export function findProgram(name) {
  /** @type {Program} */
  const { apt, conda, defect } = PROGRAMS[name];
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
    /** @type {Program} */
    const { conda } = PROGRAMS[name];
    return conda !== undefined && 'missing' in findProgram(name) ? [conda] : [];
  });
}
