import { expect } from 'vitest';
import type {
  Topology,
  LoadBalancer,
  VipEndpoint,
  EtcdCluster,
} from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology, TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './unusable-setting.ts';

const sound = (balancer: Partial<LoadBalancer> = {}, vip: Partial<VipEndpoint> = {}) =>
  topology().stacked(3).loadBalancers(1).loadBalancers(1, balancer).vip('10.0.0.100', vip);
const ofEtcd = (patch: Partial<EtcdCluster>) =>
  sound().with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, patch));

const cases: Readonly<Record<string, TopologyBuilder>> = {
  packageSource: sound().cluster({ packageSource: 'nexus.bank.example/repository/k8s' }),
  source: sound().cluster({ etcdSource: 'ftp://nexus.bank.example/etcd' }),
  proxy: sound().cluster({ httpProxy: 'ftp://proxy.bank.example' }),
  exception: sound().cluster({ httpProxy: 'proxy.bank.example:3128', noProxy: ['a b'] }),
  mirror: sound().cluster({ registryMirrors: ['https://mirror.bank.example'] }),
  registry: sound().cluster({ imageRegistry: 'registry.bank.example/k8s:1' }),
  podNetwork: sound().cluster({ podNetwork: 'weave' }),
  name: sound().cluster({ endpoint: 'https://api.bank.example:6443' }),
  address: topology().stacked(3).nodeProxy().cluster({ endpoint: '10.0.0.11' }),
  balancer: topology()
    .stacked(3)
    .externalLoadBalancer()
    .with(({ endpoints }) => Object.assign(endpoints[0]!, { address: 'https://f5:6443' })),
  gate: sound().cluster({ featureGates: { 'a-b': true } }),
  character: sound().cluster({ schedulerOptions: [{ name: 'v', value: '\u0007' }] }),
  interface: sound().with(({ hosts }) => Object.assign(hosts[3]!, { interface: 'eth 0' })),
  prefix: sound({}, { prefixLength: 33 }),
  advert: sound({}, { vrrpVersion: 2, advertInterval: 0.5 }),
  user: sound({}, { checkUser: 'Ops Team' }),
  noVip: sound({ bindTo: 'vip' }, { members: ['lb1'] }),
  idle: sound({ idleTimeout: 0 }),
  nginx: sound({ software: 'nginx', checkFall: 2 }),
  quota: ofEtcd({ quotaBackendBytes: -1 }),
  setting: ofEtcd({ options: [{ name: 'heartbeat-interval', value: '200' }] }),
  member: ofEtcd({ options: [{ name: 'name', value: 'a' }] }),
  otherEtcd: topology()
    .controlPlanes(2)
    .externalEtcd(2)
    .with(({ etcdClusters, links }) => {
      const [first] = etcdClusters;
      etcdClusters.push({
        ...first!,
        id: 'other',
        name: 'other',
        members: first!.members.splice(1),
      });
      Object.assign(links[1]!, { to: 'other' });
    }),
};

ruleTester(rule, {
  valid: [
    {
      name: 'the settings of a bank',
      topology: sound().cluster({
        packageSource: 'https://nexus.bank.example/repository/k8s',
        httpProxy: 'http://proxy.bank.example:3128',
        noProxy: ['.bank.example'],
        imageRegistry: 'registry.bank.example/k8s',
        registryMirrors: ['docker.io=https://mirror.bank.example'],
      }),
    },
  ],
  invalid: [
    ...Object.entries(cases).map(([messageId, design]) => ({
      name: `a wrong value: ${messageId}`,
      topology: design,
      diagnostics: [{ messageId }],
      ...(messageId === 'packageSource'
        ? {
            fix: 'safe' as const,
            fixed: ({ cluster }: Topology) =>
              expect(cluster.packageSource).toBe('https://nexus.bank.example/repository/k8s'),
          }
        : { fix: 'none' as const }),
    })),
    {
      name: 'an address as the interface',
      topology: sound().with(({ hosts }) => {
        for (const host of hosts) host.interface = 'ens3';
        Object.assign(hosts[3]!, { interface: '10.40.1.6' });
      }),
      diagnostics: [{ messageId: 'interface' }],
      fix: 'suggestion',
      fixed: ({ checks }) => expect(checks.examples).toEqual(['eth0']),
    },
  ],
});
