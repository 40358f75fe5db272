import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './unknown-key.ts';

const withKey = (key: string, part: 'cluster' | 'components' | 'etcdClusters') =>
  topology()
    .stacked(3)
    .with((design) => {
      Object.assign(part === 'cluster' ? design.cluster : design[part][0]!, { [key]: true });
    });

ruleTester(rule, {
  valid: [
    { name: 'a known key', topology: withKey('encryptSecrets', 'cluster') },
    { name: 'a key of another program', topology: withKey('x-owner', 'components') },
  ],
  invalid: [
    {
      name: 'a misspelt setting',
      topology: withKey('encryptSecret', 'cluster'),
      diagnostics: [{ messageId: 'unknown', data: { count: 1 } }],
      fix: 'none',
    },
    {
      name: 'a key of another kind of component',
      topology: withKey('priority', 'components'),
      diagnostics: [{ messageId: 'unknown' }],
      fix: 'none',
    },
    {
      name: 'a field of kubeadm that is a setting of the design',
      topology: topology()
        .stacked(3)
        .cluster({ kubeadm: { ClusterConfiguration: { imageRepository: 'r.lan/k8s' } } }),
      diagnostics: [{ messageId: 'unknown', data: { count: 1 } }],
      fix: 'none',
    },
    {
      name: 'a misspelt timer of etcd',
      topology: withKey('heartBeatInterval', 'etcdClusters'),
      diagnostics: [{ messageId: 'unknown' }],
      fix: 'none',
    },
    {
      name: 'a misspelt key of an etcd member',
      topology: topology()
        .stacked(3)
        .with(({ etcdClusters: [etcd] }) => {
          Object.assign(etcd!.members[2]!, { Learner: true });
        }),
      diagnostics: [{ messageId: 'unknown', data: { count: 1 } }],
      fix: 'none',
    },
  ],
});
