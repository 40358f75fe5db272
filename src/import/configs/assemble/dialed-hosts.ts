import {
  configuredEndpointAddress,
  directTargetIdOf,
  usedNodeProxyOf,
} from '../../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { installerOf } from '../../../design/model/control-plane/installer.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import type { LeftOut } from '../../../design/model/provenance/left-out.ts';
import { limits, type Host, type Topology } from '../../../design/model/topology.ts';
import { withLeftOut } from '../../left-out.ts';
import { isLoopback, shortName } from '../text/address-port.ts';
import { hostOfPath } from '../text/host-of-path.ts';
import type { FactSource } from './clusters-apart.ts';
import { formatFileLine } from './known-hosts.ts';

const normalizeAddress = (text = ''): string => canonicalIp(text) ?? text.toLowerCase();

/**
 * Gives the fault `dials-one-host` to each node that bypasses the endpoint. A node dials the
 * `server` of its kubelet, or else the API's name. Only its own /etc/hosts resolves a name, because
 * masters often map that name to themselves.
 */
export function withDialedHosts(topology: Topology, sources: readonly FactSource[]): Topology {
  const index = indexTopology(topology);
  const { cluster, endpoints, hosts } = topology;
  const findHost = (text: string): Host | undefined =>
    hosts.find(({ name, addresses }) =>
      canonicalIp(text) ? addresses.includes(text) : shortName(name) === shortName(text),
    );
  const api = normalizeAddress(cluster.endpoint);
  const fronts = new Set(endpoints.map(configuredEndpointAddress).map(normalizeAddress));
  const hasOwnProxy = usedNodeProxyOf(index) ?? installerOf(cluster).proxy?.isAlways;
  const drawn = api && index.components.get(directTargetIdOf(index))?.host;
  const files = sources.filter(
    ({ reader, file }) =>
      reader === 'kubelet' || (reader === 'hosts' && /(?:^|\/)hosts$/.test(file)),
  );
  const faults = new Map<Host, Host['faults']>();
  const leftOut: LeftOut[] = [];
  for (const [folder, own] of groupBy(files, ({ file }) => hostOfPath(file)?.names[0] ?? file)) {
    const facts = own.flatMap((each) => each.facts);
    const kubelet = facts.find((fact) => fact.kind === 'state');
    const name = normalizeAddress(kubelet?.dials ?? api);
    const lines = facts
      .filter((fact) => fact.kind === 'machine')
      .filter(({ machine }) => machine.names.map(normalizeAddress).includes(name));
    const source = lines[0] ?? kubelet;
    const dialed = lines.length > 0 ? lines.flatMap(({ machine }) => machine.addresses) : [name];
    if (source === undefined || (!kubelet && hasOwnProxy)) continue;
    if (dialed.some((each) => each === api || fronts.has(each) || isLoopback(each))) continue;
    const place = formatFileLine(source.at).slice(-limits.name);
    const [target, ...others] = new Set(dialed.map(findHost));
    const node = findHost(folder);
    const layer = [index.controlPlanes, index.loadBalancers].find((all) =>
      all.some(({ host }) => host === target?.id),
    );
    // The design already shows a host that is the endpoint, or the only one of its layer.
    const isExpected = target
      ? target === node || target.id === drawn || layer?.length === 1
      : name === api;
    if (isExpected || others.length > 0) continue;
    if (!node || !target) leftOut.push({ kind: 'dialed', place, about: dialed[0] });
    else if ([...index.controlPlanes, ...index.workers].some(({ host }) => host === node.id))
      faults.set(node, [
        ...(node.faults ?? []),
        { kind: 'dials-one-host', place, about: target.name },
      ]);
  }
  const marked = hosts.map((host) =>
    faults.has(host) ? { ...host, faults: faults.get(host) } : host,
  );
  return withLeftOut({ ...topology, hosts: marked }, leftOut);
}
