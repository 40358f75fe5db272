import { expect } from 'vitest';
import {
  toProgramOptions,
  withEtcdClusterPatch,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './many-learners.ts';

const withLearners = (count: number) =>
  topology()
    .controlPlanes(3)
    .externalEtcd(3 + count)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with((design) => {
      for (const member of design.etcdClusters[0]?.members.slice(3) ?? []) member.learner = true;
    });

ruleTester(rule, {
  valid: [
    { name: 'no learner', topology: withLearners(0) },
    { name: 'one learner', topology: withLearners(1) },
    {
      name: 'two, and etcd is configured to accept two',
      topology: withEtcdClusterPatch(withLearners(2), {
        options: toProgramOptions({ 'max-learners': '2' }),
      }),
    },
  ],
  invalid: [
    {
      name: 'two learners',
      topology: withLearners(2),
      diagnostics: [
        { messageId: 'many', severity: 'error', targets: ['etcd', 'e4', 'e5'], data: { count: 2 } },
      ],
      fix: 'suggestion',
      fixed: (design) =>
        expect(design.etcdClusters[0]?.members.map(({ learner }) => learner)).toEqual([
          false,
          false,
          false,
          false,
          true,
        ]),
    },
    {
      name: 'more than etcd is configured to accept',
      topology: withEtcdClusterPatch(withLearners(3), {
        options: toProgramOptions({ 'experimental-max-learners': '2', 'max-request-bytes': '1' }),
      }),
      diagnostics: [{ messageId: 'many', data: { count: 3, most: 2 } }],
      fix: 'suggestion',
      fixed: (design) =>
        expect(design.etcdClusters[0]?.members.filter(({ learner }) => learner)).toHaveLength(2),
    },
    {
      name: 'two, with an invalid number in the flag',
      topology: withEtcdClusterPatch(withLearners(2), {
        options: toProgramOptions({ 'max-learners': 'many' }),
      }),
      diagnostics: [{ messageId: 'many', data: { most: 1 } }],
      fix: 'suggestion',
    },
  ],
});
