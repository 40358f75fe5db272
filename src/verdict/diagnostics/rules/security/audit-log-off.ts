import { optionValue } from '../../../../design/model/control-plane/control-plane-timers.ts';
import { apiServerFlags } from '../../support/api-server-flags.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/**
 * Checks only for `audit-policy-file`, because kube-apiserver writes no audit log without a policy.
 */
export const rule = ruleOnDesign({
  id: 'security/audit-log-off',
  severity: 'info',
  since: 'production',
  title: 'No audit log',
  says: {
    off: 'Audit logging is off in this design. After an incident, you will have no record of who read or changed what.',
  },
  why: 'kube-apiserver logs requests only if it has an audit policy. Requests that were not logged cannot be reconstructed later.',
  remedy:
    'Turn on “Audit log” in Settings. It uses up to 1.1 GB on each master. If you do not need an audit trail, waive this note.',
  folds: 'installation',
  field: 'auditLog',
  references: ['Kubernetes, Auditing: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/'],
  needs: { flags: apiServerFlags },
  wrong: (_, { flags }) => optionValue(flags, 'audit-policy-file') === undefined,
  fix: () => ({ suggestion: 'Turn on the audit log', cluster: { auditLog: true } }),
});
