import { hostnameSlug, roleNameIfNonLatin } from '../../format/slug.ts';
import { memberHosts } from '../../design/graph/etcd-hosts.ts';
import { flowPorts } from '../../design/graph/flows.ts';
import { nodeAddress, type TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  isLoopbackOrWildcardUrl,
  etcdFlagValueOf,
  parseUrl,
  urlsInEtcdFlag,
} from '../../design/model/control-plane/etcd-options.ts';
import { canonicalIp, ipFamily } from '../../design/model/network/ip.ts';
import type { EtcdCluster } from '../../design/model/topology.ts';
import type { Check, Violation } from './condition.ts';
import { peerOption } from './etcd.ts';

export const listOption = 'initial-cluster';

/**
 * Reports an `initial-cluster` option that does not match the members. It blocks only a new
 * cluster, because etcd reads it only on its first start. Skips URLs without TLS and loopback URLs,
 * which etcd/plain-http and etcd/advertise-loopback report.
 */
export const wrongInitialCluster: Check<EtcdCluster, Text> = (cluster, { index }) =>
  [...memberListProblems(index, cluster), ...sharedPeerUrlProblems(index, cluster)].map(
    (problem) => ({
      ...problem,
      refused: (cluster.runningVersion ?? '').trim() === '',
    }),
  );

type Text = 'missing' | 'unknown' | 'address' | 'same';
type Found = Violation<Text>;

function memberListProblems(index: TopologyIndex, cluster: EtcdCluster): Found[] {
  const option = etcdFlagValueOf(cluster, listOption);
  if (option === undefined) return [];
  const given = new Map(
    option.split(',').flatMap((entry): [string, string][] => {
      const at = entry.indexOf('=');
      return at < 0 ? [] : [[entry.slice(0, at).trim(), entry.slice(at + 1).trim()]];
    }),
  );
  // Expect the host's name for a stacked member, because kubeadm names members after their nodes.
  const drawn = memberHosts(index, cluster).map(({ host, member, learner }) => ({
    name:
      cluster.placement === 'stacked'
        ? hostnameSlug(roleNameIfNonLatin(host.name, 'master'), 'host')
        : hostnameSlug(member.name, 'etcd'),
    learner,
    address: canonicalIp(nodeAddress(host) ?? ''),
  }));
  const names = new Set(drawn.map(({ name }) => name));
  const missing = drawn.flatMap(({ name, learner }) => (given.has(name) || learner ? [] : [name]));
  const unknown = [...given.keys()].filter((name) => !names.has(name));
  const wrong =
    etcdFlagValueOf(cluster, peerOption) === undefined ? drawn.flatMap(wrongPeerUrlIn(given)) : [];
  const found: Found[] = [];
  if (missing.length > 0) found.push({ says: 'missing', data: { members: missing } });
  if (unknown.length > 0) found.push({ says: 'unknown', data: { members: unknown } });
  return [...found, ...wrong.slice(0, 1).map((data): Found => ({ says: 'address', data }))];
}

/**
 * Returns a function that reports a member whose URL in `initial-cluster` is not its own peer URL.
 * Host names are accepted, because they may resolve to the right address.
 */
function wrongPeerUrlIn(given: ReadonlyMap<string, string>) {
  return ({ name, address }: { name: string; address: string | undefined }) => {
    const url = parseUrl(given.get(name) ?? '');
    if (url === undefined || address === undefined || ipFamily(url.host) === undefined) return [];
    if (url.host === address && url.port === flowPorts.etcdPeers) return [];
    const host = ipFamily(address) === 'IPv6' ? `[${address}]` : address;
    return [{ given: url.text, member: name, own: `https://${host}:${flowPorts.etcdPeers}` }];
  };
}

function sharedPeerUrlProblems(index: TopologyIndex, cluster: EtcdCluster): Found[] {
  const [url] = urlsInEtcdFlag(cluster, peerOption);
  if (url === undefined || isLoopbackOrWildcardUrl(url) || memberHosts(index, cluster).length < 2)
    return [];
  return [{ says: 'same', data: { given: url.text } }];
}
