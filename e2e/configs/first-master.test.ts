import { cpSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { kubeletProxyCheck } from '../../src/bundle/install-script/names.ts';
import { initScript } from '../../src/bundle/kubernetes/init-script.ts';
import { topology, type TopologyBuilder } from '../../src/testing/topology-builder.ts';
import { interfacesOf, unpackBundle } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

/** kubeadm reports what it finds, and ends when the test lets it. */
const host = `
mkdir -p /run/bin /etc/cloud/templates /etc/kubernetes/manifests
echo '127.0.1.1 {{fqdn}}' >/etc/cloud/templates/hosts.debian.tmpl
for name in systemctl modprobe sysctl kubelet; do printf '#!/bin/sh\\necho "%s $*" >>/run/calls\\n' $name >/run/bin/$name; done
cat >/run/bin/kubeadm <<'END'
#!/bin/sh
echo "kubeadm $1: umask $(umask), proxy \${https_proxy:-none}" >>/run/kubeadm
grep -hso 'path: .*admin.conf' /etc/kubernetes/manifests/kube-vip.yaml | tail -n 1 >>/run/kubeadm
touch /etc/kubernetes/kubelet.conf /etc/kubernetes/manifests/kube-apiserver.yaml
echo '[preflight]'
until [ -e /run/go ]; do sleep 0.1; done
[ ! -e /run/fail ] || exit 3
echo 'Your Kubernetes control-plane has initialized successfully!'
END
chmod +x /run/bin/*
PATH=/run/bin:$PATH
install() { /root/bundle/install.sh "$@" >/run/said 2>&1; }
after_reboot() { awk '/ api[.]/ { print $1 }' /etc/cloud/templates/hosts.debian.tmpl | xargs; }
install || cat /run/said
`;

async function onHost(design: TopologyBuilder, name: string, script: string): Promise<string[]> {
  const unpacked = unpackBundle(design.build());
  try {
    const at = unpacked.hosts.find((each) => each.name === name);
    if (at === undefined) throw new Error(`no host ${name}`);
    const overlay = path.join(unpacked.folder, '../host');
    for (const top of ['etc', 'usr', 'var'])
      mkdirSync(path.join(overlay, top), { recursive: true });
    cpSync(path.join(unpacked.folder, at.folder), path.join(overlay, 'root/bundle'), {
      recursive: true,
    });
    const { stdout } = await inNetns('unshare --uts sh -c "$SCRIPT" 2>&1', {
      overlay,
      interfaces: interfacesOf(at),
      env: { SCRIPT: `hostname ${name}${host}${script}` },
    });
    return stdout.trim().split('\n');
  } finally {
    unpacked.remove();
  }
}

const proxies = () => topology().stacked(3).workers(1).nodeProxy();

describeWith(['namespaces', 'nft'], 'the files of a node', () => {
  it.each([
    ['master-1', '10.0.0.12 10.0.0.13', '10.0.0.11'],
    ['master-2', '10.0.0.11 10.0.0.13', '10.0.0.12'],
  ])('let %s join the others, or create the cluster', async (name, others, own) => {
    const lines = await onHost(
      proxies(),
      name,
      `after_reboot; touch /run/go; ${initScript} >/dev/null; after_reboot; install; after_reboot`,
    );
    expect(lines).toEqual([others, own, own]);
  });

  it('create the cluster once, also if the connection breaks', async () => {
    const lines = await onHost(
      topology().stacked(2).kubeVip('10.0.0.9'),
      'master-1',
      `${initScript} | head -n 1 &
until [ -e /run/kubeadm ]; do sleep 0.1; done
${initScript} >/run/second &
until grep -qs waiting /run/second; do sleep 0.1; done
touch /run/go; wait
tail -n 1 /run/second; cat /run/kubeadm
cmp /etc/kubernetes/kubeadm/kube-vip.yaml /etc/kubernetes/manifests/kube-vip.yaml`,
    );
    expect(lines).toEqual([
      '[preflight]',
      'init.sh: this host has created the cluster already',
      'kubeadm init: umask 0022, proxy none',
      'path: /etc/kubernetes/super-admin.conf',
    ]);
  });

  it('ask for a roll back after a failed kubeadm init', async () => {
    const lines = await onHost(
      proxies(),
      'master-1',
      `touch /run/go /run/fail; ${initScript} >/dev/null; echo $?; ${initScript}; echo $?`,
    );
    expect(lines).toEqual(['3', expect.stringContaining('roll this step back first'), '1']);
  });

  it('remove the bridge of an earlier membership, but not that of a node that runs', async () => {
    const attempt = `ip link add cni0 type bridge; touch /run/flannel/subnet.env
${initScript} >/dev/null; ip -o link | grep -c cni0`;
    const script = `touch /run/go; mkdir /run/flannel; ${attempt}; ${attempt}`;
    expect(await onHost(proxies(), 'master-1', script)).toEqual(['0', '1']);
  });

  it('move the kubelet of a new worker to its proxy, once', async () => {
    const listen = `require('net').createServer().listen(6443, process.argv[1])`;
    const connect = `require('net').connect(6443, process.argv[1])`;
    const lines = await onHost(
      proxies(),
      'worker-1',
      `mkdir /run/real; ln -s ${process.execPath} /run/real/kubelet
ip address add 10.0.0.11/32 dev lo
kubelet_to() {
  /run/real/kubelet -e "process.title = 'kubelet'; ${connect}" "$1" & kubelet=$!
  until ss -Htn state established "dst $1:6443" | grep -q .; do sleep 0.1; done
}
for address in 10.0.0.11 127.0.0.1; do ${process.execPath} -e "${listen}" $address & done
until [ "$(ss -Hltn | grep -c 6443)" = 2 ]; do sleep 0.1; done
report() { install; grep -c 'restart kubelet' /run/calls; ${kubeletProxyCheck(6443)}; echo "proxy $?"; }
cp /etc/kubernetes/kubeadm/node-proxy.yaml /etc/kubernetes/manifests/
kubelet_to 10.0.0.11; report; after_reboot
kill $kubelet; wait $kubelet 2>/dev/null; kubelet_to 127.0.0.1; report`,
    );
    expect(lines).toEqual(['1', 'proxy 1', '127.0.0.1', '1', 'proxy 0']);
  });

  it('pass --check only while the host has them', async () => {
    const lines = await onHost(
      proxies(),
      'master-1',
      `: >/run/calls; install --check; echo $?
echo 'vm.swappiness = 1' >>/etc/sysctl.d/90-k8s.conf; install --check; echo $?
grep 'would install' /run/said; grep -c systemctl /run/calls`,
    );
    expect(lines).toEqual(['0', '1', 'install.sh: would install /etc/sysctl.d/90-k8s.conf', '0']);
  });
});
