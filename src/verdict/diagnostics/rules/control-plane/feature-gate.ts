import { unknownFeatureGate } from '../../../conditions/kubeadm.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/** Checks only kubeadm’s own feature gates, whose history is known. */
export const rule = ruleOnDesign({
  id: 'control-plane/feature-gate',
  severity: 'error',
  title: 'Unknown kubeadm feature gate',
  says: {
    early:
      'kubeadm {version} will fail on the feature gate {gate}, which was not added until 1.{first}.',
    gone: 'kubeadm {version} will fail on the feature gate {gate}, which was removed in 1.{gone}.',
  },
  why: 'kubeadm treats an unknown feature gate as an error, even one that an earlier version needed.',
  remedy:
    'Remove the feature gate from the cluster settings. The bundle sets it automatically for Kubernetes versions that need it.',
  field: 'featureGates',
  brief: { en: 'kubeadm {version} does not support the feature gate {gate}' },
  references: [
    'kubernetes/cmd/kubeadm/app/features/features.go, InitFeatureGates',
    'Kubernetes pull requests 129589 and 135773 (EtcdLearnerMode and ControlPlaneKubeletLocalMode removed)',
  ],
  wrong: unknownFeatureGate,
  fix: ({ topology }, _, { data }) => {
    const { [String(data['gate'])]: _gate, ...left } = topology.cluster.featureGates ?? {};
    const featureGates = Object.keys(left).length === 0 ? undefined : left;
    return {
      safe: 'Remove the feature gate {gate}',
      data: { gate: String(data['gate']) },
      cluster: { featureGates },
    };
  },
});
