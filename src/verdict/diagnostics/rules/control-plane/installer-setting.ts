import type { DesignDraft } from '../../../../design/commands/draft.ts';
import type { ProgramOption } from '../../../../design/model/topology.ts';
import { controlPlanePrograms } from '../../../../design/site/extra-volumes.ts';
import { overridesFixedSetting, isReservedByTalos } from '../../../conditions/installer-limits.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'control-plane/installer-setting',
  severity: 'error',
  title: 'The installer does not allow a setting',
  says: {
    port: 'The API server port is {port}, but {installer} always uses {fixed}.',
    flag: '{installer} sets the {program} flag {flag} itself, and will not start {program} if you set it too.',
  },
  why: 'RKE2 does not let you change the API server port. Talos does not let you set the flags that refer to its own certificates, addresses and files.',
  remedy: 'Use the installer’s value. A load balancer can still expose the API on another port.',
  remedies: { flag: 'Remove the flags that the installer sets itself.' },
  brief: { en: '{installer} does not allow a setting' },
  references: [
    'rancher/rke2, pkg/cli/defaults/defaults.go',
    'siderolabs/talos 1.12, controllers/k8s/control_plane_static_pod.go and system/services/etcd.go',
  ],
  wrong: overridesFixedSetting,
  fix: (_index, _, { messageId, data }) =>
    messageId === 'port'
      ? {
          suggestion: 'Use the installer’s port',
          cluster: { apiServerPort: Number(data['fixed']) },
        }
      : { suggestion: 'Remove the reserved flags', edit: removeTalosFlags },
});

const withoutTalosFlags = (program: string, options: readonly ProgramOption[]): ProgramOption[] =>
  options.filter(({ name }) => !isReservedByTalos(program, name));

function removeTalosFlags(draft: DesignDraft): void {
  const { cluster, etcdClusters } = draft.index.topology;
  const patch = Object.fromEntries(
    Object.entries(controlPlanePrograms).map(([program, { options }]) => [
      options,
      withoutTalosFlags(program, cluster[options]),
    ]),
  );
  draft.run({ type: 'update-settings', part: 'cluster', patch });
  for (const { id, options } of etcdClusters)
    draft.patch('etcdClusters', id, { options: withoutTalosFlags('etcd', options) });
}
