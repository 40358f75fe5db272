import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { configureContainerd } from '../../src/bundle/install-script/containerd.ts';
import { installFunctions } from '../../src/bundle/install-script/install-functions.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

const registry = 'registry.example.com:5000/k8s';

/** What install.sh defines before these lines. kubeadm prints what it prints without network. */
const before = `${installFunctions}
mkdir -p /run/bin
cat >/run/bin/kubeadm <<'END'
#!/bin/sh
printf '%s\\n' "$5/kube-apiserver:$7" "$5/pause:3.10.1" "$5/etcd:3.6.5-0"
END
chmod +x /run/bin/kubeadm
PATH=/run/bin:$PATH
systemctl() { echo "systemctl $*"; }
`;

describeWith(['namespaces', 'containerd'], 'containerd', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-containerd-'));
  mkdirSync(path.join(folder, 'etc/containerd'), { recursive: true });
  afterAll(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it('takes the pause image from the registry', async () => {
    const lines = configureContainerd({ imageRegistry: registry }, 'v1.34.9').join('\n');
    const { status, stdout, stderr } = await inNetns(
      `${before}${lines}\n${lines}\ncontainerd config dump`,
      { overlay: folder },
    );
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout.match(/systemctl restart containerd/g)).toHaveLength(1);
    expect(stdout).toMatch(
      /sandbox(?:_image)? = ["']registry\.example\.com:5000\/k8s\/pause:3\.10\.1["']/,
    );
    expect(stdout).toContain('SystemdCgroup = true');
    expect(stdout).not.toContain('registry.k8s.io');
  });

  it('finds the network plugins, also if the default config has no line for cgroups', async () => {
    const lines = configureContainerd({}, 'v1.34.9').join('\n');
    const { status, stdout, stderr } = await inNetns(
      `${before}containerd() {
  if [ "$2" != default ]; then command containerd "$@"; return; fi
  command containerd "$@" | sed -e /SystemdCgroup/d -e 's#bin_dir = .*#bin_dir = "/usr/lib/cni"#'
}
${lines}\ncontainerd config dump`,
      { overlay: folder },
    );
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toContain('bin_dir = "/opt/cni/bin"');
    expect(stdout).toContain('SystemdCgroup = true');
  });

  it('asks the mirrors of a registry, in order', async () => {
    const cluster = {
      registryMirrors: ['http://127.0.0.1:5001', 'http://127.0.0.1:5001/v2/cache'].map(
        (url) => `registry.example.com:5000=${url}`,
      ),
    };
    const unpacked = unpackBundle(topology().cluster(cluster).stacked(1).build());
    const lines = configureContainerd(cluster, 'v1.34.9').join('\n');
    const mirror = `require('http').createServer((request, answer) => {
      console.log('asked', request.url); answer.writeHead(404).end() }).listen(5001, '127.0.0.1')`;
    const { stdout } = await inNetns(
      `${before}${lines}\n${lines}
containerd config dump | grep -A1 'registry]'
cp -r ${unpacked.folder}/hosts/master-1/etc/containerd/certs.d /etc/containerd/
${process.execPath} -e "${mirror}" &
printf 'version = 2\\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]\\n' >/run/config.toml
containerd --config /run/config.toml --root /run/root >/dev/null 2>&1 &
until ss -Hltn | grep -q 5001 && ctr version >/dev/null 2>&1; do sleep 0.1; done
ctr images pull --hosts-dir /etc/containerd/certs.d registry.example.com:5000/app:1 >/dev/null 2>&1 || true
`,
      { overlay: folder },
    );
    unpacked.remove();
    expect(stdout.match(/systemctl restart containerd/g)).toHaveLength(1);
    expect(stdout).toMatch(/config_path = ["']\/etc\/containerd\/certs\.d/);
    expect(stdout.match(/(?<=^asked )[^?]+/gm)).toEqual([
      '/v2/app/manifests/1',
      '/v2/cache/app/manifests/1',
    ]);
  });
});
