import { duplicateHostName } from '../../../conditions/kubeadm.ts';
import { hostNameFix } from '../../support/host-names.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/**
 * Reports each host with the same name as an earlier one. Skips empty names, which
 * naming/hostname-invalid reports.
 */
export const rule = ruleOnDesign({
  id: 'naming/hostname-duplicate',
  severity: 'error',
  title: 'Duplicate host name',
  says: {
    duplicate: 'Two hosts are named “{name}”.',
    case: 'The names of hosts “{name}” and “{first}” differ only in upper and lower case.',
  },
  why: 'Kubernetes nodes and etcd members are identified by host name. On systems that ignore case, folders in the bundle also collide.',
  remedy: 'Give every host a unique name, ignoring case.',
  field: 'name',
  brief: { en: 'two hosts are named {name}' },
  references: [references.objectNames, references.etcdReconfiguration, references.kubeadmCreate],
  wrong: duplicateHostName,
  fix: (index, _, { targets: [host] }) => hostNameFix(index, host.id),
});
