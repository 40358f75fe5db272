import { runsPlannedVersion } from '../../../../design/model/provenance/running-cluster.ts';
import { installers, isDistribution } from '../../../../design/model/control-plane/installer.ts';
import {
  installerVersionGap,
  isReleasedInstaller,
} from '../../../../design/model/releases/installers.ts';
import { withNewestPatch } from '../../../../design/model/releases/newest.ts';
import { isOlder, isSameMinor } from '../../../../design/model/releases/release.ts';
import type { Cluster } from '../../../../design/model/topology.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'control-plane/installer-version',
  severity: 'warning',
  title: 'Kubernetes version not supported by installer',
  says: {
    lacks:
      '{installer} {release} cannot install Kubernetes {version}. The nearest version that it can install is {known}.',
    unknown:
      'Quorate cannot confirm that {installer} supports Kubernetes {version}. It is known to support {known}.',
  },
  why: 'Each installer release supports only some Kubernetes versions, and support for a new version takes weeks or months to arrive.',
  remedy:
    'Change the Kubernetes version. If you use a different installer release that supports this version, waive this problem.',
  cannotBuild: ({ messageId }) =>
    messageId === 'lacks'
      ? { en: '{installer} {release} does not support Kubernetes {version}' }
      : undefined,
  folds: 'installation',
  field: 'kubernetesVersion',
  references: [references.model],
  wrong: ({ topology }) => {
    const { cluster } = topology;
    const { installer: id = 'kubeadm', kubernetesVersion: version } = cluster;
    const gap = versionGapOf(cluster);
    if (gap === undefined || runsPlannedVersion(topology)) return false;
    const data = { installer: installers[id].name, version, ...gap };
    if (!isDistribution(id)) return { says: 'lacks', data };
    // A distribution keeps a release for each older version, and may have published a newer one.
    const isOld = isOlder(version, gap.known) && !isSameMinor(version, gap.known);
    return !isOld && { says: 'unknown', data, severity: 'info' };
  },
  fix: ({ topology: { cluster } }) => {
    const version = versionGapOf(cluster)?.known;
    return version === undefined
      ? undefined
      : {
          suggestion: 'Use Kubernetes {version}',
          data: { version },
          commands: [
            { type: 'update-settings', part: 'cluster', patch: { kubernetesVersion: version } },
          ],
        };
  },
});

function versionGapOf({ installer, kubernetesVersion }: Cluster) {
  const gap = isReleasedInstaller(installer)
    ? installerVersionGap(installer, kubernetesVersion)
    : undefined;
  return gap && { ...gap, known: withNewestPatch(gap.known) };
}
