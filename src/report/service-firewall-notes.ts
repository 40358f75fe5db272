import { hostsOf } from '../design/graph/domains.ts';
import { flowPorts } from '../design/graph/flows.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { installerOf, isPlainKubeadm } from '../design/model/control-plane/installer.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { cidrContains, parseCidr } from '../design/model/network/ip.ts';
import type { Host } from '../design/model/topology.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { servicesOf } from '../design/services/services.ts';
import type { Inline } from './blocks/inline.ts';
import type { End } from './connection-ends.ts';
import { portText } from './connection-table.ts';
import { networkConnectionsOf } from './connections.ts';
import type { NeededConnection } from './needed-connection.ts';
import { nameHosts } from './host-sets.ts';

const texts = localizedTexts({
  closed:
    'The zip does not open ports for {name}. If the hosts have a firewall, such as firewalld or ufw, open {ports} on {hosts}.',
  dropped:
    'The firewall rules in the zip drop traffic to {port} on {hosts} unless it comes from {allowed}. Make sure that {name} connects from an allowed source.',
  etcdClients: 'a master or an etcd host',
  etcdPeers: 'an etcd host',
  networks: 'a host subnet or the pod network of this design',
});

/** A port that the zip's nftables rules close to all sources but some. */
interface Guard {
  readonly port: number;
  readonly hosts: ReadonlySet<Host>;
  readonly allowed: Inline;
  readonly admits: (source: End) => boolean;
}

/** Says where a service needs a port on a host of the cluster, because services never change the zip. */
export const serviceFirewallNotes = memoizeWeak((index: TopologyIndex): readonly Message[] => {
  if (servicesOf(index).length === 0) return [];
  const { cluster } = index.topology;
  const all = networkConnectionsOf(index);
  const targetsOf = ({ to }: NeededConnection): Host[] =>
    to.flatMap(({ id }) => (index.componentsOnHost.has(id) && index.hosts.get(id)) || []);
  // The cluster and its installation need these ports anyway.
  const adminPort = `tcp/${installerOf(cluster).adminPort ?? cluster.sshPort ?? 22}`;
  const open = new Set(
    all.flatMap((each) =>
      each.service ? [] : each.to.map(({ id }) => `${portText(each, true).join()} ${id}`),
    ),
  );
  const guards = guardsOf(index);
  return servicesOf(index).flatMap((service) => {
    const { name } = service;
    const own = all.filter((each) => each.service === service);
    const closed = own.flatMap((each) =>
      portText(each, true).flatMap((port) => {
        const hosts = targetsOf(each).filter(({ id }) => !open.has(`${port} ${id}`));
        return hosts[0] && port !== adminPort ? { port, hosts } : [];
      }),
    );
    const closedNotes = Array.from(
      groupBy(closed, ({ hosts }) => hosts.map(({ id }) => id).join()).values(),
      (alike) => {
        const ports = joinWithAnd([...new Set(alike.map(({ port }) => port))]);
        const hosts = joinWithAnd(nameHosts(index, alike[0].hosts));
        return message(texts.closed, { name, ports, hosts });
      },
    );
    const droppedNotes = guards.flatMap(({ port, hosts: guarded, allowed, admits }) => {
      const hit = own
        .filter((each) => usesTcpPort(each, port) && !each.from.every(admits))
        .flatMap((each) => targetsOf(each).filter((host) => guarded.has(host)));
      if (!hit[0]) return [];
      const hosts = joinWithAnd(nameHosts(index, hit));
      return message(texts.dropped, { name, port: `tcp/${port}`, hosts, allowed });
    });
    return [...closedNotes, ...droppedNotes];
  });
});

const usesTcpPort = (
  { protocol = 'tcp', port = 0, lastPort = port }: NeededConnection,
  wanted: number,
): boolean => protocol === 'tcp' && port <= wanted && wanted <= lastPort;

/** What `bundle/network/firewall.ts` filters. A property test compares the two. */
function guardsOf(index: TopologyIndex): Guard[] {
  const { cluster, network } = index.topology;
  if (network.hostFirewall === false || !isPlainKubeadm(cluster)) return [];
  const members = new Set(hostsOf(index, index.etcdMembers));
  const masters = new Set(hostsOf(index, index.controlPlanes));
  const isIn = (hosts: ReadonlySet<Host>, { id }: End): boolean => hosts.has(index.hosts.get(id)!);
  const subnets = network.hostSubnets.flatMap(({ cidr }) => (parseCidr(cidr) ? cidr : []));
  return [
    {
      port: flowPorts.etcdClients,
      hosts: members,
      allowed: texts.etcdClients,
      admits: (end) => isIn(members, end) || isIn(masters, end),
    },
    {
      port: flowPorts.etcdPeers,
      hosts: members,
      allowed: texts.etcdPeers,
      admits: (end) => isIn(members, end),
    },
    {
      port: flowPorts.kubelet,
      hosts: subnets[0] ? masters : new Set(),
      allowed: texts.networks,
      admits: ({ id, addresses }) =>
        index.componentsOnHost.has(id) ||
        (addresses.length > 0 &&
          addresses.every((each) => subnets.some((cidr) => cidrContains(cidr, each)))),
    },
  ];
}
