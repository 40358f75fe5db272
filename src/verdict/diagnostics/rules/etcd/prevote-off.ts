import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import { isEtcdFlagOff } from '../../../../design/model/control-plane/etcd-options.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

/**
 * Reports pre-vote only if a flag turns it off. It is off by default in etcd 3.4, but the bundle
 * turns it on.
 */
export const rule = ruleOnEtcd({
  id: 'etcd/prevote-off',
  severity: 'warning',
  title: 'Pre-vote is off',
  says: {
    off: '“{cluster}” has pre-vote turned off. A disconnected member will force a new election when it reconnects.',
  },
  why: 'Without pre-vote, a disconnected member keeps increasing its Raft term. When it reconnects, its higher term forces the leader to step down, and writes stall until a new leader is elected.',
  remedy: 'Turn pre-vote on.',
  field: 'options',
  references: [
    references.etcdOptions,
    'Measured: etcd 3.4 starts with pre-vote off; it is on by default from 3.5',
  ],
  wrong: (cluster) => isEtcdFlagOff(cluster, 'pre-vote'),
  fix: (cluster) => removeEtcdFlagsFix(cluster, ['pre-vote']),
});
