import { oldExternalEtcd } from '../../../conditions/kubeadm.ts';
import { goodEtcdFix } from '../../support/etcd-versions.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/kubeadm-min-version',
  severity: 'error',
  title: 'External etcd too old for kubeadm',
  says: {
    old: '“{cluster}” runs etcd {version}, but kubeadm {kubernetes} requires {least} or later.',
  },
  why: 'kubeadm first checks the version of every external etcd endpoint. If any is too old, kubeadm fails with the preflight error ExternalEtcdVersion.',
  remedy: 'Use the newest patch release of etcd 3.5 or later.',
  field: 'version',
  brief: { en: 'etcd {version} is too old for kubeadm {kubernetes}' },
  references: [
    'kubeadm, preflight check ExternalEtcdVersion; kubernetes/cmd/kubeadm/app/constants/constants.go, MinExternalEtcdVersion',
  ],
  wrong: oldExternalEtcd,
  // The fix always upgrades to 3.5, which even etcd 3.4 can reach in one step.
  fix: goodEtcdFix,
});
