import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle, type Unpacked } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';
import { flannelRelease } from '../../src/design/site/images.ts';

/** Connects to hosts that differ in a few answers. */
const operator = `
mkdir -p /run/bin
cat >/run/bin/ssh <<'END'
#!/bin/sh
while case $1 in -[FJp]) ;; *) false ;; esac do shift 2; done
export HOST=\${1##*.}
shift
[ "$HOST" != 13 ] || exit 255
exec sh -c "$*"
END
cat >/run/bin/uname <<'END'
#!/bin/sh
echo "master-$((HOST - 10)).example.internal"
END
cat >/run/bin/timedatectl <<'END'
#!/bin/sh
[ "$HOST" = 12 ] && echo no || echo yes
END
cat >/run/bin/dd <<'END'
#!/bin/sh
[ -z "\${SLOW:-}" ] || exec sleep 600
END
cat >/run/bin/sudo <<'END'
#!/bin/sh
[ "$HOST" != 12 ] || exit 1
shift
exec "$@"
END
cat >/run/bin/ip <<'END'
#!/bin/sh
[ -z "\${UNFIT:-}" ] || exit 1
echo "2: eth0 inet $5/24"
END
cat >/run/bin/getenforce <<'END'
#!/bin/sh
[ -z "\${UNFIT:-}" ] || echo Enforcing
END
printf '#!/bin/sh\\necho ${flannelRelease.sha256}\\n' >/run/bin/sha256sum
printf '#!/bin/sh\\necho "\${CPUS:-2}"\\n' >/run/bin/nproc
echo 'MemTotal: 1740800 kB' >/run/meminfo
mount --bind /run/meminfo /proc/meminfo
mount -t tmpfs tmpfs /sys/fs/cgroup
: >/sys/fs/cgroup/cgroup.controllers
printf '#!/bin/sh\\n' | tee /run/bin/modprobe /run/bin/containerd /run/bin/curl /run/bin/apt-get >/run/bin/apt-cache
chmod +x /run/bin/*
export PATH=/run/bin:$PATH
`;

