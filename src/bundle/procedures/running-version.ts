import { defineFunction, shellComments } from '../../format/shell.ts';
import { stoppedManifests } from './restart.ts';

const manifests = ['/etc/kubernetes/manifests', stoppedManifests]
  .map((folder) => `${folder}/kube-apiserver.yaml`)
  .join(' ');

/** Defines `running_version`, with which every script reads the Kubernetes version of a master. */
export const runningVersionFunction: readonly string[] = [
  ...shellComments(
    'Prints the version of the API server, “unknown” if its image has none, and nothing on other hosts. ' +
      'It reads the manifest, because the API server can be down, and the kubelet can have another version.',
  ),
  ...defineFunction('running_version', [
    `for manifest in ${manifests}; do`,
    '    [ -e "$manifest" ] || continue',
    String.raw`    tag=$(sed -n 's/^[ -]*image: .*kube-apiserver[^:]*:\(v[0-9]*\.[0-9]*\.[0-9]*\).*/\1/p' "$manifest" | head -n 1)`,
    '    echo "${tag:-unknown}"',
    '    return',
    'done',
  ]),
];
