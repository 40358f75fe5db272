import { runsPlannedVersion } from '../../../../design/model/provenance/running-cluster.ts';
import { firstMinorWithV1beta4, supportEnd } from '../../../../design/model/releases/kubernetes.ts';
import { usualKubernetesVersion } from '../../../../design/model/releases/installers.ts';
import { isOlder, parseRelease } from '../../../../design/model/releases/release.ts';
import { knownKubernetesVersion } from '../../support/etcd-versions.ts';
import { upgradeKubernetesFix } from '../../support/newer-kubernetes.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/** Reports nothing without today’s date, so that exported files never depend on it. */
export const rule = ruleOnDesign({
  id: 'control-plane/support-ended',
  severity: 'warning',
  title: 'Kubernetes version is end of life',
  says: {
    ended: 'Support for Kubernetes {version} ended on {day}, so it no longer gets security fixes.',
    longAgo: 'Support for Kubernetes {version} has ended, so it no longer gets security fixes.',
  },
  why: 'Bugs and security holes found in an end-of-life version are never fixed.',
  remedy:
    'Upgrade to a supported version, one minor version at a time. If Quorate does not list a supported version, enter one manually or update Quorate.',
  field: 'kubernetesVersion',
  references: ['Kubernetes, Patch Releases: https://kubernetes.io/releases/patch-releases/'],
  needs: { release: knownKubernetesVersion },
  wrong: ({ topology }, { release, today }) => {
    const version = topology.cluster.kubernetesVersion;
    const day = supportEnd(release);
    if (today === undefined) return false;
    if (day !== undefined) return day < today && { says: 'ended', data: { version, day } };
    // Report such an old version only if the cluster already runs it. Otherwise
    // control-plane/api-version reports an error.
    const isOld = release.minor < firstMinorWithV1beta4 && runsPlannedVersion(topology);
    return isOld && { says: 'longAgo', data: { version } };
  },
  // In an old copy of Quorate, `target` can be older than `release`, or without support itself.
  fix: (index, { release, today = '' }) => {
    const target = parseRelease(usualKubernetesVersion(index.topology.cluster));
    if (target === undefined || !isOlder(release, target)) return false;
    const lastDay = supportEnd(target);
    return (lastDay === undefined || today <= lastDay) && upgradeKubernetesFix(index);
  },
});
