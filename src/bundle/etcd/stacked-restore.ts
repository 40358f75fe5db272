import { assignment, shellComments } from '../../format/shell.ts';
import { urlHost, type SiteHost } from '../../design/site/site.ts';
import { hostScript } from '../install-script/host-script.ts';
import { startMaster, stoppedManifests } from '../procedures/restart.ts';
import { checkSnapshot, checkTime, restoreSnapshotLines, takeRestored } from './restore-lines.ts';
import { etcdFolderOf } from '../shell/etcd-folder.ts';

const manifests = '/etc/kubernetes/manifests';

/** Lists running etcd and kube-apiserver containers. On a stopped master, the output is empty. */
const stillRunning = 'crictl ps --quiet --name "^(etcd|kube-apiserver)$"';

/**
 * The restore script for stacked etcd. It works like that for external members, but with the names
 * and addresses that kubeadm uses, and with the kubelet instead of systemd.
 */
export function stackedRestoreScript(header: string, masters: readonly SiteHost[]): string {
  const members = masters.flatMap(({ name, address }) =>
    address === undefined ? [] : `${name}=https://${urlHost(address)}:2380`,
  );
  return hostScript(
    [
      header,
      'etcd-restore.sh SNAPSHOT TIME [--dry-run] [MASTER...]: stops etcd and kube-apiserver on this ' +
        'master and replaces the etcd data with a snapshot. Use it only after a permanent loss of quorum. ' +
        'Run it on all masters with the same snapshot and the same TIME, which `date +%s` prints. If some ' +
        'masters are lost, list the remaining ones, the same on each. The old data is kept next to the new ' +
        'data. To return to it, restore its snap/db in the same way. Never move the old folder back.',
      `When it has finished on all masters, run this on each: ${startMaster}`,
    ],
    [
      'die() { echo "etcd-restore.sh: $*" >&2; exit 1; }',
      '[ $# -ge 2 ] || die "usage: etcd-restore.sh SNAPSHOT TIME [--dry-run] [MASTER...]"',
      "snapshot=$1 time=$2 mode='' chosen=''",
      'shift 2',
      ...checkTime,
      assignment('members', members.join(' ')),
      'for master; do',
      '    case " --dry-run= $members" in',
      '        *" $master="*) ;;',
      '        *) die "$master is not one of the masters: $members" ;;',
      '    esac',
      '    if [ "$master" = --dry-run ]; then mode=$master; else chosen="$chosen $master"; fi',
      'done',
      'cluster=',
      'for member in $members; do',
      '    case "$chosen " in',
      '        " " | *" ${member%%=*} "*) cluster=$cluster${cluster:+,}$member ;;',
      '    esac',
      'done',
      ...checkSnapshot,
      `manifests=${manifests} stopped=${stoppedManifests} data=${etcdFolderOf(masters[0])}`,
      ...shellComments('Already moved if this is not the first attempt.'),
      'manifest=$manifests/etcd.yaml',
      '[ -e "$manifest" ] || manifest=$stopped/etcd.yaml',
      '[ -r "$manifest" ] || die "$manifests/etcd.yaml is missing: kubeadm runs no etcd here"',
      'name=$(sed -n "s/^ *- --name=//p" "$manifest")',
      'peer=$(sed -n "s/^ *- --initial-advertise-peer-urls=//p" "$manifest")',
      'case ",$cluster," in',
      '    *",$name=$peer,"*) ;;',
      '    *) die "the member here is $name=$peer, and the new cluster would be $cluster" ;;',
      'esac',
      ...restoreSnapshotLines('etcdutl'),
      ...shellComments('The kubelet stops pods whose manifest is gone.'),
      'mkdir -p "$stopped"',
      'for each in etcd kube-apiserver; do',
      '    if [ -e "$manifests/$each.yaml" ]; then mv "$manifests/$each.yaml" "$stopped/"; fi',
      'done',
      'tries=0',
      `until running=$(${stillRunning}) && [ -z "$running" ]; do`,
      '    tries=$((tries + 1))',
      '    if [ "$tries" -gt 120 ]; then',
      '        mv "$stopped"/*.yaml "$manifests/"',
      '        die "etcd or kube-apiserver did not stop within two minutes: nothing was replaced"',
      '    fi',
      '    sleep 1',
      'done',
      ...takeRestored,
      'chown -R --reference="$data" "$data/member"',
      `echo "restored: when all masters are restored, start each one with: ${startMaster}$advice"`,
    ],
  );
}
