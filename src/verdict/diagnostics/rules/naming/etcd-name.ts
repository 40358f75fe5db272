import { duplicateMemberName } from '../../../conditions/etcd.ts';
import { hostnameSlug } from '../../../../format/slug.ts';
import { proposedHostName } from '../../support/host-names.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

/**
 * Reports each member or learner with the same name as an earlier one. For stacked etcd it is only
 * a note, because kubeadm names members after their nodes.
 */
export const rule = defineRule({
  ...duplicateMemberName,
  severity: 'error',
  title: 'Duplicate etcd member name',
  says: {
    duplicate: 'Two members of “{cluster}” are named “{name}”, so etcd will not start.',
    stacked:
      'Two members of the stacked cluster “{cluster}” are named “{name}”. The installer will name them after their nodes.',
  },
  why: 'Each etcd member finds its own entry in initial-cluster by name. With duplicate names, etcd does not start.',
  remedy: 'Name each member after its host.',
  folds: 'installation',
  field: 'name',
  references: [references.etcdClustering],
  fix: (_, { index }, { targets: [target] }) => {
    const host = index.components.get(target.id)?.host ?? '';
    const name = proposedHostName(index, host);
    const isTaken = index.etcdMembers.some(
      (each) => each.id !== target.id && hostnameSlug(each.name, 'etcd') === name,
    );
    return (
      name !== undefined &&
      !isTaken && {
        safe: 'Rename the member to {name} to match its host',
        data: { name },
        patch: { name },
      }
    );
  },
});
