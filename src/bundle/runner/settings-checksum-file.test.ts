import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { shopDesign } from '../../testing/hosts/simulated-cluster.ts';
import { settingsChecksumFile } from './settings-checksum-file.ts';

const checksumTextOf = (design: Topology): string =>
  settingsChecksumFile(indexTopology(design), 'test', 'file').content.replaceAll(/^#.*\n/gm, '');

it('keeps its lines, because running clusters have them', () => {
  expect(checksumTextOf(shopDesign(1, 1))).toMatchInlineSnapshot(`
    "setting cluster.apiServerOptions 4f53cda18c2b
    setting cluster.apiServerPort 996379383479
    setting cluster.controllerManagerOptions 4f53cda18c2b
    setting cluster.dnsDomain 5c7124c9bf08
    setting cluster.endpoint 3545317048e6
    setting cluster.kubernetesVersion 659612d50952
    setting cluster.podSubnets b9fe5c8d78b8
    setting cluster.schedulerOptions 4f53cda18c2b
    setting cluster.serviceSubnets ce499f2e58e3
    setting endpoint e599f4d1f678
    setting network.hostFirewall true
    setting network.hostSubnets 4f53cda18c2b
    setting vip.address e50c924defe7
    setting vip.authentication b5bea41b6c62
    setting vip.kind 8f9147bb0242
    setting vip.unicast b5bea41b6c62
    setting vip.virtualRouterId 031b4af5197e
    setting vip.vrrpVersion d4735e3a265e
    etcd etcd.electionTimeout 405101758459
    etcd etcd.heartbeatInterval ad5736686512
    etcd etcd.options 4f53cda18c2b
    etcd etcd.placement de983b702c1b
    etcd etcd.quotaBackendBytes 0da7aa57bb73
    etcd etcd.version c83f45aca777
    host master-1 10.0.0.21 node 392890749416
    host worker-1 10.0.0.41 node 4d607e64c8e7
    host lb-1 10.0.0.11 other 1bf6759912f8
    host lb-2 10.0.0.12 other e5bda50325af
    link lb-1 (vip) holds
    link lb-2 (vip) holds
    link lb-1 master-1 active
    link lb-2 master-1 active
    "
  `);
});

it('depends on no id, and on nothing that only describes the cluster', () => {
  const design = JSON.parse(JSON.stringify(shopDesign(3, 1)).replaceAll('"m1"', '"x"')) as Topology;
  Object.assign(design.cluster, { sshUser: 'ops', plannedNodes: 50, auditLog: false });
  for (const host of design.hosts) host.cpus = 8;
  expect(checksumTextOf(design)).toBe(checksumTextOf(shopDesign(3, 1)));
});
