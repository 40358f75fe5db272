import {
  externalEtcd,
  toProgramOptions,
  stackedEtcdDesign,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './token-reuse.ts';

const tokenOption = (value: string) => ({
  options: toProgramOptions({ 'initial-cluster-token': value }),
});

/** Two clusters, the second one for events. */
const twoClusters = (first: string, second: string) =>
  externalEtcd(tokenOption(first)).with(({ etcdClusters }) => {
    const [cluster] = etcdClusters;
    if (cluster)
      etcdClusters.push({
        ...cluster,
        id: 'events',
        name: 'events',
        members: [],
        ...tokenOption(second),
      });
  });

ruleTester(rule, {
  valid: [
    { name: 'the token from the bundle', topology: externalEtcd() },
    { name: 'a unique token', topology: externalEtcd(tokenOption('paris-1')) },
    { name: 'two unique tokens', topology: twoClusters('paris-1', 'paris-2') },
    {
      name: 'the default token, as kubeadm leaves it',
      topology: stackedEtcdDesign(tokenOption('etcd-cluster')),
    },
  ],
  invalid: [
    {
      name: 'the default token',
      topology: externalEtcd(tokenOption('etcd-cluster')),
      diagnostics: [{ messageId: 'default', severity: 'warning', targets: ['etcd'] }],
      fix: 'suggestion',
    },
    {
      name: 'the same token in two clusters',
      topology: twoClusters('paris', 'paris'),
      diagnostics: [
        {
          messageId: 'shared',
          severity: 'warning',
          targets: ['etcd', 'events'],
          data: { clusters: 'etcd, events', token: 'paris' },
        },
      ],
      fix: 'suggestion',
    },
  ],
});
