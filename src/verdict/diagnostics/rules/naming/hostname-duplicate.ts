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
    duplicate: 'Two hosts are named “{name}”, so Kubernetes and etcd cannot tell them apart.',
    case: 'The host names “{name}” and “{first}” differ only in case, so they conflict wherever case is ignored.',
  },
  why: 'Kubernetes nodes and etcd members are identified by host name. On case-insensitive file systems, the hosts’ directories in the bundle also conflict.',
  remedy: 'Give every host a unique name. Names that differ only in case count as duplicates.',
  field: 'name',
  brief: { en: 'two hosts are named {name}' },
  references: [references.objectNames, references.etcdReconfiguration, references.kubeadmCreate],
  wrong: duplicateHostName,
  fix: (index, _, { targets: [host] }) => hostNameFix(index, host.id),
});
