import { vipMemberIds } from '../schema/endpoint-traits.ts';
import type { Cluster, Endpoint, Host, Topology } from '../topology.ts';
import { exampleInterface, followedInterfaceEntry, withExampleValues } from './example-values.ts';

/** Whether the files of a VIP can name an interface. Those of KubeKey and kubeasz never do. */
export const vipTakesInterface = ({ installer }: Cluster, { kind }: Endpoint): boolean =>
  kind === 'vip' || (installer !== 'kubekey' && installer !== 'kubeasz');

/**
 * Marks the interface of the `omitted` hosts as an example, because it is only the schema's default.
 * Each holder of a VIP gets its own entry, which makes it a value to fill in. `exampleInterface` is
 * listed for the whole design only if no host states it.
 */
export function markOmittedInterfaces(topology: Topology, omitted: readonly Host[]): Topology {
  if (omitted.length === 0) return topology;
  const { checks, cluster, components, endpoints, hosts } = topology;
  const members = new Set(
    endpoints.flatMap((each) => (vipTakesInterface(cluster, each) ? vipMemberIds(each) : [])),
  );
  const holders = new Set(components.flatMap(({ id, host }) => (members.has(id) ? host : [])));
  const isStated =
    hosts.filter((host) => host.interface === exampleInterface).length > omitted.length;
  return withExampleValues(topology, [
    ...(checks.examples ?? []),
    ...(isStated ? [] : [exampleInterface]),
    ...omitted.filter(({ id }) => holders.has(id)).map(followedInterfaceEntry),
  ]);
}
