import type { PropertyOwner } from '../../../../design/model/properties/registry.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import {
  serversInSettings,
  type SettingServer,
} from '../../../../design/services/setting-servers.ts';

/** The field that specifies a server. A backup target belongs to the etcd cluster `element`. */
export type ServerSetting =
  | { readonly part: 'cluster' | 'network'; readonly name: string; readonly element?: undefined }
  | { readonly part: PropertyOwner; readonly name: string; readonly element: string };

export function settingOfServer(topology: Topology, server: SettingServer): ServerSetting {
  switch (server.kind) {
    case 'jump':
      return { part: 'cluster', name: 'sshJumpHost' };
    case 'proxy':
      return { part: 'cluster', name: 'httpProxy' };
    case 'identity':
      return { part: 'cluster', name: 'apiServerOptions' };
    case 'registry': {
      const cluster = { ...topology.cluster, registryMirrors: [] };
      const isMain = serversInSettings({ ...topology, cluster }).some(
        ({ kind, host }) => kind === 'registry' && host === server.host,
      );
      return { part: 'cluster', name: isMain ? 'imageRegistry' : 'registryMirrors' };
    }
    case 'backup': {
      const own = topology.etcdClusters.find((each) => each.backupTarget?.trim() === server.text);
      return { part: 'etcd-cluster', name: 'backupTarget', element: own?.id ?? '' };
    }
    default:
      return { part: 'network', name: 'dnsServers' };
  }
}
