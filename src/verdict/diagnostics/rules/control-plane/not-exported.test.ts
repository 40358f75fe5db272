import type { InstallerId } from '../../../../design/model/control-plane/installer.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './not-exported.ts';

const withEncryption = (installer: InstallerId) =>
  topology().cluster({ installer, encryptSecrets: true }).stacked(3);
const withApiServerFlag = (installer: InstallerId) =>
  topology()
    .cluster({ installer, apiServerOptions: [{ name: 'oidc-client-id', value: 'kubernetes' }] })
    .stacked(3);
const withExternalEtcd = (installer: InstallerId) =>
  topology().cluster({ installer }).controlPlanes(3).externalEtcd(3);

ruleTester(rule, {
  valid: [
    { name: 'encrypted Secrets with k3s', topology: withEncryption('k3s') },
    { name: 'servers of RKE2 with only etcd', topology: withExternalEtcd('rke2') },
    { name: 'an etcd that Talos refuses, which is an error', topology: withExternalEtcd('talos') },
    {
      name: 'a user for ssh with Talos, which changes nothing in the cluster',
      topology: topology().cluster({ installer: 'talos', sshUser: 'ops' }).stacked(3),
    },
    { name: 'flags of the API server with kubeadm', topology: withApiServerFlag('kubeadm') },
  ],
  invalid: [
    {
      name: 'another ssh user than root with kubeasz',
      topology: topology().cluster({ installer: 'kubeasz', sshUser: 'ops' }).stacked(3),
      diagnostics: [{ messageId: 'settings' }],
      fix: 'none',
    },
    {
      name: 'encrypted Secrets with k0s',
      topology: withEncryption('k0s'),
      diagnostics: [{ messageId: 'settings' }],
      fix: 'none',
    },
    {
      name: 'flags of the API server with Kubespray',
      topology: withApiServerFlag('kubespray'),
      diagnostics: [{ messageId: 'settings' }],
      fix: 'none',
    },
    {
      name: 'flags of etcd with KubeKey',
      topology: withExternalEtcd('kubekey').with(({ etcdClusters }) => {
        etcdClusters[0]!.options = [{ name: 'snapshot-count', value: '5000' }];
      }),
      diagnostics: [{ messageId: 'part' }],
      fix: 'none',
    },
    {
      name: 'an external etcd with k0s',
      topology: withExternalEtcd('k0s'),
      diagnostics: [{ messageId: 'etcd' }],
      fix: 'suggestion',
    },
    {
      name: 'four etcd members with Kubespray',
      topology: topology().cluster({ installer: 'kubespray' }).stacked(4),
      diagnostics: [{ messageId: 'gap' }],
      fix: 'suggestion',
    },
    {
      name: 'a DNS name of all masters with KubeKey',
      topology: topology().cluster({ installer: 'kubekey' }).stacked(3).dnsName(['m1', 'm2', 'm3']),
      diagnostics: [{ messageId: 'front' }],
      fix: 'none',
    },
    {
      name: 'workers behind a load balancer without an IP address with KubeKey',
      topology: topology()
        .cluster({ installer: 'kubekey' })
        .stacked(3)
        .workers(1)
        .cloudLoadBalancer(),
      diagnostics: [{ messageId: 'balancer' }],
      fix: 'none',
    },
    {
      name: 'an external etcd in a running cluster of k0s',
      topology: withExternalEtcd('k0s').with(({ checks }) => {
        checks.running = true;
      }),
      diagnostics: [{ messageId: 'running', severity: 'info' }],
      fix: 'none',
    },
    {
      name: 'hosts without IPv4 with kubeasz',
      topology: withExternalEtcd('kubeasz').with(({ hosts }) => {
        for (const [at, host] of hosts.entries()) host.addresses = [`fd00::${at + 1}`];
      }),
      diagnostics: [{ messageId: 'address' }],
      fix: 'none',
    },
  ],
});
