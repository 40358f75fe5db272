import type { SiteHost } from '../../design/site/site.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import type { ProgramName } from './packages.ts';

/** The roles of a host, derived from its files. */
export interface HostRoles {
  readonly loadBalancer: 'haproxy' | 'nginx' | undefined;
  readonly keepalived: boolean;
  readonly etcd: boolean;
  readonly kubernetes: boolean;
  readonly etcdClient: boolean;
  readonly companyCa: boolean;
  readonly firewall: boolean;
}

export const balancerConfigs = {
  haproxy: '/etc/haproxy/haproxy.cfg',
  nginx: '/etc/nginx/nginx.conf',
};

export function installedRolesOf(
  context: ExportContext,
  at: SiteHost,
  paths: ReadonlyMap<string, BundleFile>,
): HostRoles {
  const parts = new Set(Array.from(paths.values(), ({ part }) => part));
  const isMaster = at.controlPlane !== undefined && parts.has('join');
  return {
    loadBalancer: (['haproxy', 'nginx'] as const).find((name) => paths.has(balancerConfigs[name])),
    keepalived: parts.has('keepalived'),
    etcd: parts.has('etcd'),
    kubernetes: parts.has('kernel'),
    etcdClient: isMaster && clusterEtcd(context).placement === 'external',
    companyCa: isMaster && context.index.topology.cluster.companyCa === true,
    firewall: parts.has('firewall'),
  };
}

/** The programs that a host needs for its roles. install.sh installs those that are missing. */
export function requiredPrograms(roles: HostRoles): ProgramName[] {
  return [
    'cmp',
    'ip',
    'sysctl',
    ...(roles.kubernetes ? (['modprobe'] as const) : []),
    ...(roles.etcd ? (['useradd', 'tar'] as const) : []),
    ...(roles.firewall ? (['nft'] as const) : []),
    ...(roles.etcd || roles.loadBalancer !== undefined ? (['curl'] as const) : []),
    ...(roles.loadBalancer === undefined ? [] : [roles.loadBalancer]),
    ...(roles.keepalived ? (['keepalived'] as const) : []),
  ];
}
