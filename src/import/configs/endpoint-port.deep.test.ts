import { expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';

/** Three masters, each with keepalived and with HAProxy on port 8443. */
function importColocatedProxies(endpoint: string) {
  const files = [1, 2, 3].flatMap((n) => [
    [`m${n}/haproxy.cfg`, haproxyFile({ bind: '*:8443' })],
    [`m${n}/keepalived.conf`, keepalivedFile({ priority: `10${n}` })],
  ]);
  return importFiles({
    ...(Object.fromEntries(files) as Record<string, string>),
    'kubeadm.yaml': `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: ${endpoint}
etcd: { local: { dataDir: /var/lib/etcd } }
`,
  });
}

it('finds no fault if the endpoint names the port of the load balancers', async () => {
  expect((await importColocatedProxies('10.0.0.100:8443')).alarms).not.toContain(
    'control-plane/endpoint-port',
  );
});

it.each(['10.0.0.100', '10.0.0.100:6443'])(
  'sees that clients of %s pass the load balancers by, and still reach one master',
  async (endpoint) => {
    const { alarms, topology } = await importColocatedProxies(endpoint);
    expect(alarms).toContain('control-plane/endpoint-port');
    const { intact, single } = computeTolerance(indexTopology(topology));
    expect(intact.api).toBe('available');
    const masters = topology.components.filter(({ kind }) => kind === 'control-plane');
    const fatal = single.filter(({ state }) => state.api === 'unavailable').map(({ id }) => id);
    expect(masters.filter(({ id }) => fatal.includes(id))).toHaveLength(1);
  },
);
