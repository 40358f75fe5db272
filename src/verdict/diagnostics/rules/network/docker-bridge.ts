import { cidrsOverlap } from '../../../../design/model/network/ip.ts';
import { replaceNetworkFix } from '../../support/overlaps.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { networkSettings } from '../../../conditions/condition.ts';

/** dockerd's default network for docker0. */
const BRIDGE = '172.17.0.0/16';

export const rule = ruleOnDesign({
  id: 'network/docker-bridge',
  severity: 'info',
  title: 'Overlap with Docker’s bridge network',
  says: {
    pods: 'Pod network {cidr} overlaps {bridge}, which Docker uses for docker0. Hosts that run Docker may be unable to reach these addresses.',
    services:
      'Service network {cidr} overlaps {bridge}, which Docker uses for docker0. Hosts that run Docker may be unable to reach these addresses.',
    hosts:
      'Host subnet {cidr} overlaps {bridge}, which Docker uses for docker0. Hosts that run Docker may be unable to reach these addresses.',
  },
  why: 'Hosts that run Docker, such as build servers and workstations, route Docker’s address range to their own bridge. They cannot reach cluster addresses in that range.',
  remedy: 'Choose another network, or change Docker’s bridge network (bip).',
  folds: 'installation',
  references: ['Docker, dockerd: --bip, default address pools'],
  wrong: ({ topology: { cluster, network } }) => {
    const overlappingBridge = (cidrs: readonly string[]): string[] =>
      [...new Set(cidrs)].filter((cidr) => cidrsOverlap(cidr, BRIDGE));
    const hostSubnets = network.hostSubnets.map(({ cidr }) => cidr);
    return [
      ...overlappingBridge(cluster.podSubnets).map((cidr) => ({ data: { cidr, bridge: BRIDGE } })),
      ...overlappingBridge(cluster.serviceSubnets).map((cidr) => ({
        says: 'services' as const,
        data: { cidr, bridge: BRIDGE },
      })),
      ...overlappingBridge(hostSubnets).map((cidr) => ({
        says: 'hosts' as const,
        data: { cidr, bridge: BRIDGE },
        on: [networkSettings] as const,
      })),
    ];
  },
  // The fix replaces only a pod or service network. The hosts' subnet belongs to the real network.
  fix: (index, _, { messageId, data }) =>
    messageId !== 'hosts' &&
    replaceNetworkFix(index, messageId === 'pods' ? 'pod' : 'service', String(data['cidr'])),
});
