import { expect, it } from 'vitest';
import { evaluateScenario } from '../evaluate.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { InstallerId } from '../../../design/model/control-plane/installer.ts';
import { scenarioTexts } from '../../../testing/verdict/tell-scenario.ts';
import { topology, TopologyBuilder } from '../../../testing/topology-builder.ts';
import { dnsWaitNotes } from '../../statement/dns-wait.ts';

const designFor = (installer: InstallerId) =>
  topology().cluster({ installer }).stacked(3).workers(2);
const scenarioJson = (builder: TopologyBuilder, ...failed: string[]): string =>
  JSON.stringify(scenarioTexts(builder, { failed }));

it('keeps the nodes of k3s working without the endpoint', () => {
  const loseOnlyBalancer = (installer: InstallerId) =>
    scenarioJson(designFor(installer).loadBalancers(1, { healthCheck: 'tcp' }), 'host-lb1');
  expect(loseOnlyBalancer('k3s')).toContain('The nodes keep working');
  expect(loseOnlyBalancer('k3s')).not.toContain('NotReady');
  expect(loseOnlyBalancer('talos')).toMatch(/keep working.*turned off KubePrism/);
  expect(loseOnlyBalancer('k0s')).toMatch(/NotReady.*where Envoy is turned on/);
  expect(loseOnlyBalancer('kubeadm')).toContain('NotReady');
});

it('loses the VIP of kube-vip with a stopped server of an imported RKE2, but not the nodes', () => {
  expect(scenarioJson(designFor('rke2').kubeVip('10.0.0.100'), 'm1')).toContain(
    'The API serves reads and writes',
  );
  const design = designFor('rke2')
    .kubeVip('10.0.0.100')
    .with(({ checks, cluster }) => {
      checks.running = true;
      checks.runningVersion = cluster.kubernetesVersion;
    });
  for (const stopped of ['m1', 'm1:kube-apiserver']) {
    expect(scenarioJson(design, stopped)).toMatch(/The API is unavailable.*The nodes keep working/);
  }
  expect(scenarioTexts(design, { failed: ['host-m1'] })[0]?.moves).toHaveLength(1);
});

it('stops a server of k3s as a whole', () => {
  const afterEtcdStops = (builder: TopologyBuilder) =>
    evaluateScenario(indexTopology(builder.build()), { failed: ['e1'] })[0]?.api;
  expect(afterEtcdStops(designFor('k3s').nodeProxy())).toBe('degraded');
  expect(afterEtcdStops(designFor('rke2').nodeProxy())).toBe('partial');
  expect(scenarioJson(designFor('k3s').nodeProxy(), 'm1:kube-apiserver')).toContain(
    '2 of 3 etcd voters are up',
  );
});

it('knows that a load balancer of others keeps a master without etcd if /readyz is closed', () => {
  const without = (installer: InstallerId) =>
    scenarioJson(designFor(installer).cloudLoadBalancer(), 'e1');
  expect(without('talos')).toContain('does not detect');
  expect(without('kubespray')).not.toContain('does not detect');
});

it('gives built-in programs no times of others', () => {
  expect(scenarioJson(designFor('talos').kubeVip('10.0.0.100'), 'host-m1')).toContain(
    'm1 > m2, 0–63 s',
  );
  expect(scenarioJson(designFor('k0s').kubeVip('10.0.0.100'), 'host-m1')).toContain(
    'm1 > m2, 0–3.2 s',
  );
  expect(scenarioJson(designFor('k3s').nodeProxy(), 'host-m1')).toContain('not known how long');
});

it('blames no load balancer that the clients pass by', () => {
  const design = topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100', { port: 6443 });
  expect(scenarioJson(design, 'm1:kube-apiserver')).toContain(
    'clients can reach only the API server on',
  );
});

it('counts the proxy that the files give k0s, unless the cluster already runs', () => {
  const design = () => designFor('k0s').loadBalancers(1, { healthCheck: 'tcp', port: 443 });
  expect(scenarioJson(design(), 'host-lb1')).toContain('The nodes keep working');
  const running = design().with(({ checks, cluster }) => {
    checks.running = true;
    checks.runningVersion = cluster.kubernetesVersion;
  });
  expect(scenarioJson(running, 'host-lb1')).toContain('NotReady');
});

it('lets kubelets wait for a DNS name only if they have no proxy', () => {
  const note = (installer: InstallerId) => {
    const masters = indexTopology(designFor(installer).build()).controlPlanes.map(({ id }) => id);
    const design = designFor(installer).dnsName(masters).build();
    return JSON.stringify(dnsWaitNotes(indexTopology(design)));
  };
  expect(note('kubeadm')).toContain('kubelets wait');
  expect(note('rke2')).toContain('kubectl waits');
});
