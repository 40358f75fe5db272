import { command, comments, hereDocument, script } from '../../format/shell.ts';
import type { ExportContext, Exporter } from '../exporter.ts';

/** `tools/collect.sh`: copies the files of the running hosts, for a comparison with the design. */
export const collectExporter: Exporter = {
  id: 'collect',
  title: { en: 'Files of running hosts' },
  export: (context) => {
    if (context.site.hosts.length === 0) return { files: [], notes: [] };
    const content = collectScript(context);
    return {
      files: [{ path: 'tools/collect.sh', content, mode: 0o755, syntax: 'shell' }],
      notes: [],
    };
  },
};

/**
 * Runs on the host. Prints each file below a line with its path, and puts a space before its own
 * lines. Replaces only whole values at known keys, so that each file keeps its syntax.
 */
const onHost = (files: readonly string[]): string => `for file in ${files.join(' ')}; do
    [ -f "$file" ] || continue
    echo "file $file"
    sed -E -e 's/^([[:space:]]*(auth_pass|stats[[:space:]]+auth)[[:space:]]+).*/\\1removed/' \\
        -e 's/^([[:space:]]*user[[:space:]].*password[[:space:]]+)[^[:space:]]+/\\1removed/' \\
        -e 's/(([Tt]oken|certificateKey): +).+/\\1removed/' \\
        -e 's#(://[^/:@ ]*:)[^/@ ]+@#\\1removed@#' -e 's/^/ /' "$file"
done
`;

/** The files of the programs in the design. */
function filesOf({ index, site }: ExportContext): readonly string[] {
  const software = new Set(index.loadBalancers.map((each) => each.software));
  return [
    ...(software.has('haproxy') ? ['/etc/haproxy/haproxy.cfg'] : []),
    ...(software.has('nginx') ? ['/etc/nginx/nginx.conf'] : []),
    ...(index.topology.endpoints.some(({ kind }) => kind === 'vip')
      ? ['/etc/keepalived/*.conf', '/etc/keepalived/*.sh']
      : []),
    ...(site.hosts.some(({ etcd }) => etcd !== undefined)
      ? ['/etc/etcd/etcd.env', '/etc/systemd/system/etcd.service']
      : []),
    ...(index.topology.endpoints.some(({ kind }) => kind === 'node-proxy')
      ? ['/etc/kubernetes/node-proxy/*.cfg', '/etc/kubernetes/node-proxy/*.conf']
      : []),
    '/etc/kubernetes/kubeadm/*.yaml',
  ];
}

function collectScript(context: ExportContext): string {
  const { site, header } = context;
  return script(
    [
      header,
      'collect.sh [FOLDER]: copies the config files of all hosts to FOLDER, or to “running”. Removes ' +
        'passwords and tokens at known keys. Your own scripts can contain others, so do ' +
        'not commit the folder. Changes nothing on the hosts. Then compare them with the design: ' +
        'quorate diff topology.json running',
    ],
    [
      'umask 077',
      'folder=${1:-running}',
      'failed=0',
      'ask() {',
      hereDocument('"$(dirname -- "$0")/../on" "$1"', onHost(filesOf(context))),
      '}',
      ...comments('collect NAME'),
      'collect() {',
      '    name=$1 target=',
      '    if ! said=$(ask "$name"); then',
      '        echo "$name: not collected" >&2',
      '        failed=1',
      '        return 0',
      '    fi',
      '    while IFS= read -r line; do',
      '        case $line in',
      '            "file "*..*) target=/dev/null ;;',
      '            "file /etc/"*)',
      '                target=$folder/$name${line#file }',
      '                mkdir -p -- "${target%/*}"',
      '                : >"$target"',
      '                ;;',
      '            " "*) printf \'%s\\n\' "${line# }" >>"$target" ;;',
      '        esac',
      '    done <<END',
      '$said',
      'END',
      '    echo "$name: collected"',
      '}',
      ...site.hosts.map((at) => command('collect', at.name)),
      'exit "$failed"',
    ],
  );
}
