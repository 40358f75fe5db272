import type { EtcdCluster } from '../../../../design/model/topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import {
  externalEtcd,
  toProgramOptions,
  stackedEtcdDesign,
  withEtcdClusterPatch,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './state-flag.ts';

const withClusterState = (value: string, patch: Partial<EtcdCluster> = {}) => ({
  options: toProgramOptions({ 'initial-cluster-state': value }),
  ...patch,
});
const learner = {
  members: ['e1', 'e2', 'e3'].map((component) => ({ component, learner: component === 'e3' })),
};

ruleTester(rule, {
  valid: [
    { name: 'the values from the bundle, with a learner', topology: externalEtcd(learner) },
    { name: '“new” for the first members', topology: externalEtcd(withClusterState('new')) },
    {
      name: '“existing” for a running cluster',
      topology: externalEtcd(withClusterState('existing', { runningVersion: '3.6.14' })),
    },
    {
      name: '“new” for a single master',
      topology: withEtcdClusterPatch(topology().stacked(1), withClusterState('new')),
    },
  ],
  invalid: [
    {
      name: '“existing” for a cluster that does not exist yet',
      topology: externalEtcd(withClusterState('existing')),
      diagnostics: [{ messageId: 'existing', severity: 'error', targets: ['etcd'] }],
      fix: 'suggestion',
    },
    {
      name: '“new” for a learner',
      topology: externalEtcd(withClusterState('new', learner)),
      diagnostics: [{ messageId: 'joiner', targets: ['etcd', 'e3'], data: { members: 'etcd-3' } }],
      fix: 'suggestion',
    },
    {
      name: '“new” for masters that join',
      topology: stackedEtcdDesign(withClusterState('new')),
      diagnostics: [{ messageId: 'joiner', targets: ['etcd', 'e2', 'e3'] }],
      fix: 'suggestion',
    },
  ],
});
