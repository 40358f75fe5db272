import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { upToDate } from '../../src/bundle/install-script/parts.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { interfacesOf, unpackBundle, type Unpacked } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

/** Programs by their package on Debian. Each can be missing on a small system. */
const packages = {
  curl: 'curl',
  diffutils: 'cmp diff',
  haproxy: 'haproxy',
  iproute2: 'ip',
  keepalived: 'keepalived',
  kmod: 'modprobe',
  'libnginx-mod-stream': 'ngx_stream_module.so',
  nftables: 'nft',
  nginx: 'nginx',
  passwd: 'useradd',
  procps: 'sysctl',
} as const;
type Package = keyof typeof packages;
const all = Object.keys(packages) as Package[];

/** Names on RHEL that differ. */
const rpms: Readonly<Record<string, string>> = {
  '/usr/bin/curl': 'curl',
  iproute: 'iproute2',
  'nginx-mod-stream': 'libnginx-mod-stream',
  'procps-ng': 'procps',
  'shadow-utils': 'passwd',
};

/**
 * Stand-ins for what needs systemd, the kernel or the network. A package manager puts back the
 * programs that `remove` has taken away, and refuses packages that do not exist for it.
 */
const TOOLS = `
mkdir -p /run/haproxy /run/away
cat >/usr/local/sbin/systemctl <<'END'
#!/bin/sh
echo "systemctl $*" >>/run/calls
case "$*" in
  is-active*) exit 3 ;;
  *start\\ haproxy) haproxy -D -f /etc/haproxy/haproxy.cfg 2>/dev/null ;;
  *start\\ nginx) pgrep nginx >/dev/null || nginx ;;
esac
END
for name in modprobe sysctl; do printf '#!/bin/sh\\n' >"/usr/local/sbin/$name"; done
cat >/usr/local/sbin/apt-get <<'END'
#!/bin/sh
echo "\${0##*/} $*" >>/run/calls
if [ "$1" = update ]; then exit 0; fi
for package; do
  case $package in install | -* | D[Pp]kg*) continue ;; esac
  if [ "\${0##*/}" = dnf ]; then
    package=$(sed -n "s|^$package ||p" /run/rpms)
  fi
  [ -e "/run/away/$package" ] || { echo "no package $package"; exit 100; }
  while read -r from to; do mv "$from" "$to"; done <"/run/away/$package"
done
END
chmod +x /usr/local/sbin/*
remove() {
  package=$1
  shift
  : >"/run/away/$package"
  for name; do
    for file in /usr/local/sbin/$name /usr/sbin/$name /usr/bin/$name /usr/lib/nginx/modules/$name; do
      if [ -e "$file" ] || [ -L "$file" ]; then
        mv "$file" "/run/away/$name$(echo "$file" | tr / -)"
        echo "/run/away/$name$(echo "$file" | tr / -) $file" >>"/run/away/$package"
      fi
    done
  done
}
`;

/** Each boolean is off at first, and port 8404 has another type. */
const SELINUX = `
mkdir /run/on
cat >/usr/local/sbin/getenforce <<'END'
#!/bin/sh
echo Enforcing
END
cat >/usr/local/sbin/getsebool <<'END'
#!/bin/sh
if [ -e "/run/on/$1" ]; then echo "$1 --> on"; else echo "$1 --> off"; fi
END
cat >/usr/local/sbin/setsebool <<'END'
#!/bin/sh
[ "$1 $3" = "-P 1" ] || exit 1
echo "selinux $2" >>/run/calls
: >"/run/on/$2"
END
cat >/run/away/semanage-program <<'END'
#!/bin/sh
case "$*" in
  "port -l")
    echo "http_cache_port_t              tcp      8080, 8118, 8123, 10001-10010"
    printf "http_port_t                    tcp      "
    if [ -e /run/on/ports ]; then cat /run/on/ports; fi
    echo "80, 81, 443, 488, 8008, 8009, 8443, 9000"
    ;;
  "port -a -t http_port_t -p tcp 8404")
    echo "ValueError: Port tcp/8404 already defined" >&2
    exit 1
    ;;
  "port -"[am]" -t http_port_t -p tcp "*)
    echo "selinux port $2 $7" >>/run/calls
    printf "%s, " "$7" >>/run/on/ports
    ;;
  *) exit 2 ;;
esac
END
echo "policycoreutils-python-utils semanage" >>/run/rpms
echo "/run/away/semanage-program /usr/local/sbin/semanage" >/run/away/semanage
chmod +x /usr/local/sbin/* /run/away/semanage-program
`;

const designs = {
  haproxy: topology().stacked(3).loadBalancers(2).workers(1).vip('10.0.0.100').build(),
  nginx: topology()
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2, { software: 'nginx' })
    .vip('10.0.0.100')
    .build(),
} satisfies Readonly<Record<string, Topology>>;

