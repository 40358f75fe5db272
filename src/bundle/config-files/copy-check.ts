/** The part of `tools/copy.sh` that checks a host before any file is replaced. */
import { isRunningCluster } from '../../design/model/provenance/running-cluster.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { auditPolicyFile } from '../../design/site/api-server-settings.ts';
import type { SiteHost } from '../../design/site/site.ts';
import {
  assignment,
  command,
  defineFunction,
  hereDocument,
  sh,
  shellComments,
} from '../../format/shell.ts';
import { joinFileLines } from '../../format/text.ts';
import { hostNeeds } from '../checks/host-requirements.ts';
import {
  hasRunOnHost,
  kubeVipManifestPath,
  rancherFolder,
} from '../distribution-configs/rancher.ts';
import { etcdEnvPath, etcdUnitPath } from '../etcd/etcd.ts';
import type { BundleFile } from '../exporter.ts';
import { hostsFragment } from '../kubernetes/node-settings.ts';
import { nodeVersionTag } from '../kubernetes/versions.ts';
import { keepalivedConfPath } from '../load-balancer/keepalived.ts';
import { hasAuditPolicy } from '../shell/audit-policy.ts';
import { runningVersionFunction } from '../procedures/running-version.ts';
import { canLoseSomething, lossFunctions } from '../install-script/losses.ts';
import { checksumListPath } from '../zip/checksum-list.ts';

const isRancherFile = (path: string): boolean =>
  /^\/(?:etc\/rancher\/|var\/lib\/rancher\/|etc\/default\/(?:k3s|rke2))/.test(path);

const isExported = (file: string): string => `grep -qs '^# Made by Quorate' ${file}`;

/** The exported files have other paths for the data and the keys, so that member would not start again. */
const leaveOwnEtcd = [
  `elif [ "$1" = ${etcdEnvPath} ] || [ "$1" = ${etcdUnitPath} ]; then`,
  `    ! systemctl cat etcd >/dev/null 2>&1 || ${isExported(etcdEnvPath)} ||`,
  '        echo "Leaves $1 alone, because this host has its own etcd. To change a member, use quorate plan."',
];

/** Ends the check on a host with another name, unless the operator has confirmed `HOST:NAME`. */
const requireName = [
  ...defineFunction('wrong', [
    `id=$host:$(echo "$name" | tr -cd 'a-z0-9._-')`,
    'case ,$drop, in *,"$id",*) return ;; esac',
    'echo "Wrong host: $1"',
    'echo "Losses: $id"',
    'exit 0',
  ]),
  ...hostNeeds.name,
];

/** The kubeadm config of an outdated design would downgrade the cluster when it is next used. */
const checkVersion = defineFunction('check_version TAG', [
  'running=$(running_version)',
  'case ,$1,$drop, in *,"${running:-$1}",*) return ;; esac',
  'if [ "$running" = unknown ]; then',
  '    echo "This master would get the config files for $1, but the image of its API server has no version tag to compare"',
  'else',
  '    echo "This master runs Kubernetes $running, but would get the config files for $1"',
  '    echo "  If the design is outdated, run quorate edit DESIGN --set cluster.kubernetesVersion=${running#v}, and export again. To upgrade the cluster, use quorate plan."',
  'fi',
  'note_outdated "$running"',
]);

/** A master has the host names of its last copy. If more go than come, the design may be an older one. */
const checkHostNames = defineFunction('check_host_names OLD NEW', [
  '[ -e /etc/kubernetes/admin.conf ] && [ -f "$1" ] || return 0',
  `gone=$(awk -v drop=",$drop," '!/^[0-9a-f:]/ { next } NR == FNR { new[$2]; next } { old[$2] } END {`,
  '    for (name in new) balance--; for (name in old) balance++',
  `    for (name in old) if (balance > 0 && !(name in new) && !index(drop, "," name ",")) print name }' "$2" "$1" |`,
  "    tr -cd 'A-Za-z0-9._\\n-' | sort | paste -sd , -)",
  '[ -n "$gone" ] || return 0',
  'echo "$1 would lose hosts that the design does not have: $gone"',
  'echo "  If these hosts are still in the cluster, the design is outdated: add them, and export again."',
  'note_outdated "$gone"',
]);

const outdatedDesignChecks = [
  'note_outdated() { echo Outdated; losses=$losses${losses:+,}$1; }',
  ...runningVersionFunction,
  ...checkVersion,
  ...checkHostNames,
];

