import { proxyFile } from '../../design/site/proxy.ts';
import { command, defineFunction, shellComments } from '../../format/shell.ts';
import { aptInstall, defineAptUpdate } from '../shell/package-source.ts';
import { nginxStreamPackages } from '../load-balancer/nginx-forwarding.ts';

interface Program {
  /** A command that succeeds if the host has the program. */
  readonly found: string;
  /** Its package on Debian and Ubuntu. */
  readonly deb: string;
  /**
   * Its package on RHEL and compatible systems. A path stands for any package that contains the
   * file.
   */
  readonly rpm: string;
}

const programOnPath = (name: string, deb: string, rpm = deb): Program => ({
  found: `command -v ${name} >/dev/null`,
  deb,
  rpm,
});

const serviceProgram = (name: string): Program => ({
  found: command('has_service', name),
  deb: name,
  rpm: name,
});

/**
 * Programs that install.sh and the installed files need, and that a small system can lack. What
 * counts is the program, not the package: a removed package can still be listed, and another one can
 * contain the program, such as `curl-minimal`.
 */
const programs = {
  cmp: programOnPath('cmp', 'diffutils'),
  ip: programOnPath('ip', 'iproute2', 'iproute'),
  sysctl: programOnPath('sysctl', 'procps', 'procps-ng'),
  modprobe: programOnPath('modprobe', 'kmod'),
  useradd: programOnPath('useradd', 'passwd', 'shadow-utils'),
  tar: programOnPath('tar', 'tar'),
  curl: programOnPath('curl', 'curl', '/usr/bin/curl'),
  semanage: programOnPath('semanage', 'policycoreutils-python-utils'),
  // Tests the full path, because the firewall unit starts nft by that path.
  nft: { found: '[ -x /usr/sbin/nft ]', deb: 'nftables', rpm: 'nftables' },
  keepalived: serviceProgram('keepalived'),
  haproxy: serviceProgram('haproxy'),
  nginx: serviceProgram('nginx'),
  'nginx-stream': {
    found: 'has_stream_module',
    ...nginxStreamPackages,
  },
} as const satisfies Readonly<Record<string, Program>>;

export type ProgramName = keyof typeof programs;

const installPackages: readonly string[] = [
  'manager=',
  'for name in dnf apt-get; do',
  '    if command -v "$name" >/dev/null; then manager=$name; fi',
  'done',
  ...shellComments('package DEB RPM: the name of a package on this system.'),
  'package() { if [ "$manager" = dnf ]; then echo "$2"; else echo "$1"; fi; }',
  ...defineAptUpdate,
  'install_packages() (',
  '    if [ "$#" -eq 0 ]; then exit 0; fi',
  '    # Only downloads use the proxy.',
  '    set -a',
  '    # shellcheck source=/dev/null',
  `    if [ -e .${proxyFile} ]; then . .${proxyFile}; fi`,
  '    case $manager in',
  '        apt-get)',
  '            export DEBIAN_FRONTEND=noninteractive',
  '            run apt_update',
  '            # A removed package can have left config files. Keep them without a question.',
  `            run ${aptInstall} --no-install-recommends -o Dpkg::Options::=--force-confold "$@"`,
  '            ;;',
  '        dnf) run dnf install -y "$@" ;;',
  '        *)',
  '            say "found neither apt-get nor dnf. Install these packages yourself: $*"',
  '            [ "$dry_run" = yes ] || exit 1',
  '            ;;',
  '    esac',
  ')',
];

const hasService: readonly string[] = [
  ...shellComments('has_service NAME: whether the program and its unit are installed.'),
  'has_service() {',
  '    command -v "$1" >/dev/null || return 1',
  '    for folder in /etc /usr/lib /lib; do',
  '        if [ -e "$folder/systemd/system/$1.service" ]; then return 0; fi',
  '    done',
  '    return 1',
  '}',
];

const hasStreamModule: readonly string[] = [
  ...shellComments(
    'Some packages of NGINX contain the stream module, others need a second package.',
  ),
  'has_stream_module() {',
  '    case "$(nginx -V 2>&1) " in *"--with-stream "*) return 0 ;; esac',
  '    for module in /usr/lib*/nginx/modules/ngx_stream_module.so; do',
  '        if [ -e "$module" ]; then return 0; fi',
  '    done',
  '    return 1',
  '}',
];

/** Defines `install_missing`, which installs the packages of those programs that the host lacks. */
export const packageFunctions: readonly string[] = [
  ...installPackages,
  ...hasService,
  ...hasStreamModule,
  ...defineFunction('install_missing PROGRAM...', [
    '# The loop replaces the arguments with the packages of the missing programs.',
    'for program; do',
    '    shift',
    '    case $program in',
    ...Object.entries(programs).map(([program, { found, deb, rpm }]) => {
      const name = deb === rpm ? deb : { code: `"$(${command('package', deb, rpm)})"` };
      return `        ${program}) ${found} || ${command('set', '--', { code: '"$@"' }, name)} ;;`;
    }),
    '    esac',
    'done',
    'install_packages "$@"',
  ]),
];

export const rpmPackageOf = (name: ProgramName): string => programs[name].rpm;

export const installMissingCommand = (...names: readonly ProgramName[]): string =>
  command('install_missing', ...names);
