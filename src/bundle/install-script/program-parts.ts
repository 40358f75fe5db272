import { defineFunction, shellComments } from '../../format/shell.ts';
import { etcdInstallScript } from '../etcd/programs.ts';
import { modulesPackage, nodeModules } from '../checks/host-requirements.ts';
import { haproxyConfPath, haproxyUserFolder } from '../load-balancer/haproxy.ts';
import { activeNodeProxyManifest, nodeProxyManifest } from '../shell/remote.ts';

/**
 * This file has the shell functions with which `install.sh` checks and starts a host's programs.
 */

const installEtcd = defineFunction('install_missing_etcd PROGRAM...', [
  'if systemctl is-active --quiet etcd 2>/dev/null && [ ! -d /var/lib/etcd/member ]; then',
  '    die "the etcd that runs here has its data elsewhere than in /var/lib/etcd, and would start empty: move them there first"',
  'fi',
  ...shellComments(
    'Only missing programs are installed. An upgrade needs one member after the other.',
  ),
  'for program; do',
  `    if [ ! -x "/usr/local/bin/$program" ]; then run .${etcdInstallScript} --missing; break; fi`,
  'done',
]);

const etcdUser = defineFunction('add_etcd_user', [
  'getent passwd etcd >/dev/null ||',
  '    run useradd --system --user-group --no-create-home --home-dir /var/lib/etcd \\',
  '        --shell /usr/sbin/nologin etcd',
]);

export const etcdMemberCertificates = [
  ...['server', 'peer', 'healthcheck-client'].flatMap((name) => [`${name}.crt`, `${name}.key`]),
  'ca.crt',
].map((name) => `/etc/etcd/pki/${name}`);

const stageEtcdPki = defineFunction('stage_etcd_certificates', [
  ...stageCertificates(etcdMemberCertificates, 'etcd', '0640'),
  'run install -d -m 0750 -o root -g etcd /etc/etcd/pki',
]);

export const etcdClientCertificates = [
  'etcd/ca.crt',
  'apiserver-etcd-client.crt',
  'apiserver-etcd-client.key',
].map((name) => `/etc/kubernetes/pki/${name}`);

const stageEtcdClient = defineFunction(
  'stage_etcd_client_certificates',
  stageCertificates(etcdClientCertificates, 'root', '0600'),
);

/**
 * Returns shell lines that stage the certificates at `paths`. If the bundle folder has none, the
 * host keeps its installed ones, so the CA key can stay offline.
 */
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

const checkKeepalived: readonly string[] = [
  ...shellComments(
    'keepalived 2.2.7 ends a successful test with SIGTERM (143) if a script has its own user.',
  ),
  ...defineFunction('test_keepalived FILE', [
    'if ! command -v keepalived >/dev/null; then',
    '    [ "$dry_run" = yes ]',
    '    return',
    'fi',
    'keepalived -t -f "$1" || [ "$?" -eq 143 ]',
  ]),
  ...defineFunction('check_keepalived', [
    'file=$(new /etc/keepalived/keepalived.conf)',
    `if grep -Eq '^ +user [[:alnum:]_]' "$file"; then check test_keepalived "$file"; else check keepalived -t -f "$file"; fi`,
  ]),
];

const applyNodeSettings = defineFunction('apply_kernel_settings', [
  ...shellComments(
    'Small images of RHEL 10 lack these modules. Without the version, dnf could take those of another kernel.',
  ),
  'if [ "$manager" = dnf ] && ! modprobe -qn br_netfilter 2>/dev/null; then',
  `    install_packages "${modulesPackage}"`,
  'fi',
  `run modprobe -a ${nodeModules.join(' ')}`,
  'run sysctl -q -p /etc/sysctl.d/90-k8s.conf',
]);

/**
 * Updates the active manifest of the node-local proxy if it differs. The kubelet then restarts the
 * proxy.
 */
const updateNodeProxy = defineFunction('update_node_proxy', [
  ...shellComments('Before the join, the kubelet must find no manifest. join.sh adds it.'),
  `if [ -e ${activeNodeProxyManifest} ] &&`,
  `    ! same_settings .${nodeProxyManifest} ${activeNodeProxyManifest}; then`,
  `    run cp ${nodeProxyManifest} ${activeNodeProxyManifest}`,
  'fi',
]);

const checkOwnHaproxySections = defineFunction('check_own_haproxy_sections', [
  ...shellComments('Omits -dW, because a warning must not refuse sections that work.'),
  `[ ! -d ${haproxyUserFolder} ] || check haproxy -c -f "$(new ${haproxyConfPath})" -f ${haproxyUserFolder}`,
]);

const startLoadBalancer = defineFunction('start_load_balancer SERVICE CONFIG', [
  ...shellComments('A reload keeps connections open. Changed unit limits need a restart.'),
  'run systemctl enable "$1"',
  'if has_changed "/etc/systemd/system/$1.service.d/"; then',
  '    run systemctl restart "$1"',
  'elif has_changed "$2"; then',
  '    run systemctl reload-or-restart "$1"',
  'else',
  '    run systemctl start "$1"',
  'fi',
  'if [ "$dry_run" = no ]; then',
  '    tries=0',
  '    until curl -fs -o /dev/null --max-time 1.5 http://127.0.0.1:8404/alive; do',
  '        tries=$((tries + 1))',
  '        [ "$tries" -lt 15 ] || die "$1 does not respond on 127.0.0.1:8404"',
  '        sleep 1',
  '    done',
  'fi',
]);

const startKeepalived = defineFunction('start_keepalived', [
  ...shellComments('Only after the load balancer responds. A reload does not move the VIP.'),
  'run systemctl enable keepalived',
  'if has_changed /etc/keepalived/; then',
  '    run systemctl reload-or-restart keepalived',
  'else',
  '    run systemctl start keepalived',
  'fi',
]);

const startEtcd = defineFunction('start_etcd', [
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
]);

export const programFunctions: readonly string[] = [
  ...checkOwnHaproxySections,
  ...startLoadBalancer,
  ...checkKeepalived,
  ...startKeepalived,
  ...installEtcd,
  ...etcdUser,
  ...stageEtcdPki,
  ...stageEtcdClient,
  ...startEtcd,
  ...applyNodeSettings,
  ...updateNodeProxy,
];