const versionCheckLines = (cluster: Cluster, { name, controlPlane }: SiteHost): string[] =>
  controlPlane === undefined || !isPlainKubeadm(cluster)
    ? []
    : [
        `    [ "$1" != ${sh(name)} ] || ${command('echo', 'check_version', nodeVersionTag(cluster, controlPlane.version))}`,
      ];

/**
 * Defines `print_check HOST`, which prints a script for that host. The script changes nothing. It
 * prints “Leaves PATH alone” for each file that is not to be copied, and each loss of the others.
 * Its last line is “Losses: LIST” if there is one, and “Outdated” says that the design seems to be
 * older than the cluster. “Left over: PATH” names a manifest of an earlier
 * export, which a server would apply. `print_name_check HOST` prints only its first part, which says
 * “Wrong host: …” on a host with another name.
 * @param filesByHost the files of each host by their path
 */
export function printCheckFunction(
  topology: Topology,
  filesByHost: ReadonlyMap<SiteHost, ReadonlyMap<string, BundleFile>>,
): string[] {
  const paths = [...new Set([...filesByHost.values()].flatMap((files) => [...files.keys()]))];
  const { installer } = topology.cluster;
  const isRancher = installer === 'k3s' || installer === 'rke2';
  const isRunning = isRancher && isRunningCluster(topology);
  const unwanted = isRancher && !isRunning ? [kubeVipManifestPath(installer)] : [];
  const ofNodes = isRunning ? paths.filter(isRancherFile) : [];
  const ofEtcd = isRunningCluster(topology) && paths.includes(etcdEnvPath);
  const mayStay = [auditPolicyFile, ...ofNodes, ...(ofEtcd ? [etcdEnvPath, etcdUnitPath] : [])];
  const isKubeadm = isPlainKubeadm(topology.cluster);
  const compared = [...mayStay, ...(isKubeadm ? [hostsFragment] : [])];
  const checked = paths.filter((path) => canLoseSomething(path) || compared.includes(path));
  const onHost = [
    ...lossFunctions,
    ...(isKubeadm ? outdatedDesignChecks : []),
    'new=$(mktemp)',
    `trap 'rm "$new"' EXIT`,
    ...(isRunning ? [`is_own() { [ -e "$1" ] && ! ${isExported('"$1"')}; }`] : []),
    ...defineFunction('check_file PATH', [
      'cut -c 2- >"$new"',
      `if [ "$1" = ${auditPolicyFile} ]; then`,
      `    ! ${hasAuditPolicy} || echo "Leaves $1 alone, because this host has its own."`,
      ...(isRunning
        ? [
            `elif echo "$1" | grep -Eq '^/etc/default/|/rancher/' &&`,
            `    { ${hasRunOnHost(installer)} || is_own "$1" || is_own ${rancherFolder(installer)}/config.yaml; }; then`,
            '    echo "Leaves $1 alone, because the cluster is running. To change a node, use quorate plan."',
          ]
        : []),
      ...(ofEtcd ? leaveOwnEtcd : []),
      ...(isKubeadm
        ? [`elif [ "$1" = ${hostsFragment} ]; then`, '    check_host_names "$1" "$new"']
        : []),
      'else',
      '    find_losses "$1" "$new"',
      'fi',
    ]),
    ...unwanted
      .filter((path) => !paths.includes(path))
      .map(
        (path) =>
          `! ${isExported(path)} || echo "Left over: ${path} is from an earlier export, and would start kube-vip. Remove it there. If the cluster is running, use quorate plan instead."`,
      ),
  ];
  return [
    assignment('checked', checked.join(' ')),
    'print_name_check() {',
    `    echo "set -eu; host=$1 drop=$drop"`,
    hereDocument('    cat', joinFileLines(requireName)),
    '}',
    ...shellComments(
      'print_check HOST: prints a script that only reads the files of that host. A colon begins each line of a file, so that no line can end the file.',
    ),
    'print_check() {',
    ...[...filesByHost].flatMap(([{ name }, files]) => requireVips(name, files)),
    '    print_name_check "$1"',
    hereDocument('    cat', joinFileLines(onHost)),
    '    echo "drop=$drop"',
    ...[...filesByHost.keys()].flatMap((at) => versionCheckLines(topology.cluster, at)),
    '    for file in $checked; do',
    '        [ -f "hosts/$1$file" ] || continue',
    `        echo "check_file $file <<'END'"`,
    `        sed 's/^/:/' "hosts/$1$file"`,
    `        printf '\\nEND\\n'`,
    '    done',
    '    # shellcheck disable=SC2016',
    `    echo '[ -z "$losses" ] || echo "Losses: $losses"'`,
    '}',
    '',
    ...refuseLeftovers,
  ];
}

