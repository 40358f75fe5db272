import {
  placementTexts,
  makeEtcdStacked,
} from '../../../../design/commands/layers/etcd-placement.ts';
import { unsupportedEtcd } from '../../../conditions/installer-limits.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/installer-placement',
  severity: 'error',
  title: 'Installer does not support this etcd layout',
  says: {
    external:
      '“{cluster}” is external, but {installer} supports only its own etcd, which runs on the masters.',
    alone:
      'Member “{member}” of the stacked cluster “{cluster}” is on a host that is not a master. {installer} cannot create a member there.',
  },
  why: 'Talos and k0s start one etcd member on each master. Talos also rejects the flag that points an API server to a different etcd cluster.',
  remedy: 'Put each etcd member on a master, or choose another installer.',
  brief: { en: '{installer} runs etcd only on its masters' },
  references: [
    'siderolabs/talos 1.12, controllers/k8s/control_plane_static_pod.go (etcd-servers)',
    'k0s, Architecture: https://docs.k0sproject.io/stable/architecture/',
  ],
  wrong: unsupportedEtcd,
  fix: { suggestion: placementTexts.stacked, edit: makeEtcdStacked },
});
