import { tooOldForV1beta4 } from '../../../conditions/kubeadm.ts';
import { firstMinorWithV1beta4 } from '../../../../design/model/releases/kubernetes.ts';
import { upgradeKubernetesFix } from '../../support/newer-kubernetes.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  minor: {
    value: firstMinorWithV1beta4,
    about: { en: 'minimum minor version of Kubernetes 1.x' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'control-plane/api-version',
  severity: 'error',
  thresholds,
  title: 'Kubernetes too old for the kubeadm config',
  says: {
    old: 'The bundle uses kubeadm config API v1beta4, which kubeadm {version} cannot read. You need version 1.{least} or later.',
  },
  why: 'kubeadm init and kubeadm join fail on an unknown config API version. All Kubernetes versions before 1.31 are end of life.',
  remedy:
    'Use Kubernetes 1.31 or later, preferably a supported version. For an existing cluster, set `checks.running` to true.',
  field: 'kubernetesVersion',
  brief: { en: 'kubeadm {version} is too old for the config files' },
  references: [
    'kubeadm Configuration (v1beta4): https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/',
    'kubernetes/cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go',
  ],
  wrong: tooOldForV1beta4,
  fix: upgradeKubernetesFix,
});
