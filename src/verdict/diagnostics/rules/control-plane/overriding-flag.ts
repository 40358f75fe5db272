import { overridingFlags } from '../../../conditions/overriding-flags.ts';
import { withoutOption, type OptionList } from '../../support/cluster-options.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...overridingFlags,
  severity: 'error',
  title: 'A flag contradicts the design',
  says: {
    port: 'The flag {flag} moves the API servers to port {value}, but load balancers, probes and clients use port {own}. Requests will not reach the API servers.',
    network:
      'The flag {flag} is set to {value}, but certificates, kube-proxy and the pod network use the design’s value, {own}.',
    folder:
      'The flag {flag} moves etcd data to {value}, but the install and restore steps prepare only /var/lib/etcd. A member could start without its data.',
  },
  why: 'A flag changes the value for only one component. All the other config files still use the value from the design.',
  remedy: 'Remove the flag, and change the corresponding setting in the design instead.',
  remedies: { folder: 'Remove the flag. To give etcd its own disk, mount it at /var/lib/etcd.' },
  references: [references.kubeadmHa, references.etcdOptions],
  fix: (index, _, { messageId, data, targets: [{ id }] }) => {
    const option = String(data['flag']);
    const label = { suggestion: 'Remove {option}', data: { option } };
    if (messageId !== 'folder') {
      return { ...label, cluster: withoutOption(index, data['list'] as OptionList, option) };
    }
    const options = index.clusters.get(id)?.options.filter(({ name }) => name !== option);
    return { ...label, edit: (draft) => draft.patch('etcdClusters', id, { options }) };
  },
});
