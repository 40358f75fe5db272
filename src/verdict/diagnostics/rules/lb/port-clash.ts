import { portTaken } from '../../../conditions/load-balancers.ts';
import { hostOf, loadBalancerGroups } from '../../../../design/graph/topology-index.ts';
import { conflictingListener } from '../../../../design/graph/listeners.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

/** Ports that kubeadm's guide and kubespray use for a load balancer on a master. */
const proposedPorts = [8443, 9443, 16443] as const;

export const rule = defineRule({
  ...portTaken,
  severity: 'error',
  title: 'Port conflict on a host',
  says: {
    clash:
      '“{loadBalancer}” is set to listen on port {port} on host “{host}”, but {listener} already uses that port, so one of them will fail to start.',
  },
  why: 'Both processes bind to all of the host’s addresses, so the second one to start fails with “Address already in use”. haproxy -c does not detect this.',
  remedy:
    'If the load balancer runs on the masters, give it another port, such as 8443, and use that port for the API endpoint.',
  brief: { en: 'two processes on one host use port {port}' },
  field: 'port',
  references: [
    references.kubeadmConsiderations,
    references.portsProtocols,
    'Measured: HAProxy 2.6 fails at start, not at -c',
  ],
  needs: { host: hostOf },
  // Clients use one port for a VIP, whichever host holds it, so the whole group gets the new port.
  fix: (loadBalancer, { index }) => {
    const { members } =
      loadBalancerGroups(index).find((group) => group.members.includes(loadBalancer)) ?? {};
    const port = proposedPorts.find(
      (candidate) =>
        candidate !== loadBalancer.port &&
        members?.every((member) => conflictingListener(index, member, candidate) === undefined),
    );
    return (
      port !== undefined && {
        suggestion: 'Listen on port {port}',
        data: { port },
        edit: (draft) => {
          for (const { id } of members ?? []) draft.patch('components', id, { port });
        },
      }
    );
  },
});
