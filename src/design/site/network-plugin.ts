import { plainText } from '../../format/text.ts';
import { parseCidr } from '../model/ip.ts';
import type { Cluster } from '../model/topology.ts';

export interface PluginPort {
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
}

/**
 * The network plugins that a design can name, with the ports that they need between all nodes. These
 * are the ports for VXLAN, which the bundle sets.
 * Source: rancher/rke2-docs, install/requirements.md.
 */
export const networkPlugins = {
  flannel: { name: 'Flannel', ports: [{ protocol: 'udp', port: 8472 }] },
  cilium: {
    name: 'Cilium',
    ports: [
      { protocol: 'udp', port: 8472 },
      { protocol: 'tcp', port: 4240 },
    ],
  },
  calico: {
    name: 'Calico',
    ports: [
      { protocol: 'udp', port: 4789 },
      { protocol: 'tcp', port: 5473 },
    ],
  },
} as const satisfies Record<string, { name: string; ports: readonly PluginPort[] }>;

/** `unusable`: a word that names no plugin. The bundle treats it like `none`. */
export type PluginChoice =
  | { readonly kind: keyof typeof networkPlugins | 'none' | 'unusable' }
  | { readonly kind: 'manifest'; readonly source: string };

/** What the setting “Pod network” means. */
export function networkPluginOf({ podNetwork = '', podSubnets }: Cluster): PluginChoice {
  const source = plainText(podNetwork).trim();
  const kind = source.toLowerCase();
  if (kind === '' || kind === 'flannel') {
    // The manifest of Flannel needs an IPv4 network.
    const hasIpv4 = podSubnets.some((subnet) => parseCidr(subnet)?.family === 'IPv4');
    return { kind: hasIpv4 ? 'flannel' : 'none' };
  }
  if (kind === 'cilium' || kind === 'calico' || kind === 'none') return { kind };
  return /\/|\.(?:ya?ml|json)$/.test(kind) ? { kind: 'manifest', source } : { kind: 'unusable' };
}

/** Empty if the design does not say which plugin it uses. */
export function networkPluginPorts(cluster: Cluster): readonly PluginPort[] {
  const { kind } = networkPluginOf(cluster);
  return kind === 'flannel' || kind === 'cilium' || kind === 'calico'
    ? networkPlugins[kind].ports
    : [];
}
