import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { planWithTexts } from '../../src/testing/plans/planned.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

const design = (kubernetesVersion: string, mirror: string) =>
  topology()
    .cluster({ kubernetesVersion, packageSource: `http://127.0.0.1:8080/${mirror}` })
    .stacked(1)
    .build();

/** Two mirrors with signed, empty packages, and a source of the system with containerd. */
const sources = `
set -eu
export HOME=/run/home
mkdir -p $HOME /run/bin /run/www /etc/yum.repos.d
gpg -q --batch --passphrase '' --quick-generate-key packages@example.com rsa2048 sign 2>/dev/null
repository() {
  folder=/run/www/$1 versions=$2
  shift 2
  for version in $versions; do for name; do
    printf 'Name: %s\\nVersion: %s\\nRelease: 1.1\\nSummary: -\\nLicense: MIT\\nBuildArch: noarch\\n%%description\\n%%files\\n' \\
      "$name" "$version" >/run/package.spec
    rpmbuild --quiet -bb --define "_rpmdir $folder" /run/package.spec
  done; done
  rpmsign --addsign --define "__gpg $(command -v gpg)" --define '_gpg_name packages@example.com' $folder/noarch/*.rpm
  createrepo_c -q $folder
  gpg --armor --export >$folder/repodata/repomd.xml.key
} >/dev/null 2>&1
repository old/core:/stable:/v1.35/rpm '1.35.2 1.35.3' kubelet kubeadm kubectl cri-tools
repository new/core:/stable:/v1.36/rpm 1.36.2 kubeadm kubelet kubectl
repository part/core:/stable:/v1.36/rpm 1.36.2 kubeadm
mkdir /run/www/new/core:/stable:/v1.35
cp -r /run/www/old/core:/stable:/v1.35/rpm /run/www/new/core:/stable:/v1.35/
repository system '1.6.0 2.1.4' containerd.io
printf '[system]\\nname=System\\nbaseurl=http://127.0.0.1:8080/system\\ngpgcheck=0\\n' >/etc/yum.repos.d/system.repo
(cd /run/www && exec python3 -m http.server --bind 127.0.0.1 8080 >/dev/null 2>&1) &
until ss -Hltn | grep -q 8080; do sleep 0.1; done
for name in systemctl swapoff containerd; do printf '#!/bin/sh\\n' >/run/bin/$name; done
printf '#!/bin/sh\\nwhile [ "$1" = -F ]; do shift 2; done\\nshift\\nexec sh -c "$*"\\n' >/run/bin/ssh
chmod +x /run/bin/*
PATH=/run/bin:$PATH
installed() { echo "installed: $(rpm -q --qf '%{name}-%{version} ' containerd.io kubelet kubeadm)"; }
`;

describeWith(['namespaces', 'dnf', 'rpmbuild', 'createrepo_c', 'gpg'], 'a host with dnf', () => {
  it.each([
    ['kubeadm', []],
    ['k3s', ["run 'dnf install -y kernel-modules-extra-6.12.1-1.1.noarch'"]],
  ] as const)(
    'is told before %s how to get the modules of its kernel',
    async (installer, advice) => {
      const unpacked = unpackBundle(topology().cluster({ installer }).stacked(1).build());
      const overlay = path.join(unpacked.folder, '../rocky');
      for (const top of ['etc', 'usr', 'var', 'root'])
        mkdirSync(path.join(overlay, top), { recursive: true });
      const { stdout } = await inNetns(
        `${sources}
repository system 6.12.1 kernel-modules-extra
rm /usr/bin/apt-get
[ ! -d /sys/module ] || mount -t tmpfs tmpfs /sys/module
ln -s /bin/false /run/bin/modprobe
ln -s /bin/true /run/bin/curl
for kernel in 6.12.0 6.12.1; do
  echo "echo $kernel-1.1.noarch" >/run/bin/uname; chmod +x /run/bin/uname
  sh ${unpacked.folder}/checks/hosts.sh || :
done`,
        { overlay },
      );
      unpacked.remove();
      expect(stdout.match(/lacks modules.*/g)).toEqual([
        expect.stringMatching(/not find kernel-modules-extra-6\.12\.0.* reboot$/),
        ...advice.map((text) => expect.stringContaining(text)),
      ]);
    },
  );

  it('installs from the mirror, keeps the version, and upgrades from another mirror', async () => {
    const running = design('1.35.2', 'old');
    const { plan } = planWithTexts(running, design('1.36.2', 'new'));
    const lines = plan.steps.flatMap(({ run, check }) =>
      [...run, ...check].flatMap((item) => ('commands' in item ? item.commands : [])),
    );
    const [check, change, upgrade] = ['check', 'source', 'install'].map((action) =>
      lines.find((line) => line.includes(`sh -s ${action} `))?.replace(/ &&$/, ''),
    );
    const unpacked = unpackBundle(running);
    const overlay = path.join(unpacked.folder, '../rocky');
    for (const top of ['etc', 'var', 'root'])
      mkdirSync(path.join(overlay, top), { recursive: true });
    writeFileSync(path.join(overlay, 'etc/os-release'), 'ID=rocky\n');
    writeFileSync(path.join(overlay, 'etc/fstab'), '');
    const { stdout, stderr, status } = await inNetns(
      `${sources}
cd ${unpacked.folder}
sh -s <tools/packages.sh
dnf upgrade -y
installed
if ${check?.replace('/new/', '/part/')}; then exit 1; fi
${check}
grep -q old/core:/stable:/v1.35 /etc/yum.repos.d/kubernetes.repo
${change}
rm -r /run/www/old
${upgrade}
installed
`,
      { overlay },
    );
    unpacked.remove();
    expect(status, `${stdout}${stderr}`).toBe(0);
    expect(stderr).toContain('this node cannot get kubeadm, kubelet and kubectl 1.36.2');
    expect(stdout.match(/(?<=^installed: ).*\S/gm)).toEqual([
      'containerd.io-2.1.4 kubelet-1.35.2 kubeadm-1.35.2',
      'containerd.io-2.1.4 kubelet-1.35.2 kubeadm-1.36.2',
    ]);
  });
});
