import { expect, it, onTestFinished } from 'vitest';
import { containerdVariables } from '../../src/bundle/install-script/containerd.ts';
import { installFunctions } from '../../src/bundle/install-script/install-functions.ts';
import type { Cluster } from '../../src/design/model/topology.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

/**
 * Runs the lines of install.sh for containerd twice, on a host with the config of Debian's package.
 * `before` and `after` are shell code.
 */
function configureTwice(settings: Partial<Cluster>, before: string, after: string) {
  const design = topology()
    .cluster({ kubernetesVersion: '1.34.9', ...settings })
    .stacked(1)
    .build();
  const { folder, hosts, root, remove } = unpackBundle(design);
  onTestFinished(remove);
  const [at] = hosts;
  if (at === undefined) throw new Error('no host');
  const lines = [...containerdVariables(design.cluster, at), 'configure_containerd'].join('\n');
  return inNetns(
    `${installFunctions}
systemctl() { echo "systemctl $*"; }
cd ${folder}/${at.folder}
printf 'version = 2\\n[plugins."io.containerd.grpc.v1.cri".cni]\\nbin_dir = "/usr/lib/cni"\\n' >/etc/containerd/config.toml
${before}\n${lines}\n${lines}\n${after}`,
    { overlay: root(at) },
  );
}

describeWith(['namespaces', 'containerd'], 'containerd', () => {
  it('takes its settings and the pause image from the file of the bundle', async () => {
    const imageRegistry = 'registry.example.com:5000/k8s';
    const { status, stdout, stderr } = await configureTwice(
      { imageRegistry },
      '',
      'containerd config dump',
    );
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout.match(/systemctl restart containerd/g)).toHaveLength(1);
    expect(stdout).toMatch(
      /sandbox(?:_image)? = ["']registry\.example\.com:5000\/k8s\/pause:3\.10\.1["']/,
    );
    expect(stdout).toMatch(/bin_dir = ["']\/opt\/cni\/bin/);
    expect(stdout).toMatch(/runtime_type = ["']io\.containerd\.runc\.v2/);
    expect(stdout).toContain('SystemdCgroup = true');
    expect(stdout).not.toContain('registry.k8s.io');
  });

  it('keeps the config of a node that runs', async () => {
    const { stdout } = await configureTwice(
      {},
      ': >/etc/kubernetes/kubelet.conf',
      'cat /etc/containerd/config.toml',
    );
    expect(stdout).toContain('/usr/lib/cni');
    expect(stdout).not.toContain('systemctl');
  });

  it('asks the mirrors of a registry, in order', async () => {
    const cluster = {
      registryMirrors: ['http://127.0.0.1:5001', 'http://127.0.0.1:5001/v2/cache'].map(
        (url) => `registry.example.com:5000=${url}`,
      ),
    };
    const mirror = `require('http').createServer((request, answer) => {
      console.log('asked', request.url); answer.writeHead(404).end() }).listen(5001, '127.0.0.1')`;
    const { stdout } = await configureTwice(
      cluster,
      '',
      `containerd config dump | grep -A1 'registry]'
${process.execPath} -e "${mirror}" &
printf 'version = 2\\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]\\n' >/run/config.toml
containerd --config /run/config.toml --root /run/root >/dev/null 2>&1 &
until ss -Hltn | grep -q 5001 && ctr version >/dev/null 2>&1; do sleep 0.1; done
ctr images pull --hosts-dir /etc/containerd/certs.d registry.example.com:5000/app:1 >/dev/null 2>&1 || true
`,
    );
    expect(stdout.match(/systemctl restart containerd/g)).toHaveLength(1);
    expect(stdout).toMatch(/config_path = ["']\/etc\/containerd\/certs\.d/);
    expect(stdout.match(/(?<=^asked )[^?]+/gm)).toEqual([
      '/v2/app/manifests/1',
      '/v2/cache/app/manifests/1',
    ]);
  });
});
