import { usualKubernetesVersion } from '../model/releases/installers.ts';
import { exampleInterface, isExampleName } from '../model/examples.ts';
import { newEtcdVersion } from '../model/releases/newest.ts';
import type { Topology } from '../model/topology.ts';
import type { OpenValue } from '../site/open-values.ts';
import type { Command } from './command.ts';

/** The value that Quorate uses for an open one of the cluster. Undefined for addresses and names. */
export function usualValue({ cluster }: Topology, { what }: OpenValue): string | undefined {
  switch (what) {
    case 'kubernetes-version':
      return usualKubernetesVersion(cluster);
    case 'etcd-version':
      return newEtcdVersion;
    case 'pod-network':
      return cluster.podSubnets.join(', ');
    case 'service-network':
      return cluster.serviceSubnets.join(', ');
    default:
      return undefined;
  }
}

/**
 * The edit that says that an example, or the usual value, is right. Undefined if only a new value
 * helps: for a gap, and for a name that exists nowhere.
 */
export function acceptValue(topology: Topology, open: OpenValue): Command | undefined {
  const { what, element: id = '', example } = open;
  const { cluster, hosts } = topology;
  const setting = (patch: Readonly<Record<string, unknown>>): Command => ({
    type: 'update-settings',
    part: 'cluster',
    patch,
  });
  switch (what) {
    case 'kubernetes-version':
      return setting({ kubernetesVersion: usualKubernetesVersion(cluster) });
    case 'pod-network':
      return setting({ podSubnets: cluster.podSubnets });
    case 'service-network':
      return setting({ serviceSubnets: cluster.serviceSubnets });
    case 'etcd-version':
      return {
        type: 'update-element',
        collection: 'etcdClusters',
        id,
        patch: { version: newEtcdVersion },
      };
    case 'endpoint':
      return setting({ endpoint: '' });
    case 'interface':
      return { type: 'update-element', collection: 'hosts', id, patch: { interface: example } };
    case 'address': {
      if (example === undefined || isExampleName(example)) return undefined;
      const host = hosts.find((each) => each.id === id);
      return host === undefined
        ? { type: 'update-element', collection: 'endpoints', id, patch: { address: example } }
        : { type: 'update-element', collection: 'hosts', id, patch: { addresses: host.addresses } };
    }
    default:
      return undefined;
  }
}

/** The edit that takes back the interface that somebody named for a host. */
export function forgetInterface(id: string): Command {
  const patch = { interface: exampleInterface };
  return { type: 'update-element', collection: 'hosts', id, patch, example: true };
}
