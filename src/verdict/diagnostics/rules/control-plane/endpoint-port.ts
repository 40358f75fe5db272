import { loadBalancersOf, otherPort } from '../../../conditions/load-balancers.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { DesignDraft } from '../../../../design/commands/draft.ts';
import { listenerBeside } from '../../../../design/graph/listeners.ts';
import { references } from '../../support/references.ts';
import { ruleOnEndpoint } from '../../support/rule-on.ts';

/** Clients use only one port: that of the first load balancer behind the endpoint. */
export const rule = ruleOnEndpoint({
  id: 'control-plane/endpoint-port',
  severity: 'error',
  title: 'Load balancers use different ports',
  says: {
    differ:
      'Clients reach “{endpoint}” on port {port}, but these load balancers listen on another port: {members}.',
  },
  why: 'controlPlaneEndpoint has only one port. Through a load balancer on another port, nodes cannot join and clients cannot reach the API.',
  remedy: 'Use the same port on all load balancers of the endpoint.',
  references: [references.kubeadmHa, references.kubeadmConsiderations],
  wrong: otherPort,
  // Skips ports that another program uses, or that would break another endpoint.
  fix: (endpoint, { index }) => {
    const members = loadBalancersOf(index, endpoint);
    const before = mismatched(index).filter((id) => id !== endpoint.id);
    for (const port of new Set(members.map((member) => member.port))) {
      const draft = new DesignDraft(index);
      for (const member of members) {
        if (member.port !== port) draft.patch('components', member.id, { port });
      }
      const after = draft.index;
      const isFree = loadBalancersOf(after, endpoint).every(
        (member) => listenerBeside(after, member, port) === undefined,
      );
      if (!isFree || mismatched(after).some((id) => !before.includes(id))) continue;
      const { commands = [] } = draft;
      return {
        suggestion: 'Use port {port} on all load balancers of “{endpoint}”',
        data: { endpoint: endpoint.name, port },
        commands,
      };
    }
    return undefined;
  },
});

function mismatched(index: TopologyIndex): string[] {
  return index.topology.endpoints
    .filter(
      (endpoint) => new Set(loadBalancersOf(index, endpoint).map(({ port }) => port)).size > 1,
    )
    .map(({ id }) => id);
}
