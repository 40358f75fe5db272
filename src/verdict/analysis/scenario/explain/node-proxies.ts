import {
  externalClientTargets,
  masterOfOutsideClients,
  usedNodeProxyOf,
} from '../../../../design/graph/endpoint-target.ts';
import { runsNodeProxy, builtInProxyOf } from '../../../../design/graph/node-proxy.ts';
import { controlPlaneBackendsOf } from '../../../../design/graph/topology-index.ts';
import { nodeLossTimers } from '../../../../design/model/control-plane/control-plane-timers.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import {
  nodeProxyOf,
  nodeProxySettings,
} from '../../../../design/model/load-balancing/node-proxy.ts';
import type { SideState } from '../../verdict.ts';
import type { Duration } from '../scenario-report.ts';
import { nameListMessage } from './names.ts';
import type { Situation } from './situation.ts';

const texts = localizedTexts({
  withoutApi: 'Only {workers} cannot reach the API.',
  withoutProxy:
    'The proxy on {workers} has failed. The pods there keep running, but {count|the node becomes|the nodes become} NotReady after {grace} s. After another {toleration} s, Kubernetes starts the pods elsewhere.',
  outsideMaster:
    'Outside the cluster, kubectl can no longer connect to {endpointTarget}, so use another master’s address until that master recovers. The nodes do not need that address.',
  outsideEndpoint:
    'Outside the cluster, kubectl can no longer connect to {endpointTarget}. The nodes do not need that endpoint, because each has its own proxy.',
  wait: 'New connections from a node to {masters} wait up to {connect} s, and the node’s proxy then switches to another master',
});

/**
 * Returns the running workers on `side` whose local proxy has failed, while the API itself works.
 */
function workersWithFailedProxy(now: Situation, side: SideState): string[] {
  if (side.api === 'unavailable' || nodeProxyOf(now.index.topology.endpoints) === undefined)
    return [];
  const hosts = new Set(side.hosts);
  return now.index.workers.flatMap((worker) => {
    const { id, host } = worker;
    const isCut =
      runsNodeProxy(now.index, worker) && now.isRunning(id) && !now.isRunning(id, 'proxy');
    return isCut && hosts.has(host) ? [id] : [];
  });
}

/** Names the nodes that cannot reach the API, although others can. */
export function describeNodesWithoutApi(now: Situation, side: SideState): Message[] {
  const ids = workersWithFailedProxy(now, side);
  return ids.length === 0
    ? []
    : [message(texts.withoutApi, { workers: nameListMessage(now.index, ids) })];
}

/** Says what happens on nodes whose proxy failed. */
export function describeFailedProxies(now: Situation, side: SideState): Message[] {
  const ids = workersWithFailedProxy(now, side);
  if (ids.length === 0) return [];
  const timers = nodeLossTimers(now.index.topology.cluster);
  const workers = nameListMessage(now.index, ids);
  return [message(texts.withoutProxy, { workers, count: ids.length, ...timers })];
}

/** Says if clients outside the cluster have lost the API, although the nodes have it. */
export function describeExternalClientOutage(now: Situation, side: SideState): Message[] {
  const { index } = now;
  if (usedNodeProxyOf(index) === undefined || side.api === 'unavailable') return [];
  const master = masterOfOutsideClients(index);
  const endpointTargets = master ? [master] : externalClientTargets(index);
  const works = ({ id }: { readonly id: string }): boolean =>
    index.endpoints.has(id) ? side.servingEndpoints.includes(id) : now.isUsable(id);
  if (endpointTargets.length === 0 || endpointTargets.some(works)) return [];
  const ids = endpointTargets.map(({ id }) => id);
  const isMaster = ids.every((id) => index.components.has(id));
  const text = isMaster ? texts.outsideMaster : texts.outsideEndpoint;
  return [message(text, { endpointTarget: nameListMessage(index, ids) })];
}

/**
 * Returns the delay of new connections through node proxies while a master's host does not respond.
 * The proxy tries the next master after its connect timeout.
 */
export function nodeProxyDelays(
  before: Situation,
  now: Situation,
  side: SideState,
): { readonly what: Message; readonly takes: Duration }[] {
  const { index } = now;
  const proxy = nodeProxyOf(index.topology.endpoints);
  if (proxy === undefined || !side.servingEndpoints.includes(proxy.id)) return [];
  if (builtInProxyOf(index) !== undefined) return [];
  const masters = controlPlaneBackendsOf(index, proxy.id).flatMap(({ component: { id, host } }) => {
    const answers = now.hostUp(host) && now.sideReaches(side, id);
    return before.isUsable(id) && !answers ? [id] : [];
  });
  if (masters.length === 0) return [];
  const { connectTimeout: connect } = nodeProxySettings(proxy);
  return [
    {
      what: message(texts.wait, { masters: nameListMessage(index, masters), connect }),
      takes: { min: 0, max: connect },
    },
  ];
}
