import { ruleOnDesign } from '../../support/rule-on.ts';
import { unsupportedSkews, skewLimits } from '../../support/version-skew.ts';

/**
 * Reports versions that break Kubernetes' version skew policy. Masters may differ by one minor
 * version, as in every upgrade, because their controllers and kubelet use the local API server (see
 * control-plane/local-mode-off).
 */
export const rule = ruleOnDesign({
  id: 'control-plane/version-skew',
  severity: 'error',
  thresholds: skewLimits,
  title: 'Kubernetes versions too far apart',
  says: {
    apiServers:
      'Master “{newest}” runs {newestVersion}, but “{oldest}” runs {oldestVersion}. API servers may be at most {most} minor version apart.',
    newer:
      'The kubelet on “{node}” runs {version}. It must not be newer than the API server on “{master}” ({masterVersion}).',
    older:
      'The kubelet on “{node}” runs {version}. That is more than {most} minor versions older than the API server on “{master}” ({masterVersion}).',
  },
  why: 'API servers may be at most one minor version apart. A kubelet may be up to three minor versions older than the API servers, but never newer. Outside these limits, nodes may fail to register or to run their pods.',
  remedy: 'Upgrade all masters first, one minor version at a time, then the workers.',
  field: 'version',
  references: [
    'Kubernetes, Version Skew Policy: https://kubernetes.io/releases/version-skew-policy/',
  ],
  wrong: unsupportedSkews,
  // The fix resets nodes to the cluster's version. It is not offered if that would cause a new
  // version skew.
  fix: (index, _, { messageId, targets: [target] }) => {
    const isMaster = messageId === 'apiServers';
    return {
      suggestion: isMaster
        ? 'Use the cluster’s version {version} on every master'
        : 'Use the cluster’s version {version} on this node',
      data: { version: index.topology.cluster.kubernetesVersion },
      edit: (draft) => {
        for (const { id, version } of isMaster ? index.controlPlanes : index.workers) {
          if (version === undefined || (!isMaster && id !== target.id)) continue;
          draft.patch('components', id, { version: undefined });
        }
        const solved = `${messageId} ${target.id}`;
        const before = unsupportedSkews(index)
          .map(keyOf)
          .filter((key) => key !== solved);
        if (unsupportedSkews(draft.index).some((each) => !before.includes(keyOf(each))))
          draft.refuse();
      },
    };
  },
});

function keyOf({ says, on: [{ id }] }: ReturnType<typeof unsupportedSkews>[number]): string {
  return `${says} ${id}`;
}
