import { defaultEtcdQuota } from '../../../../design/model/control-plane/etcd-settings.ts';
import { largestFittingQuota, GIBIBYTE } from '../../support/etcd-quota.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/quota-default',
  severity: 'info',
  unlessUnknown: 'etcd-quota',
  title: 'Default etcd quota',
  says: {
    unset:
      '“{cluster}” has no quota set. When its database reaches the default of {size} GiB, the API becomes read-only.',
  },
  why: 'When the database reaches the quota, etcd raises the NOSPACE alarm and rejects writes until you free space manually. Busy clusters outgrow the default.',
  remedy: 'Set the quota to 8 GiB, or less if the hosts do not have enough memory for that.',
  folds: 'installation',
  field: 'quotaBackendBytes',
  references: ['etcd, Maintenance, "Space quota": https://etcd.io/docs/v3.6/op-guide/maintenance/'],
  wrong: ({ quotaBackendBytes }) =>
    quotaBackendBytes === 0 && { data: { size: defaultEtcdQuota / GIBIBYTE } },
  fix: (cluster, { index }) => {
    const quota = largestFittingQuota(index, cluster);
    return (
      quota !== undefined &&
      quota !== defaultEtcdQuota && {
        suggestion: 'Set the quota to {size} GiB',
        data: { size: quota / GIBIBYTE },
        patch: { quotaBackendBytes: quota },
      }
    );
  },
});
