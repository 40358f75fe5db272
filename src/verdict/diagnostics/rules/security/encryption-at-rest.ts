import { optionValue } from '../../../../design/model/control-plane/control-plane-timers.ts';
import { encryptionOption } from '../../../../design/site/api-server-settings.ts';
import { apiServerFlags } from '../../support/api-server-flags.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'security/encryption-at-rest',
  severity: 'info',
  since: 'production',
  title: 'Secrets are not encrypted at rest',
  says: {
    plain:
      'Secrets are not encrypted at rest in this design. Anyone with access to an etcd disk or backup can read them.',
  },
  why: 'Without an encryption key, kube-apiserver stores Secrets in etcd in plain text, so every snapshot contains them in plain text too.',
  remedy:
    'Turn on “Encrypt Secrets” in Settings. If your disks and backups are already encrypted, waive this note.',
  folds: 'installation',
  field: 'encryptSecrets',
  references: [
    'Kubernetes, Encrypting Confidential Data at Rest: https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/',
    'etcd, Transport security model, FAQ: https://etcd.io/docs/v3.6/op-guide/security/',
  ],
  needs: { flags: apiServerFlags },
  wrong: (_, { flags }) => optionValue(flags, encryptionOption) === undefined,
  fix: () => ({ suggestion: 'Encrypt Secrets', cluster: { encryptSecrets: true } }),
});
