import { assignment, command, shellComments } from '../../format/shell.ts';

/**
 * This file has the shell lines that init.sh and join.sh share. They run kubeadm only once, and
 * keep it running if the ssh connection breaks.
 */

type Action = 'init' | 'join';

const endings = {
  init: {
    printed: 'control-plane has initialized successfully',
    done: 'this host has created the cluster already',
  },
  join: {
    printed: 'This node has joined the cluster',
    done: 'this host has joined the cluster already',
  },
} as const;

/**
 * Returns shell lines that wait for a running `kubeadm init` or `join`, and exit with 0 if it has
 * already succeeded on this host.
 */
export function kubeadmRunOnceGuard(action: Action): string[] {
  const { printed, done } = endings[action];
  return [
    assignment('log', `/var/log/kubeadm-${action}.log`),
    `exec 9>/run/kubeadm-${action}.lock`,
    `flock -n 9 || { echo "${action}.sh: another ${action} is under way, waiting for it"; flock 9; }`,
    `if [ -e /etc/kubernetes/kubelet.conf ] && grep -q "${printed}" "$log" 2>/dev/null; then`,
    `    echo "${action}.sh: ${done}"`,
    '    exit 0',
    'fi',
  ];
}

/**
 * Runs kubeadm with `$config`, shows its output, and ends the script with its status.
 * @param pods static pods to start after a success: their files and their manifests
 */
export function runKubeadmLines(
  action: Action,
  pods: readonly (readonly [file: string, manifest: string])[],
): string[] {
  const flags = action === 'init' ? ' --skip-token-print' : '';
  return [
    ...shellComments(
      'A node that has left a cluster still has its old pod subnet on this bridge, so no pod would start.',
    ),
    'if [ ! -e /etc/kubernetes/kubelet.conf ] && [ -e /run/flannel/subnet.env ]; then',
    '    ip link delete cni0 2>/dev/null || :',
    '    rm /run/flannel/subnet.env',
    'fi',
    ...shellComments(
      'kubeadm writes to a file, so that it goes on if the connection to this host breaks. Half a master ' +
        'would have an etcd member, but no role and no taint.',
    ),
    '(umask 077 && : >"$log")',
    "trap '' HUP PIPE",
    `kubeadm ${action} --config "$config"${flags} "$@" >"$log" 2>&1 9>&- &`,
    'running=$!',
    'trap \'kill "$running" 2>/dev/null; exit 1\' INT TERM',
    '(trap - HUP PIPE; exec tail -f -n +1 -s 0.2 --pid="$running" "$log") 9>&- &',
    'status=0',
    'wait "$running" || status=$?',
    ...pods.map((pod) => `if [ "$status" = 0 ]; then ${command('cp', ...pod)}; fi`),
    ...shellComments('Frees the lock, and waits until tail has shown the last lines.'),
    'exec 9>&-',
    'wait',
    'exit "$status"',
  ];
}