describeWith(
  ['namespaces', 'haproxy', 'nginx', 'keepalived', 'nft', 'curl'],
  'install.sh on a host that lacks programs',
  () => {
    const bundles = new Map<Topology, Unpacked>();
    beforeAll(() => {
      for (const design of Object.values(designs)) bundles.set(design, unpackBundle(design));
    });
    afterAll(() => {
      for (const bundle of bundles.values()) bundle.remove();
    });

    /** Runs install.sh on a host, after `prepare` has changed the host. */
    async function install(
      design: Topology,
      name: string,
      missing: readonly Package[],
      prepare = '',
    ) {
      const bundle = bundles.get(design);
      const at = bundle?.hosts.find((host) => host.name === name);
      if (bundle === undefined || at === undefined) throw new Error(`no host ${name}`);
      const overlay = path.join(bundle.folder, '..', `bare-${Math.random()}`);
      for (const folder of ['root', 'etc', 'usr/local/sbin']) {
        mkdirSync(path.join(overlay, folder), { recursive: true });
      }
      cpSync(path.join(bundle.folder, at.folder), path.join(overlay, 'root/bundle'), {
        recursive: true,
      });
      const script = path.join(overlay, 'root/test.sh');
      writeFileSync(
        script,
        `${TOOLS}
hostname ${name}
${missing.map((each) => `remove ${each} ${packages[each]}`).join('\n')}
${Object.entries(rpms)
  .map(([rpm, deb]) => `echo "${rpm} ${deb}" >>/run/rpms`)
  .join('\n')}
${all.map((each) => `echo "${each} ${each}" >>/run/rpms`).join('\n')}
${prepare}
/root/bundle/install.sh || exit 1
echo ==
cat /run/calls
echo ==
/root/bundle/install.sh`,
      );
      const { stdout, stderr, status } = await inNetns('unshare --uts sh /root/test.sh', {
        overlay,
        interfaces: interfacesOf(at),
      });
      const [said = '', calls = '', again = ''] = stdout.split('==\n');
      // NGINX reports there that its file is correct.
      const complaints = stderr.replaceAll(
        /^nginx: .* (?:syntax is ok|test is successful)\n/gm,
        '',
      );
      expect({ status, complaints, said }).toEqual({ status: 0, complaints: '', said });
      expect(again).toContain(upToDate);
      return {
        said,
        calls,
        installed: [...calls.matchAll(/^(?:apt-get|dnf) install (.*)$/gm)].map(([, packed = '']) =>
          packed.replaceAll(/(^| )(-\S+|D[Pp]kg\S+)/g, '').trim(),
        ),
      };
    }

    it.each([
      ['haproxy', 'lb-1', ['diffutils iproute2 procps nftables curl haproxy keepalived']],
      ['haproxy', 'master-1', ['diffutils iproute2 procps kmod nftables']],
      ['haproxy', 'worker-1', ['diffutils iproute2 procps kmod']],
      [
        'nginx',
        'lb-1',
        ['diffutils iproute2 procps nftables curl nginx keepalived', 'libnginx-mod-stream'],
      ],
    ] as const)('installs all of them with apt: %s, %s', async (design, host, expected) => {
      const { installed } = await install(designs[design], host, all);
      expect(installed).toEqual(expected);
    });

    it('installs all of them on a host of etcd', async () => {
      const files = `cd /root/bundle/etc/etcd; mkdir -p pki; cd pki
touch ca.crt server.crt server.key peer.crt peer.key healthcheck-client.crt healthcheck-client.key
cd /usr/local/bin
for name in etcd etcdctl etcdutl; do printf '#!/bin/sh\\n' >"$name"; chmod +x "$name"; done`;
      const { installed } = await install(designs.nginx, 'etcd-1', all, files);
      expect(installed).toEqual(['diffutils iproute2 procps passwd nftables curl']);
    });

    it('installs only what is missing, whatever dpkg says about its package', async () => {
      // After `apt-get remove`, dpkg still lists a package and its config files.
      const listed = `printf '#!/bin/sh\\necho "$*"\\n' >/usr/local/sbin/dpkg-query; chmod +x /usr/local/sbin/dpkg-query`;
      const { installed } = await install(designs.haproxy, 'lb-1', ['nftables'], listed);
      expect(installed).toEqual(['nftables']);
    });

    it('asks for no package if the programs came from elsewhere', async () => {
      // NGINX's own package contains the stream module.
      const own = `mv /usr/sbin/nginx /usr/local/sbin/nginx-real
printf '#!/bin/sh\\nif [ "$1" = -V ]; then echo "configure arguments: --with-stream --with-threads" >&2; else exec nginx-real "$@"; fi\\n' >/usr/local/sbin/nginx
chmod +x /usr/local/sbin/nginx
mv /usr/lib/nginx/modules /usr/lib/nginx/own; sed -i 's|modules/ngx|/usr/lib/nginx/own/ngx|' /usr/share/nginx/modules-available/*`;
      const { installed } = await install(designs.nginx, 'lb-1', [], own);
      expect(installed).toEqual([]);
    });

    const rhel = 'rm -f /usr/bin/apt-get; mv /usr/local/sbin/apt-get /usr/local/sbin/dnf';

    it.each([
      ['haproxy', all, ['diffutils iproute procps-ng nftables /usr/bin/curl haproxy keepalived']],
      ['haproxy', ['haproxy', 'keepalived'], ['haproxy keepalived']],
      [
        'nginx',
        ['curl', 'nginx', 'libnginx-mod-stream'],
        ['/usr/bin/curl nginx', 'nginx-mod-stream'],
      ],
    ] as const)('installs with dnf: %s without %j', async (design, missing, expected) => {
      const { installed } = await install(designs[design], 'lb-1', missing, rhel);
      expect(installed).toEqual(expected);
    });

    it.each([
      ['haproxy', [], ['haproxy_connect_any', 'keepalived_connect_any']],
      [
        'nginx',
        ['policycoreutils-python-utils'],
        ['httpd_can_network_connect', 'keepalived_connect_any', 'port -a 6443', 'port -m 8404'],
      ],
    ] as const)(
      'allows the load balancer and its check in SELinux: %s',
      async (design, packed, expected) => {
        const { installed, calls } = await install(
          designs[design],
          'lb-1',
          [],
          `${rhel}\n${SELINUX}`,
        );
        expect(installed).toEqual(packed);
        // The second run finds everything allowed.
        expect(calls.match(/(?<=^selinux ).*/gm)).toEqual(expected);
      },
    );
  },
);
