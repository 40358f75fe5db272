import { timerPath } from '../../bundle/etcd/backup.ts';
import { etcdEnvPath } from '../../bundle/etcd/etcd.ts';
import { firewallUnit } from '../../bundle/firewall.ts';
import { markFile } from '../../bundle/host-mark.ts';
import { hostsFragment } from '../../bundle/kubernetes/node-settings.ts';
import { haproxyConfPath } from '../../bundle/load-balancer/haproxy.ts';
import { keepalivedConfPath } from '../../bundle/load-balancer/keepalived.ts';
import { nginxConfPath } from '../../bundle/load-balancer/nginx.ts';
import { kubeadmFolder } from '../../bundle/shell/remote.ts';
import type { FileTexts } from '../host-files.ts';

export const balancerConfigPaths = {
  haproxy: haproxyConfPath,
  nginx: nginxConfPath,
  keepalived: keepalivedConfPath,
} as const;
export type BalancerProgram = keyof typeof balancerConfigPaths;

export const isBalancerProgram = (name: string): name is BalancerProgram =>
  name in balancerConfigPaths;

/** Whether keepalived runs this file. A step also installs it for a handwritten config that names it. */
export const isCheckScript = (path: string): boolean => /^\/etc\/keepalived\/.*\.sh$/.test(path);

export function balancerSoftwareIn(files: FileTexts): 'haproxy' | 'nginx' | undefined {
  return (['haproxy', 'nginx'] as const).find((program) => balancerConfigPaths[program] in files);
}

/**
 * Matches the files of each part of a host, and its lines in install.sh. The first match counts.
 * `proxy` stands for the host's HAProxy or NGINX.
 */
const patterns = [
  ['keepalived', /^\/etc\/(?:systemd\/system\/)?keepalived/],
  ['keepalived', /^(?:add_vrrp_password|check_keepalived|start_keepalived|allow_in_selinux keep)/],
  ['proxy', /^\/etc\/(?:systemd\/system\/)?(?:haproxy|nginx|sysctl\.d\/90-k8s-lb)/],
  ['proxy', /^(?:check (?:haproxy|nginx)|start_load_balancer|run sysctl|[a-z_]+selinux)/],
  ['firewall', /^\/etc\/(?:nftables\.d\/|systemd\/system\/k8s-ha-firewall)/],
  ['firewall', /^(?:check nft|run systemctl \w+ k8s-ha-firewall)/],
  ['ports', /^(?:open_ports|allow_vrrp|allow_pod_subnet)/],
  ['backup', /^\/(?:usr\/local\/sbin\/etcd-|etc\/systemd\/system\/etcd-backup|etc\/etcd\/backup)/],
  ['backup', /^run systemctl enable --now etcd-backup/],
  ['etcd', /^\/etc\/(?:etcd\/|systemd\/system\/etcd\.|profile\.d\/etcdctl)/],
  ['etcd', /^(?:install_missing_etcd|add_etcd_user|stage_etcd_certificates|start_etcd)/],
  ['etcd-client', /^stage_etcd_client_certificates/],
  ['names', /^(?:\/etc\/kubernetes\/quorate-hosts|update_etc_hosts)/],
  ['kernel', /^(?:\/etc\/(?:sysctl|modules-load)\.d\/|apply_kernel_settings)/],
  ['containerd', /^\/etc\/(?:systemd\/system\/)?(?:containerd|http-proxy)/],
  ['containerd', /^(?:restart|configure)_containerd/],
  ['node-proxy', /^(?:\/etc\/kubernetes\/(?:kubeadm\/)?node-proxy|update_node_proxy)/],
  ['join', /^\/etc\/kubernetes\/kubeadm\/(?:join\.|join-worker|init\.sh)/],
  ['ca-chain', /^keep_ca_chain/],
  ['kubeadm', /^\//],
] as const;

/** A group of files and services that a step changes or leaves alone as one. */
export type HostPart = Exclude<(typeof patterns)[number][0], 'proxy'> | BalancerProgram;

/** The part of a path, or of a line of install.sh, on a host with `files`. */
export function hostPartOf(pathOrLine: string, files: FileTexts): HostPart | undefined {
  const [part] = patterns.find(([, pattern]) => pattern.test(pathOrLine)) ?? [];
  return part === 'proxy' ? balancerSoftwareIn(files) : part;
}

export const firewallUnitPath = `/etc/systemd/system/${firewallUnit}`;

/**
 * The parts that a cluster can run without, or have in its own way. Each has the file that shows
 * whether Quorate has set it up on a host.
 */
export const optionalPartFiles: Partial<Record<HostPart, string>> = {
  firewall: firewallUnitPath,
  ports: markFile,
  backup: timerPath,
  etcd: etcdEnvPath,
  names: hostsFragment,
  join: `${kubeadmFolder}/join.sh`,
};
