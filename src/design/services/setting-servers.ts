import { canonicalIp } from '../model/network/ip.ts';
import { isExampleName } from '../model/provenance/placeholders.ts';
import type { Topology } from '../model/topology.ts';
import { dnsNameOrIp } from '../site/api-endpoint.ts';
import { parseBackupTarget } from '../site/backup-target.ts';
import { registryForAllImages } from '../site/images.ts';
import { proxyUrl } from '../site/proxy.ts';
import { parseRegistryMirror } from '../site/registry-mirrors.ts';
import type { ServiceKind } from './kinds.ts';

/** A server that a setting specifies. Only tables may show it: never a picture, diagram or embed code. */
export interface SettingServer {
  readonly kind: ServiceKind;
  /** Its DNS name or IP address. Empty for an S3 bucket, whose server the design does not specify. */
  readonly host: string;
  /** Undefined if the setting does not determine it. */
  readonly port: number | undefined;
  /** What a table shows. For a backup, that includes the user, bucket and path. Never a password. */
  readonly text: string;
}

/** The server in a URL, or in `user@host:port`. */
function serverIn(kind: ServiceKind, text: string | undefined, port?: number): SettingServer[] {
  const [, scheme = '', rest = ''] = /^(?:(\w+):\/\/)?(.*)$/s.exec(text?.trim() ?? '') ?? [];
  const [, bracketed, plain = '', given] =
    /^(?:\[([^\]]*)\]|([^:/]*))(?::(\d{1,5}))?/.exec(rest.split('@').at(-1)!) ?? [];
  const host = dnsNameOrIp(bracketed ?? plain);
  if (host === undefined) return [];
  const byScheme = { http: 80, https: 443 }[scheme.toLowerCase()];
  return [{ kind, host, port: Number(given) || (byScheme ?? port), text: host }];
}

function backupServer({ backupTarget = '' }: Topology['etcdClusters'][number]): SettingServer[] {
  // A target that does not parse is free text, which can contain a password.
  const target = parseBackupTarget({ backupTarget });
  const text = backupTarget.trim();
  if (target?.kind === 's3') return [{ kind: 'backup', host: '', port: undefined, text }];
  if (target?.kind !== 'ssh') return [];
  return serverIn('backup', target.login, target.port ?? 22).map((each) => ({ ...each, text }));
}

/** The registry, mirrors, proxy, OIDC issuer, backup targets, jump host and DNS servers of a design. */
export function serversInSettings({ cluster, etcdClusters, network }: Topology): SettingServer[] {
  const issuer = cluster.apiServerOptions.find(({ name }) => name === 'oidc-issuer-url');
  return [
    // Of several jump hosts, the last one connects to the cluster.
    ...serverIn('jump', cluster.sshJumpHost?.split(',').at(-1), 22),
    ...serverIn('registry', registryForAllImages(cluster), 443),
    ...(cluster.registryMirrors ?? []).flatMap((each) =>
      serverIn('registry', parseRegistryMirror(each)?.url),
    ),
    ...serverIn('proxy', proxyUrl(cluster.httpProxy ?? '')),
    ...serverIn('identity', issuer?.value),
    ...etcdClusters.flatMap(backupServer),
    ...network.dnsServers.flatMap((each): SettingServer[] => {
      const host = canonicalIp(each);
      return host === undefined ? [] : [{ kind: 'dns', host, port: 53, text: host }];
    }),
  ].filter(({ text }) => !isExampleName(text));
}
