import { installerOf } from '../../../../design/model/control-plane/installer.ts';
import { localModeOffByDefault } from '../../../../design/model/releases/kubernetes.ts';
import { knownKubernetesVersion } from '../../support/etcd-versions.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { clusterSettings } from '../../../conditions/condition.ts';

const GATE = 'ControlPlaneKubeletLocalMode';

const thresholds = {
  first: {
    value: localModeOffByDefault.first,
    about: { en: 'first minor version that has the feature gate' },
  },
  last: {
    value: localModeOffByDefault.last,
    about: { en: 'last minor version where the feature gate is off by default' },
  },
} as const;

/** Reports the gate only if it is explicitly off. If it is unset, the bundle turns it on. */
export const rule = ruleOnDesign({
  id: 'control-plane/local-mode-off',
  severity: 'warning',
  thresholds,
  title: 'Kubelets on masters use the API endpoint',
  says: {
    off: 'The feature gate {gate} is off. During an upgrade, the kubelet on an upgraded master may connect to an older API server.',
  },
  why: 'A kubelet must not be newer than its API server. With the feature gate on, a master’s kubelet uses the API server on the same host, and that API server is always upgraded before the kubelet.',
  remedy: 'Turn the feature gate on. It is on by default from Kubernetes 1.33.',
  field: 'featureGates',
  references: ['Kubernetes issue 127316', 'kube-vip issue 949', 'Kubernetes pull request 129956'],
  needs: { release: knownKubernetesVersion },
  wrong: ({ topology, controlPlanes }, { release: { minor } }) => {
    const { featureGates = {} } = topology.cluster;
    const needsIt = minor >= thresholds.first.value && minor <= thresholds.last.value;
    const isOff = Object.hasOwn(featureGates, GATE) && featureGates[GATE] === false;
    if (!installerOf(topology.cluster).usesKubeadm) return false;
    if (!needsIt || !isOff || controlPlanes.length < 2) return false;
    return { data: { gate: GATE }, on: [clusterSettings, ...controlPlanes] };
  },
  fix: ({ topology }) => ({
    suggestion: 'Turn {gate} on',
    data: { gate: GATE },
    cluster: { featureGates: { ...topology.cluster.featureGates, [GATE]: true } },
  }),
});
