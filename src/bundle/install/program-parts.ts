import { command, shellComments, sh } from '../../format/shell.ts';
import { etcdInstallScript } from '../etcd/programs.ts';
import { activeNodeProxyManifest, nodeProxyManifest } from '../shell/remote.ts';
import { etcdPrograms } from '../etcd/settings.ts';

/** The pieces of `install.sh` for the programs of a host: their checks and start. */

/** @param version the planned etcd version of the host */
export function checkEtcd(version: string | undefined): string[] {
  return [
    'if systemctl is-active --quiet etcd 2>/dev/null && [ ! -d /var/lib/etcd/member ]; then',
    '    die "the etcd that runs here has its data elsewhere than in /var/lib/etcd, and would start empty: move them there first"',
    'fi',
    ...shellComments(
      'Only missing programs are installed. An upgrade needs one member after the other.',
    ),
    `for program in ${etcdPrograms(version).join(' ')}; do`,
    `    if [ ! -x "/usr/local/bin/$program" ]; then run .${etcdInstallScript} --missing; break; fi`,
    'done',
  ];
}

export const etcdUser: readonly string[] = [
  'getent passwd etcd >/dev/null ||',
  '    run useradd --system --user-group --no-create-home --home-dir /var/lib/etcd \\',
  '        --shell /usr/sbin/nologin etcd',
];

export const stageEtcdPki: readonly string[] = [
  ...stageCertificates(
    [
      ...['server', 'peer', 'healthcheck-client'].flatMap((name) => [`${name}.crt`, `${name}.key`]),
      'ca.crt',
    ].map((name) => `/etc/etcd/pki/${name}`),
    'etcd',
    '0640',
  ),
  'run install -d -m 0750 -o root -g etcd /etc/etcd/pki',
];

export const stageEtcdClient: readonly string[] = stageCertificates(
  ['etcd/ca.crt', 'apiserver-etcd-client.crt', 'apiserver-etcd-client.key'].map(
    (name) => `/etc/kubernetes/pki/${name}`,
  ),
  'root',
  '0600',
);

/** A host that has all its certificates needs none in its folder, so the CA's key can stay offline. */
function stageCertificates(paths: readonly string[], group: string, keyMode: string): string[] {
  const modeOf = (path: string): string => (path.endsWith('.key') ? keyMode : '0644');
  return [
    `if [ -f .${paths[0]} ]; then`,
    ...paths.map((path) => `    stage ${path} ${modeOf(path)} root ${group}`),
    'else',
    `    for path in ${paths.join(' ')}; do`,
    `        [ "$(stat -c %G "$path" 2>/dev/null)" = ${group} ] ||`,
    '            die "missing certificates: run pki/gen-certs.sh, then copy this folder again"',
    '    done',
    '    say "this folder has no etcd certificates, so the host keeps its own"',
    'fi',
  ];
}

/**
 * @param scripts paths of the check scripts in keepalived.conf
 * @param otherUser whether one of them runs as a user other than root
 */
export function checkKeepalived(scripts: readonly string[], otherUser: boolean): string[] {
  const file = '"$(new /etc/keepalived/keepalived.conf)"';
  const check = `check ${otherUser ? 'test_keepalived' : 'keepalived -t -f'} ${file}`;
  if (scripts.length === 0) return [check];
  const missing = scripts.length === 1 ? `${scripts.join()} is` : 'its scripts are';
  return [
    ...(otherUser
      ? [
          ...shellComments(
            'keepalived 2.2.7 ends a successful test with SIGTERM (143) if a script has its own user.',
          ),
          'test_keepalived() {',
          '    if ! command -v keepalived >/dev/null; then',
          '        [ "$dry_run" = yes ]',
          '        return',
          '    fi',
          '    keepalived -t -f "$1" || [ "$?" -eq 143 ]',
          '}',
        ]
      : []),
    ...shellComments(
      'keepalived needs the script at its final path, so that one is installed first. In a first dry run ' +
        'it is not there yet.',
    ),
    ...scripts.flatMap((path) => [
      `if [ "$dry_run" = no ] && [ ! -e ${sh(path)} ]; then`,
      `    cp -p ${sh(`${path}.new`)} ${sh(path)}`,
      'fi',
    ]),
    `if ${scripts.map((path) => `[ -x ${sh(path)} ]`).join(' && ')}; then`,
    `    ${check}`,
    'else',
    `    say "not checked, because ${missing} not installed yet: keepalived.conf"`,
    'fi',
  ];
}

export function startFirewall(unit: string): string[] {
  return [
    command('run', 'systemctl', 'enable', unit),
    command('run', 'systemctl', 'restart', unit),
  ];
}

export const applyNodeSettings: readonly string[] = [
  ...shellComments(
    'Small images of RHEL 10 lack these modules. Without the version, dnf could take those of another kernel.',
  ),
  'if [ "$manager" = dnf ] && ! modprobe -qn br_netfilter 2>/dev/null; then',
  '    install_packages "kernel-modules-extra-$(uname -r)"',
  'fi',
  'run modprobe -a overlay br_netfilter',
  'run sysctl -q -p /etc/sysctl.d/90-k8s.conf',
];

/** The kubelet starts the proxy again if its manifest has changed. */
export const updateNodeProxy: readonly string[] = [
  ...shellComments('Before the join, the kubelet must find no manifest. join.sh adds it.'),
  `if [ -e ${activeNodeProxyManifest} ] &&`,
  `    ! same_settings .${nodeProxyManifest} ${activeNodeProxyManifest}; then`,
  `    run cp ${nodeProxyManifest} ${activeNodeProxyManifest}`,
  'fi',
];

export function startLoadBalancer(software: 'haproxy' | 'nginx'): string[] {
  const config = software === 'haproxy' ? '/etc/haproxy/haproxy.cfg' : '/etc/nginx/nginx.conf';
  return [
    ...shellComments('A reload keeps connections open. Changed unit limits need a restart.'),
    `run systemctl enable ${software}`,
    `if has_changed /etc/systemd/system/${software}.service.d/; then`,
    `    run systemctl restart ${software}`,
    `elif has_changed ${config}; then`,
    `    run systemctl reload-or-restart ${software}`,
    'else',
    `    run systemctl start ${software}`,
    'fi',
    'if [ "$dry_run" = no ]; then',
    '    tries=0',
    '    until curl -fs -o /dev/null --max-time 1.5 http://127.0.0.1:8404/alive; do',
    '        tries=$((tries + 1))',
    `        [ "$tries" -lt 15 ] || die "${software} does not respond on 127.0.0.1:8404"`,
    '        sleep 1',
    '    done',
    'fi',
  ];
}

export const startKeepalived: readonly string[] = [
  ...shellComments('Only after the load balancer responds. A reload does not move the VIP.'),
  'run systemctl enable keepalived',
  'if has_changed /etc/keepalived/; then',
  '    run systemctl reload-or-restart keepalived',
  'else',
  '    run systemctl start keepalived',
  'fi',
];

export const startEtcd: readonly string[] = [
  ...shellComments(
    'Does not wait, because the first start finishes only when a majority of the members is running. A ' +
      'running member is not restarted here. Restart members one at a time.',
  ),
  'run systemctl enable etcd',
  'if systemctl is-active --quiet etcd 2>/dev/null; then',
  '    if has_changed /etc/etcd/etcd.env || has_changed /etc/systemd/system/etcd.service; then',
  '        say "etcd keeps its old settings. When all other members are healthy, restart etcd: systemctl restart etcd"',
  '    fi',
  'else',
  '    run systemctl start --no-block etcd',
  'fi',
];
