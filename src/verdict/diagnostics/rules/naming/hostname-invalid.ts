import { invalidHostName } from '../../../conditions/kubeadm.ts';
import { hostNameLimits } from '../../../../design/model/network/host-name.ts';
import { hostNameFix } from '../../support/host-names.ts';
import { references } from '../../support/references.ts';
import { ruleOnHost } from '../../support/rule-on.ts';

export const rule = ruleOnHost({
  id: 'naming/hostname-invalid',
  severity: 'error',
  thresholds: hostNameLimits,
  title: 'Invalid host name',
  says: {
    empty: 'A host has no name.',
    invalid:
      '“{name}” is not a valid host name. Use only lower-case letters, digits and hyphens, and do not start or end with a hyphen. The limit is {label} characters between dots and {longest} in total.',
  },
  why: 'The host name becomes the node name. With an invalid name, the kubelet cannot register.',
  remedy: 'Rename the host, both in the design and on the machine itself.',
  field: 'name',
  brief: { en: '“{name}” is not a valid host name' },
  references: [references.hostNames, references.objectNames],
  wrong: invalidHostName,
  fix: ({ id }, { index }) => hostNameFix(index, id),
});
