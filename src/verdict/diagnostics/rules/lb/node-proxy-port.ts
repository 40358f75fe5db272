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
      '“{endpoint}” listens on port {port} of each worker, and the masters on {masters}. kubeadm gives all nodes one port, so the exported proxy uses {masters}.',
  },
  why: 'controlPlaneEndpoint has only one port. Workers find their proxy there, and each master its own API server.',
  remedy: 'Use the port of the API servers for the proxy.',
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
