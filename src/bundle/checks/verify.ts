import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { shellComments, script } from '../../format/shell.ts';
import type { Exporter } from '../exporter.ts';

/** `checks/verify.sh`: checks the whole bundle with the programs that read it, on any computer. */
export const verifyExporter: Exporter = {
  id: 'verify',
  title: { en: 'Checks' },
  export: ({ header, index }, written) => {
    const hasHosts = written.some(({ path }) => path.startsWith('hosts/'));
    // Omits `verify.sh` if there are no host folders, because it would fail without any.
    if (!hasHosts && !isPlainKubeadm(index.topology.cluster)) return { files: [], notes: [] };
    const hasKeepalived = written.some(({ path }) => path.endsWith('/keepalived.conf'));
    const content = verifyScript(header, hasKeepalived);
    return {
      files: [{ path: 'checks/verify.sh', content, mode: 0o755, syntax: 'shell' }],
      notes: [],
    };
  },
};

const testKeepalived = [
  ...shellComments(
    'keepalived needs the interface and the check scripts of the host. It gets a copy with those of this machine.',
  ),
  '# shellcheck disable=SC2317',
  'test_keepalived() {',
  '    device=$(ip -o link show | awk -F"[:@] *" \'$2 != "lo" { print $2; exit }\')',
  '    copy=$(mktemp) status=0',
  '    sed -E -e "s/(^ *interface| dev) [^ ]+/\\1 ${device:-lo}/" -e \'s#^( *script) .*#\\1 /bin/true#\' \\',
  '        -e \'/^ *user /d\' "$1" >"$copy"',
  '    keepalived -t -f "$copy" || status=$?',
  '    rm -f "$copy"',
  '    return "$status"',
  '}',
];

const checkKeepalived = [
  '    path=$folder/etc/keepalived/keepalived.conf',
  '    if [ -f "$path" ]; then',
  '        command -v keepalived >/dev/null && program=test_keepalived || program=keepalived',
  '        check "$host" "$program" "$path"',
  '    fi',
];

function verifyScript(header: string, hasKeepalived: boolean): string {
  return script(
    [
      header,
      'Checks the files with the programs that use them, for every host or for those named: ' +
        'verify.sh [HOST …]. Changes nothing. Missing programs are listed at the end. ' +
        'For checks that work only on a host, run install.sh --dry-run there.',
    ],
    [
      'cd "$(dirname -- "$0")/.."',
      'failed=0 passed=0 missing=',
      'check() {',
      '    name=$1',
      '    shift',
      '    if ! command -v "$1" >/dev/null; then',
      '        case $missing in *" $1 "*) ;; *) missing="$missing $1 " ;; esac',
      '        return 0',
      '    fi',
      '    if output=$("$@" 2>&1); then',
      '        passed=$((passed + 1))',
      '    else',
      '        failed=$((failed + 1))',
      '        printf \'FAILED %s: %s\\n%s\\n\' "$name" "$*" "$output"',
      '    fi',
      '}',
      ...(hasKeepalived ? testKeepalived : []),
      'if [ "$#" -eq 0 ]; then set -- hosts/*/; fi',
      'for folder in "$@"; do',
      '    folder=hosts/$(basename -- "$folder")',
      '    [ -d "$folder" ] || { echo "verify.sh: no folder $folder" >&2; exit 2; }',
      '    host=$(basename -- "$folder")',
      '    here=$PWD/$folder',
      '    for path in "$folder"/*.sh "$folder"/etc/*/*.sh "$folder"/etc/kubernetes/*/*.sh \\',
      '        "$folder"/usr/local/sbin/*.sh; do',
      '        [ -f "$path" ] || continue',
      '        check "$host" sh -n "$path"',
      '        check "$host" shellcheck -- "$path"',
      '    done',
      '    for path in "$folder"/etc/etcd/pki/*.crt; do',
      '        [ -f "$path" ] || continue',
      '        check "$host" openssl verify -CAfile "$folder/etc/etcd/pki/ca.crt" "$path"',
      '    done',
      '    for path in "$folder"/etc/haproxy/haproxy.cfg "$folder"/etc/kubernetes/node-proxy/haproxy.cfg; do',
      '        if [ -f "$path" ]; then check "$host" haproxy -c -dW -f "$path"; fi',
      '    done',
      ...(hasKeepalived ? checkKeepalived : []),
      ...shellComments('nginx opens its logs and nft talks to the kernel, so both need root.'),
      '    if [ "$(id -u)" -eq 0 ]; then',
      '        for path in "$here"/etc/nginx/nginx.conf "$here"/etc/kubernetes/node-proxy/nginx.conf; do',
      '            if [ -f "$path" ]; then check "$host" nginx -t -c "$path"; fi',
      '        done',
      '        for path in "$folder"/etc/nftables.d/*.nft; do',
      '            if [ -f "$path" ]; then check "$host" nft -c -f "$path"; fi',
      '        done',
      '    fi',
      'done',
      'if [ -x pki/gen-certs.sh ]; then check pki sh -n pki/gen-certs.sh; fi',
      'if [ "$(id -u)" -ne 0 ]; then echo "not root, so nginx and nft files were not checked"; fi',
      'if [ -n "$missing" ]; then echo "not installed here, so not checked with:$missing"; fi',
      'echo "$passed passed, $failed failed"',
      '[ "$failed" -eq 0 ]',
    ],
  );
}
