import { shellComments, script } from '../../format/shell.ts';
import type { BundleFile, Exporter } from '../exporter.ts';
import { kubeadmFolder } from '../shell/remote.ts';

export const testPods = {
  name: 'quorate-test',
  start: 'checks/start-pods.sh',
  ask: 'checks/resolve-in-pod.sh',
} as const;

/**
 * Scripts that test that pods work on every node. They use the `pause` image, because a host
 * without Internet access may have no other.
 */
export const testPodsExporter: Exporter = {
  id: 'test-pods',
  title: { en: 'Test pods' },
  export: ({ header, site }) => {
    const scriptFile = (path: string, about: string, lines: readonly string[]): BundleFile => ({
      path,
      content: script([header, `${about} From your machine: ./on HOST <${path}`], lines),
      mode: 0o755,
      syntax: 'shell',
    });
    const files = [
      scriptFile(testPods.start, 'Runs on a master, and starts a pod on each node.', [start]),
      scriptFile(testPods.ask, 'Runs on a node, and resolves a name as its test pod would.', ask),
    ];
    return { files: site.controlPlanes.length === 0 ? [] : files, notes: [] };
  },
};

const start = `image=$(kubeadm config images list --config ${kubeadmFolder}/init.yaml | grep /pause:)
KUBECONFIG=/etc/kubernetes/admin.conf kubectl apply -f - <<END
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: ${testPods.name}, namespace: kube-system }
spec:
  selector:
    matchLabels: { app: ${testPods.name} }
  template:
    metadata:
      labels: { app: ${testPods.name} }
    spec:
      automountServiceAccountToken: false
      tolerations: [{ operator: Exists }]
      containers:
        - name: pause
          image: "$image"
          env: [{ name: QUORATE_TEST_POD, value: "yes" }]
END`;

const ask = [
  ...shellComments(
    'The image has no shell, so a program of the host asks, with the network and the DNS settings of the pod.',
  ),
  'pod=$(grep -lszx QUORATE_TEST_POD=yes /proc/[0-9]*/environ | head -n 1)',
  '[ -n "$pod" ] || { echo "no test pod runs on this node"; exit 1; }',
  'pod=${pod%/environ} settings=$(mktemp)',
  'trap \'rm -f "$settings"\' EXIT',
  'cat "$pod/root/etc/resolv.conf" >"$settings"',
  'name=kubernetes.default.$(sed -n \'s/^search kube-system\\.\\([^ ]*\\).*/\\1/p\' "$settings").',
  'for _ in 1 2 3 4 5 6; do',
  '    # shellcheck disable=SC2016',
  '    nsenter --net="$pod/ns/net" unshare --mount sh -c \\',
  '        \'mount --bind "$1" /etc/resolv.conf && getent -s dns hosts "$2"\' sh "$settings" "$name" && exit',
  '    sleep 5',
  'done',
  'echo "the test pod cannot resolve $name with $(grep ^nameserver "$settings")"',
  'exit 1',
];
