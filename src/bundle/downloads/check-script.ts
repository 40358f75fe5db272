import { proxyVariables } from '../../design/site/proxy.ts';
import { shellComments, exportVariables, command } from '../../format/shell.ts';
import type { ExportContext, Exporter } from '../exporter.ts';
import { hostScript } from '../install-script/host-script.ts';
import { detectContainerdLines } from './containerd-source.ts';
import { downloadsOf } from '../../design/site/downloads.ts';

export const downloadCheckPath = 'checks/downloads.sh';

/**
 * `checks/downloads.sh`: runs on a host, and tests that it reaches every download source that it
 * needs.
 */
export const downloadCheckExporter: Exporter = {
  id: 'download-check',
  title: { en: 'Download check' },
  export: (context) => {
    if (context.site.hosts.length === 0) return { files: [], notes: [] };
    const content = downloadCheckScript(context);
    return {
      files: [{ path: downloadCheckPath, content, mode: 0o755, syntax: 'shell' }],
      notes: [],
    };
  },
};

/** The bodies of the shell functions that `Download.check` calls, by name. */
const checkFunctions: Readonly<Record<string, readonly string[]>> = {
  reach_own_sources: [
    'if [ "$manager" = apt ]; then',
    '    # Into a temporary folder, so that the host stays as it is.',
    '    mkdir -p "$work/lists/partial" "$work/cache/archives/partial"',
    '    printf \'Dir::State::Lists "%s/lists";\\nDir::Cache "%s/cache";\\n\' "$work" "$work" >"$work/apt.conf"',
    '    export APT_CONFIG="$work/apt.conf"',
    '    set -- apt-get update -qq -o APT::Update::Error-Mode=any -o Acquire::http::Timeout=15 -o Acquire::Retries=0',
    'elif [ "$manager" = dnf ]; then',
    '    set -- dnf makecache -q -y',
    'else',
    '    return 0',
    'fi',
    'said=$("$@" 2>&1) || unreachable "cannot read its own $manager sources: $(echo "$said" | head -n 1)"',
  ],
  reach_packages: [
    'case $manager in',
    '    apt) reach -fL "${1}deb/Release.key" ;;',
    '    dnf) reach -fL "${1}rpm/repodata/repomd.xml.key" ;;',
    'esac',
  ],
  reach_containerd: [
    'if has_containerd || [ -z "$manager" ] || offered_containerd >/dev/null; then return 0; fi',
    'if [ -n "$docker" ]; then reach -fL "$docker/gpg"; else wrong "$no_containerd"; fi',
  ],
  reach_registry: [
    '# Every answer counts, because most registries ask for a token first.',
    'for url; do reach -L "$url"; done',
  ],
  reach_etcd: ['[ -x /usr/local/bin/etcd ] || reach -fL "$1"'],
};

function downloadCheckScript(context: ExportContext): string {
  const { index, site, header } = context;
  const checks = downloadsOf(index).flatMap(({ by, check }) => {
    if (check === undefined) return [];
    const call = command(...check);
    return by === 'hosts' ? call : `case " $* " in *" ${by} "*) ${call} ;; esac`;
  });
  return hostScript(
    [
      header,
      'downloads.sh [nodes] [masters] [etcd]: runs on a host, and asks the sources that a host with ' +
        'these roles needs. Prints a line for each problem. Installs nothing. hosts.sh runs it on every host.',
    ],
    [
      ...exportVariables(proxyVariables(index, site)),
      'failed=0 offline=0',
      'wrong() { echo "$*"; failed=1; }',
      'unreachable() { wrong "$@"; offline=1; }',
      'work=$(mktemp -d)',
      'trap \'rm -rf "$work"\' EXIT',
      'chmod 755 "$work"',
      ...detectContainerdLines(index.topology.cluster),
      ...shellComments('reach OPTIONS URL'),
      'reach() {',
      '    if command -v curl >/dev/null || [ "$manager" != apt ]; then',
      '        said=$(curl -sS -o /dev/null --max-time 15 "$@" 2>&1) && return',
      '    else',
      '        # A small Debian gets curl and the certificates only with the packages.',
      '        rm -f "$work/file"',
      '        said=$(LC_ALL=C /usr/lib/apt/apt-helper -o Acquire::http::Timeout=15 -o Acquire::Retries=0 \\',
      '            download-file "$2" "$work/file" 2>&1) && return',
      '        case $1$said in -L*"  40"[134]" "* | *"No system certificates"*) return 0 ;; esac',
      '        said=$(echo "$said" | sed -n "s/^E: //p")',
      '    fi',
      '    unreachable "cannot reach $2: $(echo "$said" | head -n 1)"',
      '}',
      ...Object.entries(checkFunctions)
        .filter(([name]) => checks.some((line) => line.includes(name)))
        .flatMap(([name, lines]) => [`${name}() {`, ...lines.map((line) => `    ${line}`), '}']),
      ...shellComments('The programs must not read this script as their input.'),
      '{',
      ...[...new Set(checks)].map((line) => `    ${line}`),
      '} </dev/null',
      '[ "$offline" = 0 ] || echo "if this host has no way to the Internet, enter mirrors or an HTTP proxy in the design"',
      'exit "$failed"',
    ],
  );
}
