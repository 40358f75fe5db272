import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle, type Unpacked } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

const values = [
  'token=abcdef.0123456789abcdef',
  `ca_cert_hash=sha256:${'1'.repeat(64)}`,
  `certificate_key=${'2'.repeat(64)}`,
].join('\n');

/** Prints a lot, like kubeadm, and marks the node as a master only at the end. */
const kubeadm = `#!/bin/sh
echo "kubeadm $1" >>/run/calls
echo "[preflight] Running pre-flight checks"
until [ -e /run/go ]; do sleep 0.1; done
for line in 1 2 3 4 5 6; do echo "[etcd] $line"; done
mkdir -p /etc/kubernetes
echo >/etc/kubernetes/kubelet.conf
echo "This node has joined the cluster and a new control plane instance was created:"
echo done >/run/marked
`;

describeWith(['namespaces'], 'join.sh', () => {
  let unpacked: Unpacked;
  let overlay = '';
  beforeAll(() => {
    unpacked = unpackBundle(
      topology().stacked(2).kubeVip('10.0.0.9').cluster({ auditLog: true }).build(),
    );
    const at = unpacked.hosts.find(({ name }) => name === 'master-2');
    if (at !== undefined) overlay = unpacked.root(at);
  });
  afterAll(() => {
    unpacked.remove();
  });

  const onMaster = (script: string, root = overlay) =>
    inNetns(
      `mkdir -p /run/bin /etc/kubernetes/manifests; rm -f /var/log/kubeadm-join.log
cat >/run/bin/kubeadm <<'END'
${kubeadm}END
chmod +x /run/bin/kubeadm; PATH=/run/bin:$PATH
values() { echo '${values}'; }
${script}`,
      { overlay: root },
    );

  it('goes on if the connection breaks, and a second run waits for its end', async () => {
    const { stdout, stderr, status } = await onMaster(`
{ values | /etc/kubernetes/kubeadm/join.sh | head -n 1; } &
until [ -e /run/calls ]; do sleep 0.1; done
{ values | /etc/kubernetes/kubeadm/join.sh >/run/second; } &
until grep -qs waiting /run/second; do sleep 0.1; done
touch /run/go
wait
cat /run/second /run/marked /run/calls
ls /etc/kubernetes/manifests
`);
    expect({ status, stderr, lines: stdout.trim().split('\n') }).toEqual({
      status: 0,
      stderr: '',
      lines: [
        '[preflight] Running pre-flight checks',
        'join.sh: another join is under way, waiting for it',
        'join.sh: this host has joined the cluster already',
        'done',
        'kubeadm join',
        'kube-vip.yaml',
      ],
    });
  });

  it.each([
    [3, '[preflight] port 10250 is in use', ''],
    [0, 'This node has joined the cluster', 'kube-vip.yaml\n'],
  ])('has shown all that kubeadm printed when it ends with %i', async (code, line, pods) => {
    // On a busy host, tail starts after kubeadm has ended.
    const { stdout } = await onMaster(`
printf '#!/bin/sh\\nsleep 1\\nexec %s "$@"\\n' "$(command -v tail)" >/run/bin/late
printf '#!/bin/sh\\necho "${line}" >&2\\nexit ${code}\\n' >/run/bin/kubeadm
chmod +x /run/bin/late; mv /run/bin/late /run/bin/tail
status=0; values | /etc/kubernetes/kubeadm/join.sh >/run/shown || status=$?
cat /run/shown; echo "$status"; ls /etc/kubernetes/manifests
`);
    expect(stdout).toBe(`${line}\n${code}\n${pods}`);
  });

  it.each([
    ['Quorate’s first policy', ':', 'peer'],
    ['the same of another export', "sed -i '1s/$/ 2/' $policy", 'peer'],
    ['none', 'rm $policy', 'peer'],
    ['its own', 'echo own >$policy', 'own'],
  ])(
    'gives the peer’s audit policy only to a master without its own: %s',
    async (_, edit, kept) => {
      const { stdout } = await onMaster(`
policy=/etc/kubernetes/audit-policy.yaml; test -s $policy; ${edit}; touch /run/go
{ values; echo "audit_policy=$(echo peer | base64)."; } | /etc/kubernetes/kubeadm/join.sh >/dev/null
cat $policy
`);
      expect(stdout).toBe(`${kept}\n`);
    },
  );

  it('does not join without a file that a flag names', async () => {
    const apiServerOptions = [{ name: 'oidc-ca-file', value: '/etc/corp/ca.crt' }];
    const own = unpackBundle(
      topology().stacked(2).kubeVip('10.0.0.9').cluster({ apiServerOptions }).build(),
    );
    onTestFinished(() => own.remove());
    const { stdout } = await onMaster(
      `touch /run/go
values | /etc/kubernetes/kubeadm/join.sh 2>&1 || ls /run/calls 2>/dev/null || echo 'no join'
install -D /dev/null /etc/corp/ca.crt
values | /etc/kubernetes/kubeadm/join.sh >/dev/null; cat /run/calls`,
      own.root(own.hosts.find(({ name }) => name === 'master-2')!),
    );
    expect(stdout).toMatch(/needs \/etc\/corp\/ca\.crt.*\nno join\nkubeadm join\n$/);
  });

  it('stops kubeadm if it is stopped itself', async () => {
    const { stdout } = await onMaster(`
values >/run/values
/etc/kubernetes/kubeadm/join.sh </run/values >/run/shown &
until grep -qs preflight /run/shown; do sleep 0.1; done
kill $!; wait $! || echo "$?"
touch /run/go; sleep 0.5
ls /run/marked /run/kubeadm-join.?????? /etc/kubernetes/manifests/* 2>/dev/null
`);
    expect(stdout).toBe('1\n');
  });
});
