import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { optionValue } from '../../design/model/control-plane/control-plane-timers.ts';
import { etcdFolderFlags } from '../../design/model/control-plane/etcd-settings.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { canonicalCidrList } from '../../design/model/network/ip.ts';
import { clusterSettings, type Condition, type Violation } from './condition.ts';
import { wholeDesign } from './scopes.ts';
import { apiServersOn, hostsOfMasters } from './masters.ts';

/** Flags that duplicate a subnet setting, as [option list, flag, setting]. */
const networkFlags = [
  ['apiServerOptions', 'service-cluster-ip-range', 'serviceSubnets'],
  ['controllerManagerOptions', 'service-cluster-ip-range', 'serviceSubnets'],
  ['controllerManagerOptions', 'cluster-cidr', 'podSubnets'],
] as const;

/**
 * Reports flags that contradict the design's API port, subnets or etcd data folder. A flag changes
 * only one program, while all other files follow the design.
 */
export const overridingFlags: Condition<TopologyIndex, 'port' | 'network' | 'folder'> = {
  id: 'control-plane/overriding-flag',
  scope: wholeDesign,
  wrong: (index) => {
    const { cluster, etcdClusters } = index.topology;
    const found: Violation<'port' | 'network' | 'folder'>[] = [];
    const port = optionValue(cluster.apiServerOptions, 'secure-port');
    if (port !== undefined && Number(port) !== cluster.apiServerPort) {
      const masters = hostsOfMasters(index);
      found.push({
        says: 'port',
        data: {
          list: 'apiServerOptions',
          flag: 'secure-port',
          value: port,
          own: String(cluster.apiServerPort),
        },
        on: [clusterSettings, ...masters],
        stops: apiServersOn(index, masters),
      });
    }
    for (const [list, flag, setting] of networkFlags) {
      const value = optionValue(cluster[list], flag);
      const own = canonicalCidrList(cluster[setting]);
      if (value === undefined || canonicalCidrList(value.split(',')) === own) continue;
      found.push({ says: 'network', data: { list, flag, value, own }, on: [clusterSettings] });
    }
    // Check etcd's folders only for plain kubeadm. Other installers manage the folders themselves.
    for (const etcd of isPlainKubeadm(cluster) ? etcdClusters : []) {
      for (const { name: flag, value } of etcdFolderFlags(etcd)) {
        found.push({ says: 'folder', data: { flag, value }, on: [etcd] });
      }
    }
    return found;
  },
};
