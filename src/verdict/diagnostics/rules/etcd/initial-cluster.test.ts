import {
  externalEtcd,
  toProgramOptions,
  stackedEtcdDesign,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './initial-cluster.ts';

const withInitialCluster = (value: string) => ({
  options: toProgramOptions({ 'initial-cluster': value }),
});
const one = 'etcd-1=https://10.0.0.14:2380';
const two = 'etcd-2=https://10.0.0.15:2380';
const three = 'etcd-3=https://10.0.0.16:2380';
const withPeerUrl = (url: string) => ({
  options: toProgramOptions({ 'initial-advertise-peer-urls': url }),
});

ruleTester(rule, {
  valid: [
    { name: 'the list from the bundle', topology: externalEtcd() },
    {
      name: 'the same list, set manually',
      topology: externalEtcd(withInitialCluster([one, two, three].join(','))),
    },
    {
      name: 'names that may resolve to the right addresses',
      topology: externalEtcd(
        withInitialCluster(`${one}, ${two},etcd-3=https://etcd-3.example.internal:2380`),
      ),
    },
    {
      name: 'a list without the learner',
      topology: externalEtcd({
        ...withInitialCluster([one, two].join(',')),
        members: ['e1', 'e2', 'e3'].map((component) => ({
          component,
          learner: component === 'e3',
        })),
      }),
    },
    {
      name: 'node names, as kubeadm uses them',
      topology: stackedEtcdDesign(
        withInitialCluster(
          'master-1=https://10.0.0.11:2380,master-2=https://10.0.0.12:2380,master-3=https://10.0.0.13:2380',
        ),
      ),
    },
    {
      name: 'plain HTTP (reported by another rule)',
      topology: externalEtcd(
        withInitialCluster([one, two, three].join(',').replaceAll('https', 'http')),
      ),
    },
    {
      name: 'loopback for all members (reported by another rule)',
      topology: externalEtcd(withPeerUrl('https://127.0.0.1:2380')),
    },
  ],
  invalid: [
    {
      name: 'a missing member',
      topology: externalEtcd(withInitialCluster([one, three].join(','))),
      diagnostics: [
        { messageId: 'missing', severity: 'error', targets: ['etcd'], data: { members: 'etcd-2' } },
      ],
      fix: 'suggestion',
    },
    {
      name: 'a member with another name',
      topology: externalEtcd(
        withInitialCluster([one, two, three.replace('etcd-3', 'node-3')].join(',')),
      ),
      diagnostics: [
        { messageId: 'missing', data: { members: 'etcd-3' } },
        { messageId: 'unknown', data: { members: 'node-3' } },
      ],
      fix: 'suggestion',
    },
    {
      name: 'another port and another address',
      topology: externalEtcd(
        withInitialCluster([one.replace('2380', '2379'), two, three].join(',')),
      ),
      diagnostics: [
        {
          messageId: 'address',
          data: {
            given: 'https://10.0.0.14:2379',
            member: 'etcd-1',
            own: 'https://10.0.0.14:2380',
          },
        },
      ],
      fix: 'suggestion',
    },
    {
      name: 'the same peer URL for all',
      topology: externalEtcd(withPeerUrl('https://10.0.0.14:2380')),
      diagnostics: [{ messageId: 'same', data: { given: 'https://10.0.0.14:2380' } }],
      fix: 'suggestion',
    },
  ],
});
