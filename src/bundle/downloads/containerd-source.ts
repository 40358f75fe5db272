import { assignment, shellComments } from '../../format/shell.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { dockerRepositoryUrl, oldestContainerd } from '../../design/site/package-source.ts';

/**
 * Returns shell code that the installation and its check share. It sets `manager` (apt, dnf or
 * empty), `docker` (Docker's repository for this OS, or empty) and the error message
 * `no_containerd`, and defines `has_containerd` and `offered_containerd`.
 */
export function detectContainerdLines(cluster: Cluster): string[] {
  const source = dockerRepositoryUrl(cluster);
  const advice =
    source === undefined
      ? 'enter a containerd source in the design, or add a source that has it'
      : 'add a source that has it';
  return [
    assignment('oldest_containerd', oldestContainerd(cluster)),
    "ID='' manager='' docker=''",
    ...shellComments('shellcheck source=/dev/null'),
    '. /etc/os-release',
    'if [ "$ID" = debian ] || [ "$ID" = ubuntu ]; then',
    '    manager=apt',
    'elif command -v dnf >/dev/null; then',
    '    manager=dnf',
    'fi',
    ...shellComments(
      'Docker has no packages for other systems, such as openEuler, Kylin or Amazon Linux.',
    ),
    assignment('advice', advice),
    'case $ID in',
    '    debian | ubuntu | rhel | fedora) docker_folder=$ID ;;',
    '    centos | rocky | almalinux | ol) docker_folder=centos ;;',
    `    *) docker_folder='' advice="install containerd yourself, with runc and its systemd unit, because Docker has no package for $ID" ;;`,
    'esac',
    assignment('docker_source', source ?? ''),
    '[ -z "$docker_source" ] || [ -z "$docker_folder" ] || docker=$docker_source/$docker_folder',
    'no_containerd="the $manager sources of this host have no containerd $oldest_containerd or later: $advice"',
    ...shellComments('Whether the first version in the input is new enough for containerd.'),
    'is_new() {',
    '    found=$(grep -Eo "[0-9]+[.][0-9]+[.][0-9]+" | head -n 1)',
    '    [ -n "$found" ] && printf \'%s\\n\' "$oldest_containerd" "$found" | sort -C -V',
    '}',
    'has_containerd() { containerd --version 2>/dev/null | is_new; }',
    ...shellComments(
      'Prints the name of a package in the sources of this host that is new enough.',
    ),
    'offered_containerd() {',
    '    for name in containerd.io containerd; do',
    '        if case $manager in',
    '            apt) LC_ALL=C apt-cache policy "$name" | sed -n "s/^ *Candidate: //p" ;;',
    '            dnf) dnf repoquery -q -y --latest-limit 1 --queryformat "%{version} " "$name" ;;',
    '        esac | is_new; then echo "$name"; return 0; fi',
    '    done',
    '    return 1',
    '}',
  ];
}