/** An operator who puts an edited keepalived.conf back would give that host the earlier VIP. */
function requireVips(name: string, files: ReadonlyMap<string, BundleFile>): string[] {
  const lines =
    files.get(keepalivedConfPath)?.content.matchAll(/^ +([\da-f.:]+)\/\d+ dev /gm) ?? [];
  const file = `hosts/$1${keepalivedConfPath}`;
  return Array.from(lines).flatMap(([, vip]) => [
    `    [ "$1" != ${sh(name)} ] || [ ! -f "${file}" ] || grep -qwF ${vip} "${file}" ||`,
    `        die "Nothing was copied, because ${file} lacks the VIP ${vip} of the design. Export again, and add only your own sections."`,
  ]);
}

/** A zip that is unpacked over an earlier one leaves the files that only the earlier one has. */
const refuseLeftovers = defineFunction('refuse_leftovers HOST...', [
  `[ -f ${checksumListPath} ] || return 0`,
  `! grep -Eq '^# [0-9a-f]{64} ' ${checksumListPath} || die "Quorate has not finished writing this folder. Export again."`,
  `tr -d '\\r' <${checksumListPath} | cut -c 67- >"$work/.listed"`,
  'left=$(for each; do',
  `    find "hosts/$each" -mindepth 2 -type f ! -name '*~' -exec grep -sl '^[#!] Made by Quorate' {} + || :`,
  'done | grep -vxFf "$work/.listed") || return 0',
  'echo "$left" >&2',
  `die 'Nothing was copied, because these files are from Quorate, but not from this export. Delete them. If you want to copy one, remove its line "Made by Quorate".'`,
]);

/** Checks all hosts in `$chosen`, and stops the script if one has another name or would lose something. */
export const checkChosenHosts = (scriptPath: string): string[] => [
  '# shellcheck disable=SC2086',
  '[ "$kind" = keys ] || refuse_leftovers $chosen',
  'for host in $chosen; do',
  '    if [ "$kind" = keys ]; then',
  '        print_name_check "$host" >"$archive"',
  '    else',
  '        tar -cf - "hosts/$host" >"$archive" || die "Nothing was copied, because hosts/$host cannot be read."',
  '        print_check "$host" >"$archive"',
  '    fi',
  `    as_root "$host" sh 'Nothing was copied, because this host cannot be checked:' <"$archive" >"$work/$host"`,
  `    grep -E ' would |^  [A-Z]' "$work/$host" | sed "s/^/$host: /" >&2`,
  '    sed -n "s/^Wrong host:/$host at $(address_of "$host"):/p" "$work/$host" >&2',
  'done',
  `list_losses() { sed -n 's/^Losses: //p' | tr , '\\n' | sort -u | paste -sd , -; }`,
  `again="sh ${scriptPath}"`,
  '[ "$kind" != keys ] || again="$again --keys"',
  `names=$(for host in $chosen; do ! grep -q '^Wrong host: ' "$work/$host" || cat "$work/$host"; done | list_losses)`,
  'if [ -n "$names" ]; then',
  '    echo "copy.sh: Nothing was copied, because these hosts have other names than in the design. If an address is wrong, correct it in the design, and export again." >&2',
  '    die "Only if you have checked that they are the right hosts, and want to keep their names, run: $again --drop ${drop:+$drop,}$names${1:+ $*}"',
  'fi',
  `! grep -q '^Left over: ' "$work"/* || die "Nothing was copied. Remove these files, and run the script again."`,
  'losses=$(cat "$work"/* | list_losses)',
  `if grep -qx Outdated "$work"/*; then`,
  '    echo "copy.sh: Nothing was copied, because the design does not match the cluster. Update the design as described above, and export again." >&2',
  '    die "Only if you have checked that the design is right, and accept everything listed above, run: $again --drop ${drop:+$drop,}$losses${1:+ $*}"',
  'elif [ -n "$losses" ]; then',
  '    echo "copy.sh: Nothing was copied. To keep these, see the section on hosts in use in OPERATIONS.md." >&2',
  '    die "If you want to lose them all, run: $again --drop ${drop:+$drop,}$losses${1:+ $*}"',
  'fi',
];