describeWith(['namespaces', 'etcd', 'openssl', 'curl'], 'scripts for bare hosts', () => {
  let unpacked: Unpacked;
  beforeAll(() => {
    unpacked = unpackBundle(topology().cluster({ kubernetesVersion: '1.36.2' }).stacked(3).build());
  });
  afterAll(() => {
    unpacked.remove();
  });

  it('print one line for each problem, and fail if one is not ready', async () => {
    const { stdout, stderr, status } = await inNetns(`${operator}
etcd --data-dir /run/etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \\
  --listen-peer-urls http://127.0.0.1:12380 2>/dev/null &
until ss -Hltn | grep -q 2379; do sleep 0.1; done
sh ${unpacked.folder}/checks/hosts.sh
`);
    expect({ status, lines: stdout.trim().split('\n') }).toEqual({
      status: 1,
      lines: [
        'master-1: port 2379 is in use',
        expect.stringMatching(/^master-2: warning: the clock is not in sync/),
        'master-2: port 2379 is in use',
      ],
    });
    expect(stderr).toContain('Cannot log in as root on master-3.');
  });

  it('name a wrong address and cgroup v1, but not the SELinux policy that containerd brings', async () => {
    const ask = `sh ${unpacked.folder}/checks/hosts.sh`;
    const { stdout } = await inNetns(`${operator}rm /sys/fs/cgroup/cgroup.controllers
UNFIT=yes ${ask} || echo ---
mount -t tmpfs tmpfs /etc/default
echo KUBELET_EXTRA_ARGS=--fail-cgroupv1=false >/etc/default/kubelet
${ask}`);
    const [unfit, permitted] = stdout.split('---');
    expect(unfit).toMatch(
      /^master-1: .*address 10\.0\.0\.11.*\nmaster-1: this host uses cgroup v1/,
    );
    expect(permitted).toContain('master-1: ready');
  });

  it.each([
    [[], /^master-1: this master has 1 CPU.*\nmaster-1: this master has 1699 MiB.*\nworker/],
    [['NumCPU'], /^master-1: this master has 1699 MiB.*\nworker/],
    [['all'], /^master-1: ready/m],
  ])('refuse a master that is too small for kubeadm, which ignores %j', async (ignored, said) => {
    const design = topology().stacked(1).workers(1).build();
    design.hosts[0]!.kubeadm = {
      InitConfiguration: { nodeRegistration: { ignorePreflightErrors: ignored } },
    };
    const small = unpackBundle(design);
    const { stdout } = await inNetns(`${operator}echo 'MemTotal: 1740799 kB' >/run/meminfo
CPUS=1 sh ${small.folder}/checks/hosts.sh`);
    small.remove();
    expect(stdout).toMatch(said);
    expect(stdout).not.toMatch(/^worker-1: .*kubeadm/m);
  });

  it('use sudo if the design has another user than root', async () => {
    const login = { sshUser: 'ops', sshPort: 2222, sshJumpHost: 'me@bastion' };
    const other = unpackBundle(topology().cluster(login).stacked(2).build());
    const { stdout, stderr } = await inNetns(`${operator}sh ${other.folder}/checks/hosts.sh`);
    other.remove();
    expect(stdout).toBe('master-1: ready\n');
    expect(stderr).toContain('works on master-2, but sudo fails');
  });

  it('only warn of a slow disk, and of a clock that is not in sync but right', async () => {
    const { stdout, status } = await inNetns(
      `${operator}SLOW=yes ON_ONLY=master-2 sh ${unpacked.folder}/checks/hosts.sh`,
    );
    expect(stdout).toMatch(
      /warning: the clock .*\n.*warning: the disk is slow.*\nmaster-2: ready\n$/,
    );
    expect(status).toBe(0);
  });

  it.each([699, 1301])('refuse a clock that shows %i s instead of 1000 s', async (time) => {
    const { stdout, status } = await inNetns(`${operator}
echo '[ "$HOST" = 12 ] && echo ${time} || echo 1000' >/run/bin/date; chmod +x /run/bin/date
ON_ONLY=master-2 sh ${unpacked.folder}/checks/hosts.sh`);
    expect(stdout).toMatch(/^master-2: the clock is not in sync, and differs from yours by 301 s/);
    expect(status).toBe(1);
  });

  it.each([
    ['8m', /master-1: ready\n$/],
    ['1m', /^master-1: etcd cannot write to \/var\/lib: .*No space left.*\n$/],
  ])('write to a disk of %s, and leave no file', async (size, said) => {
    const { stdout } =
      await inNetns(`${operator}rm /run/bin/dd; mount -t tmpfs -o size=${size} tmpfs /var/lib
ON_ONLY=master-1 sh ${unpacked.folder}/checks/hosts.sh; ls /var/lib`);
    expect(stdout).toMatch(said);
  });

  it('say before the installation that a host with a mirror can get no containerd', async () => {
    const packageSource = 'https://mirror.example.com/kubernetes';
    const said = [];
    for (const containerdSource of ['', 'https://mirror.example.com/docker']) {
      const design = topology()
        .cluster({ kubernetesVersion: '1.36.2', packageSource, containerdSource })
        .stacked(1);
      const other = unpackBundle(design.build());
      const { stdout } = await inNetns(`${operator}sh ${other.folder}/checks/hosts.sh`);
      other.remove();
      said.push(/have no containerd 2\.2\.0 or later: enter a containerd source/.test(stdout));
    }
    expect(said).toEqual([true, false]);
  });

  it.each([
    ['openEuler', { containerdSource: 'https://mirror.example.com/docker' }],
    ['kylin', { packageSource: 'https://mirror.example.com/kubernetes' }],
  ])('ask for an installed containerd on %s, and accept it', async (system, sources) => {
    const design = topology()
      .cluster({ kubernetesVersion: '1.36.2', ...sources })
      .stacked(1);
    const other = unpackBundle(design.build());
    const { stdout } = await inNetns(`${operator}
echo 'ID="${system}"' >/run/os-release; mount --bind /run/os-release /etc/os-release
echo 'echo 1.6.22' >/run/bin/dnf; chmod +x /run/bin/dnf
sh ${other.folder}/checks/hosts.sh || echo ---
echo 'echo containerd v2.2.0' >/run/bin/containerd
sh ${other.folder}/checks/hosts.sh && echo passed`);
    other.remove();
    expect(stdout).toMatch(
      /^master-1: ready\nmaster-1: .*no containerd 2\.2\.0.*: install containerd yourself.*\n---\n.*ready\npassed\n$/,
    );
  });

  it('say which hosts do not reach the image registry', async () => {
    const reaching = unpackBundle(
      topology().cluster({ imageRegistry: 'localhost:5000/k8s' }).stacked(2).build(),
    );
    const { stdout } = await inNetns(`${operator}
cat >/run/bin/curl <<'END'
#!/bin/sh
case $* in *localhost*) exec /usr/bin/curl "$@" ;; esac
END
cd /run
openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=localhost \\
  -addext subjectAltName=DNS:localhost 2>/dev/null
openssl s_server -accept 5000 -cert cert -key key -www >/dev/null 2>&1 &
until ss -Hltn | grep -q 5000; do sleep 0.1; done
CURL_CA_BUNDLE=/run/cert sh ${reaching.folder}/checks/hosts.sh
echo ---
sh ${reaching.folder}/checks/hosts.sh || echo failed
`);
    reaching.remove();
    const [trusted = '', untrusted] = stdout.split('---');
    expect(trusted).not.toContain('reach');
    expect(untrusted).toMatch(
      /\nmaster-1: cannot reach https:\/\/localhost:5000\/v2\/: curl: .*certificate/,
    );
    expect(untrusted).toMatch(/\nmaster-2: cannot reach [\s\S]*\nfailed\n$/);
    expect(untrusted).toContain('enter mirrors or an HTTP proxy');
  });

  /** Runs packages.sh on a Debian whose containerd is too old, and where apt would remove `removed`. */
  function installPackages(removed: readonly string[], afterwards = '') {
    const overlay = path.join(unpacked.folder, '../bare');
    mkdirSync(path.join(overlay, 'etc/apt/sources.list.d'), { recursive: true });
    writeFileSync(path.join(overlay, 'etc/os-release'), 'ID=debian\nVERSION_CODENAME=trixie\n');
    writeFileSync(path.join(overlay, 'etc/fstab'), '/dev/sda2 none swap sw 0 0\n');
    for (const [at, name] of ['docker', 'kubernetes'].entries()) {
      const file = path.join(overlay, `etc/apt/sources.list.d/${name}.list`);
      writeFileSync(file, `deb http://mirror.example/${at} /\n`);
    }
    return inNetns(
      `${operator}
for name in apt-get apt-mark curl gpg swapoff systemctl; do
  printf '#!/bin/sh\\ncat >/dev/null\\necho "%s $*" >>/run/calls\\n' "$name" >"/run/bin/$name"
done
echo '[ "$2" != -s ] || printf "Remv %s [1]\\n" ${removed.join(' ')}' >>/run/bin/apt-get
printf '#!/bin/sh\\necho "containerd github.com/containerd/containerd 1.7.24~ds1 1.7.24"\\n' >/run/bin/containerd
printf '#!/bin/sh\\ngrep -qs docker /etc/apt/sources.list.d/docker.list && echo "Candidate: 2.3.1-1" || echo "Candidate: 1.7.24"\\n' >/run/bin/apt-cache
chmod +x /run/bin/*
sh -s <${unpacked.folder}/tools/packages.sh || exit
cat /run/calls /etc/fstab /etc/apt/sources.list.d/kubernetes.list
${afterwards}
`,
      { overlay },
    );
  }

  it('stop before a newer containerd would remove Docker', async () => {
    const { stderr, status } = await installPackages(['containerd', 'docker.io']);
    expect(stderr).toContain('would remove these packages: docker.io.');
    expect(status).toBe(1);
  });

  it('keep one copy of each package source that they replace', async () => {
    const { stdout, status } = await installPackages(
      ['containerd'],
      `sh -s <${unpacked.folder}/tools/packages.sh
echo copies; cat /etc/apt/sources.list.d/*.list.*.bak`,
    );
    expect(status).toBe(0);
    expect(stdout.match(/the old file is \S+\.bak$/gm)).toHaveLength(2);
    expect(stdout.split('copies\n')[1]).toBe(
      'deb http://mirror.example/0 /\ndeb http://mirror.example/1 /\n',
    );
  });

  it('install containerd and Kubernetes in the version of the design', async () => {
    const { stdout, stderr, status } = await installPackages(['containerd', 'runc']);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toContain('containerd.io\napt-mark hold kubelet kubeadm kubectl\n');
    expect(stdout).toMatch(/install .*kubelet=1\.36\.2-\* kubeadm=1\.36\.2-\* kubectl=1\.36\.2-\*/);
    expect(stdout).toContain('\n#/dev/sda2 none swap');
    expect(stdout).toContain('systemctl mask swap.target');
    expect(stdout).toMatch(/pkgs\.k8s\.io\/core:\/stable:\/v1\.36\/deb\/ \/\n$/);
  });
});
