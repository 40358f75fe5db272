import { plannedEtcdRelease, usesRemovedEtcdFlag } from '../../../conditions/etcd.ts';
import { migrateEtcdFlags } from '../../../../design/model/releases/etcd-flags.ts';
import { releaseText } from '../../../../design/model/releases/release.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

/**
 * Reports flags that the planned etcd version has removed. An error for stacked etcd, which exits
 * on an unknown flag. A warning for external etcd, which gets environment variables and ignores
 * unknown ones.
 */
export const rule = defineRule({
  ...usesRemovedEtcdFlag,
  severity: 'error',
  title: 'Removed etcd flag',
  says: {
    stops:
      '“{cluster}” sets {options}, which etcd {version} no longer supports. kubeadm still passes the flag to etcd, which then fails to start.',
    ignored:
      '“{cluster}” sets {options}, which etcd {version} no longer supports. etcd logs a warning and ignores it.',
  },
  why: 'etcd 3.6 removed the v2 API and its proxy. etcd 3.7 removed the old discovery service and all “experimental” flags. Settings that use the removed flags have no effect.',
  remedy:
    'Replace the flag with the renamed flag or feature gate that etcd 3.6 introduced for it. If there is no replacement, remove the flag.',
  field: 'options',
  references: [
    references.etcdUpgrade36,
    references.etcdUpgrade37,
    'Measured: etcd exits on an unknown flag and warns "unrecognized environment variable" of a variable',
  ],
  needs: { release: plannedEtcdRelease },
  fix: ({ id, options }, { release }) => ({
    suggestion: 'Update the flags for etcd {version}',
    data: { version: releaseText(release) },
    edit: (draft) =>
      draft.patch('etcdClusters', id, { options: migrateEtcdFlags(options, release) }),
  }),
});
