import { isPlainKubeadm } from '../../../../design/model/control-plane/installer.ts';
import { findUnknownFact } from '../../../../design/model/provenance/unknown-facts.ts';
import { references } from '../../support/references.ts';
import { ruleOnNodeProxy } from '../../support/rule-on.ts';

export const rule = ruleOnNodeProxy({
  id: 'lb/node-proxy-port',
  severity: 'warning',
  title: 'Proxy and masters use different ports',
  says: {
    differ:
      '“{endpoint}” is set to listen on port {port} on each worker, but the masters listen on {masters}. kubeadm configures the same API port for all nodes, so the exported proxy listens on {masters} instead.',
  },
  why: 'controlPlaneEndpoint has only one port. Workers use it to reach their local proxy, and each master uses it to reach its own API server.',
  remedy: 'Set the proxy to the same port as the API servers.',
  references: [references.kubeadmHa],
  wrong: ({ id, port }, { index }) => {
    const { apiServerPort } = index.topology.cluster;
    const assumes = findUnknownFact(index.topology, 'master-access', id);
    return (
      isPlainKubeadm(index.topology.cluster) &&
      port !== apiServerPort && { data: { port, masters: apiServerPort }, assumes }
    );
  },
  fix: (_, { index }) => {
    const port = index.topology.cluster.apiServerPort;
    return { safe: 'Use port {port} for the proxy', data: { port }, patch: { port } };
  },
});
