import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import {
  loadBalancerSettings,
  hasProxy,
} from '../../../../design/model/load-balancing/load-balancer-settings.ts';
import { requiredFileLimit } from '../../support/connections.ts';
import { nodeCount } from '../../support/node-count.ts';
import { ruleOnLoadBalancer } from '../../support/rule-on.ts';

const ROUND = 1_000;

const thresholds = {
  perNode: { value: 5, about: { en: 'API connections per node' } },
  clients: {
    value: 200,
    about: { en: 'Connections from all other clients' },
  },
  reserve: {
    value: 2,
    about: { en: 'Multiplier that allows for reconnects while old connections are still open' },
  },
} as const;

export const rule = ruleOnLoadBalancer({
  id: 'lb/maxconn',
  severity: 'warning',
  thresholds,
  title: 'Connection limit too low',
  says: {
    few: '“{loadBalancer}” allows {connections} connections, but {nodes} nodes may need {needed}. Above the limit, kubelets have to wait.',
  },
  why: 'A single load balancer must carry the connections from all nodes, and twice that number when they all reconnect. Connections above the limit wait in a queue, so the API appears to be down to those nodes.',
  remedy: 'Raise both the connection limit and the service’s open file limit.',
  field: 'maxConnections',
  references: [
    'Quorate’s estimate: five connections for each node and 200 for other clients, doubled',
  ],
  wrong: (loadBalancer, { index }) => {
    const { maxConnections: connections } = loadBalancerSettings(loadBalancer);
    const needed = neededConnections(index);
    return (
      hasProxy(loadBalancer) &&
      connections < needed && { data: { connections, nodes: nodeCount(index), needed } }
    );
  },
  fix: (loadBalancer, { index }) => {
    const maxConnections = Math.ceil(neededConnections(index) / ROUND) * ROUND;
    const files = requiredFileLimit(loadBalancer, maxConnections);
    const isEnough = files <= loadBalancerSettings(loadBalancer).fileLimit;
    return {
      safe: 'Allow {maxConnections} connections',
      data: { maxConnections },
      patch: { maxConnections, ...(isEnough ? {} : { fileLimit: files }) },
    };
  },
});

function neededConnections(index: TopologyIndex): number {
  const { perNode, clients, reserve } = thresholds;
  return reserve.value * (perNode.value * nodeCount(index) + clients.value);
}
