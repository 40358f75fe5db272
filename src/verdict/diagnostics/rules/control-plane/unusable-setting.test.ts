import { expect } from 'vitest';
import type {
  Topology,
  LoadBalancer,
  VipEndpoint,
  EtcdCluster,
} from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './unusable-setting.ts';

const validDesign = (balancer: Partial<LoadBalancer> = {}, vip: Partial<VipEndpoint> = {}) =>
  topology().stacked(3).loadBalancers(1).loadBalancers(1, balancer).vip('10.0.0.100', vip);
const withEtcdSettings = (patch: Partial<EtcdCluster>) =>
  validDesign().with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, patch));

const cases: Readonly<Record<string, TopologyBuilder>> = {
  packageSource: validDesign().cluster({ packageSource: 'nexus.bank.example/repository/k8s' }),
  source: validDesign().cluster({ etcdSource: 'ftp://nexus.bank.example/etcd' }),
  proxy: validDesign().cluster({ httpProxy: 'ftp://proxy.bank.example' }),
  exception: validDesign().cluster({ httpProxy: 'proxy.bank.example:3128', noProxy: ['a b'] }),
  mirror: validDesign().cluster({ registryMirrors: ['https://mirror.bank.example'] }),
  registry: validDesign().cluster({ imageRegistry: 'registry.bank.example/k8s:1' }),
  podNetwork: validDesign().cluster({ podNetwork: 'weave' }),
  name: validDesign().cluster({ endpoint: 'https://api.bank.example:6443' }),
  domain: validDesign().cluster({ dnsDomain: 'corp..local' }),
  address: topology().stacked(3).nodeProxy().cluster({ endpoint: '10.0.0.11' }),
  balancer: topology()
    .stacked(3)
    .externalLoadBalancer()
    .with(({ endpoints }) => Object.assign(endpoints[0]!, { address: 'https://f5:6443' })),
  gate: validDesign().cluster({ featureGates: { 'a-b': true } }),
  character: validDesign().cluster({ schedulerOptions: [{ name: 'v', value: '\u0007' }] }),
  interface: validDesign().with(({ hosts }) => Object.assign(hosts[3]!, { interface: 'eth 0' })),
  prefix: validDesign({}, { prefixLength: 33 }),
  widePrefix: validDesign({}, { prefixLength: 24 }).with(({ network }) => {
    network.hostSubnets = [{ cidr: '10.0.0.0/25', stretched: false }];
  }),
  advert: validDesign({}, { vrrpVersion: 2, advertInterval: 0.5 }),
  user: validDesign({}, { checkUser: 'Ops Team' }),
  noVip: validDesign({ bindTo: 'vip' }, { members: ['lb1'] }),
  idle: validDesign({ idleTimeout: 0 }),
  nginx: validDesign({ software: 'nginx', checkFall: 2 }),
  quota: withEtcdSettings({ quotaBackendBytes: -1 }),
  setting: withEtcdSettings({ options: [{ name: 'heartbeat-interval', value: '200' }] }),
  member: withEtcdSettings({ options: [{ name: 'name', value: 'a' }] }),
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
      topology: validDesign().cluster({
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
      name: 'a CIDR as the network plugin',
      topology: validDesign().cluster({
        podNetwork: '10.50.0.0/16',
        podSubnets: ['10.244.0.0/16', 'fd00:10::/56'],
      }),
      diagnostics: [{ messageId: 'pluginCidr' }],
      fix: 'suggestion',
      fixed: ({ cluster: { podNetwork, podSubnets } }) =>
        expect([podNetwork, podSubnets]).toEqual([undefined, ['10.50.0.0/16', 'fd00:10::/56']]),
    },
    {
      name: 'an address as the interface',
      topology: validDesign().with(({ hosts }) => {
        for (const host of hosts) host.interface = 'ens3';
        Object.assign(hosts[3]!, { interface: '10.40.1.6' });
      }),
      diagnostics: [{ messageId: 'interface' }],
      fix: 'suggestion',
      fixed: ({ hosts }) => expect(hosts[3]!.placeholders).toEqual(['eth0']),
    },
  ],
});
