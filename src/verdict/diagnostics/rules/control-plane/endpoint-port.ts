import { loadBalancersOf } from '../../../../design/graph/endpoint-target.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { DesignDraft } from '../../../../design/commands/draft.ts';
import { conflictingListener } from '../../../../design/graph/listeners.ts';
import { endpointPortMismatch } from '../../../conditions/api-endpoint.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...endpointPortMismatch,
  severity: 'error',
  title: 'Clients connect to the wrong port',
  says: {
    differ:
      'Clients connect to “{endpoint}” on port {port}, so they cannot reach these load balancers, which listen on a different port: {members}.',
    bypass:
      'Clients connect to “{endpoint}” on port {port}, which is the API server’s own port. As a result, they bypass the load balancers ({members}) and reach only the master that holds the VIP.',
    masters:
      'Clients connect to “{endpoint}” on port {port}, but the API servers listen on {other}, so the connections fail.',
  },
  why: 'controlPlaneEndpoint has only one port. If a load balancer or API server behind it listens on a different port, nodes cannot join through it and clients cannot use it to reach the API.',
  remedy:
    'Use the same port for the endpoint and for the load balancers or API servers directly behind it.',
  field: 'port',
  references: [references.kubeadmHa, references.kubeadmConsiderations],
  // The fix picks one port for all load balancers. It skips ports that another program uses, or
  // that would break another endpoint.
  fix: (endpoint, { index }) => {
    const members = loadBalancersOf(index, endpoint);
    const [only = index.topology.cluster.apiServerPort, other] = new Set(
      members.map(({ port }) => port),
    );
    if (other === undefined) {
      return {
        suggestion: 'Point clients to port {port}',
        data: { port: only },
        patch: { port: undefined },
      };
    }
    const before = endpointsWithMixedPorts(index).filter((id) => id !== endpoint.id);
    for (const port of new Set(members.map((member) => member.port))) {
      const draft = new DesignDraft(index);
      if (endpoint.port !== undefined) draft.patch('endpoints', endpoint.id, { port: undefined });
      for (const member of members) {
        if (member.port !== port) draft.patch('components', member.id, { port });
      }
      const after = draft.index;
      const isFree = loadBalancersOf(after, endpoint).every(
        (member) => conflictingListener(after, member, port) === undefined,
      );
      if (!isFree || endpointsWithMixedPorts(after).some((id) => !before.includes(id))) continue;
      const { commands = [] } = draft;
      return {
        suggestion: 'Use port {port} on all load balancers behind “{endpoint}”',
        data: { endpoint: endpoint.name, port },
        commands,
      };
    }
    return undefined;
  },
});

function endpointsWithMixedPorts(index: TopologyIndex): string[] {
  return index.topology.endpoints
    .filter(
      (endpoint) => new Set(loadBalancersOf(index, endpoint).map(({ port }) => port)).size > 1,
    )
    .map(({ id }) => id);
}
