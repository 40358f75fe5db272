import { GIBIBYTE, SUGGESTED_MOST_QUOTA } from '../../support/etcd-quota.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

/** etcd's suggested maximum quota. With a larger one, etcd starts but logs a warning. */
const thresholds = {
  quota: {
    value: SUGGESTED_MOST_QUOTA / GIBIBYTE,
    unit: 'GiB',
    about: { en: 'database quota' },
  },
} as const;

export const rule = ruleOnEtcd({
  id: 'etcd/quota-large',
  severity: 'warning',
  thresholds,
  title: 'etcd quota above 8 GiB',
  says: {
    large:
      'The “{cluster}” database can grow to {size} GiB, which is above the recommended maximum of 8 GiB for etcd.',
  },
  why: 'The whole database must fit in every member’s memory, and the recommended maximum is 8 GiB. With a larger quota, etcd still starts but logs a warning.',
  remedy: 'Set the quota to 8 GiB, and compact and defragment regularly.',
  field: 'quotaBackendBytes',
  references: [
    'etcd FAQ, "System requirements": https://etcd.io/docs/v3.6/faq/',
    'Measured: etcd starts and warns that the quota exceeds the suggested maximum',
  ],
  wrong: ({ quotaBackendBytes: quota }) =>
    // Rounded up, so that a size slightly above 8 GiB is not shown as 8.
    quota > SUGGESTED_MOST_QUOTA && { data: { size: Math.ceil((quota / GIBIBYTE) * 10) / 10 } },
  fix: {
    suggestion: 'Set the quota to 8 GiB',
    patch: { quotaBackendBytes: SUGGESTED_MOST_QUOTA },
  },
});
