import { shellComments } from '../../format/shell.ts';

// Source: etcd.io/docs v3.6, op-guide/recovery.

/**
 * Shell lines that exit unless `$time` is within a day of now. The restored revision and cluster
 * token come from `$time`, so an old value would lower the revision.
 */
export const checkTime: readonly string[] = [
  'now=$(date +%s)',
  'case $time in',
  '    "" | 0* | *[!0-9]* | ????????????*) time=0 ;;',
  'esac',
  'if [ "$time" -lt $((now - 86400)) ] || [ "$time" -gt $((now + 86400)) ]; then',
  '    die "TIME must be the current time in seconds, the same on all members: run date +%s once"',
  'fi',
];

/** Requires root, and a readable `$snapshot`. */
export const checkSnapshot: readonly string[] = [
  '[ "$(id -u)" -eq 0 ] || die "must run as root"',
  '[ -r "$snapshot" ] || die "$snapshot cannot be read"',
];

/**
 * Returns shell lines that restore `$snapshot` into `$new`, a folder in `$data`, for member `$name`
 * at `$peer` of `$cluster`. If `$mode` is `--dry-run`, they only print the command and exit.
 */
export function restoreSnapshotLines(program: 'etcdctl' | 'etcdutl'): string[] {
  return [
    ...(program === 'etcdutl'
      ? shellComments('etcdctl 3.6 can no longer restore. It prints its help and reports success.')
      : []),
    `command -v ${program} >/dev/null || die "put ${program} into /usr/local/bin first"`,
    'stamp=$(date -u +%Y%m%dT%H%M%SZ)',
    'new=$data/restored-$stamp',
    `set -- ${program} snapshot restore "$snapshot" --name "$name" \\`,
    '    --initial-cluster "$cluster" --initial-cluster-token "restored-$time" \\',
    '    --initial-advertise-peer-urls "$peer" --data-dir "$new"',
    ...shellComments('The database of a member has no checksum at its end, unlike a snapshot.'),
    'if [ $(($(wc -c <"$snapshot") % 512)) -eq 0 ]; then set -- "$@" --skip-hash-check; fi',
    ...shellComments(
      'Kubernetes waits for revisions above those it has seen. If they went down, as with an older ' +
        'snapshot after a newer one, pods would not start although the API responds. So the new revision ' +
        'comes from the time. It is higher than all earlier ones up to 10,000 writes a second.',
    ),
    'advice=',
    `if ${program} snapshot restore --help 2>&1 | grep -q bump-revision; then`,
    `    revision=$(env -i PATH="$PATH" ${program} snapshot status "$snapshot" -w json |`,
    '        sed -n "s/.*\\"revision\\":\\([0-9]*\\).*/\\1/p")',
    '    [ -n "$revision" ] || die "$snapshot is not a snapshot of etcd"',
    '    set -- "$@" --bump-revision $((time * 10000 - revision)) --mark-compacted',
    'else',
    `    advice=" This ${program} cannot raise the revision: then restart kubelet and kube-proxy on every node, and kube-controller-manager and kube-scheduler on every master."`,
    'fi',
    'if [ "$mode" = --dry-run ]; then',
    '    echo "would run: $*"',
    '    exit 0',
    'fi',
    'mkdir -p "$data"',
    ...shellComments('Leftovers of a failed restore must not fill the disk.'),
    'trap \'rm -rf "$new"\' EXIT',
    ...shellComments('The restore must not use options from the environment.'),
    'env -i PATH="$PATH" "$@"',
  ];
}

/** Replaces the data with the result of {@link restoreSnapshotLines}. The old data stays next to it. */
export const takeRestored: readonly string[] = [
  ...shellComments('Stay within one folder, because it may be a separate disk.'),
  'if [ -e "$data/member" ]; then mv "$data/member" "$data/member.before-$stamp"; fi',
  'mv "$new/member" "$data/member"',
];
