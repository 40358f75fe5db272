import { isUnmaintainedEtcd } from '../../../../design/model/releases/etcd.ts';
import { parseRelease } from '../../../../design/model/releases/release.ts';
import { goodEtcdFix } from '../../support/etcd-versions.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/version-eol',
  severity: 'warning',
  yieldsTo: ['etcd/kubeadm-min-version'],
  title: 'etcd version is end of life',
  says: {
    ended:
      '“{cluster}” runs etcd {version}, which no longer gets fixes. Support for 3.4 ended in June 2026.',
  },
  why: 'Bugs and security holes found in an end-of-life version are never fixed.',
  remedy: 'Use the newest patch release of etcd 3.5 or later. Upgrade one minor version at a time.',
  field: 'version',
  references: ['etcd blog, June and July 2026: https://etcd.io/blog/'],
  needs: { release: (_, { version }) => parseRelease(version) },
  wrong: ({ placement, version }, { release }) =>
    placement === 'external' &&
    isUnmaintainedEtcd(release) && { data: { version: version.trim() } },
  fix: goodEtcdFix,
});
