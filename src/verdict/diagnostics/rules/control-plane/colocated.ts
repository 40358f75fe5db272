import { mastersShareHost } from '../../../conditions/masters.ts';
import { addEmptyHost, addComponentToHost } from '../../../../design/commands/layers/grow.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...mastersShareHost,
  severity: 'error',
  title: 'Several masters on one host',
  says: {
    colocated:
      'Host “{host}” runs {count} masters ({masters}). Their ports conflict, and one host failure takes all {count} down.',
  },
  why: 'A Kubernetes node runs only one kube-apiserver. Masters on the same host also fail together.',
  remedy: 'Put each master on its own host.',
  weakPoint: 'setting',
  references: [references.kubeadmHa, references.portsProtocols],
  fix: (host, { index }, { targets: [, , ...surplus] }) => ({
    suggestion: 'Move the other masters to new hosts',
    edit: (draft) => {
      const stacked = index.topology.etcdClusters.some(({ placement }) => placement === 'stacked');
      for (const { id } of surplus) {
        const master = index.components.get(id) ?? 'control-plane';
        const target = { host: addEmptyHost(draft, draft.index.controlPlanes, master) };
        draft.run({ type: 'move-component', component: id, target });
        if (!stacked) continue;
        // A stacked master takes an etcd member from the shared host along, or gets a new one.
        const members = (draft.index.componentsOnHost.get(host.id) ?? []).filter(
          ({ kind }) => kind === 'etcd',
        );
        const spare = members.length > 1 ? members.at(-1) : undefined;
        if (spare === undefined) addComponentToHost(draft, target.host, 'etcd');
        else draft.run({ type: 'move-component', component: spare.id, target });
      }
    },
  }),
});
