import { soleControlPlaneZone } from '../../../../design/graph/domains.ts';
import { describeRemoteCauses, remoteCausesOf } from '../../../analysis/remote-causes.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { fatalFailures, type ApiLoss } from '../../support/survival.ts';
import { makeZoneLossSurvivable } from '../../support/zone-fix.ts';
import type { Localized } from '../../../../design/model/message.ts';

/**
 * Reports each zone whose loss takes the API down, with the first cause. This replaces the matching
 * `critical-domain` problems. Skips designs with one zone, which failure-domain/one-zone reports.
 */
export const rule = ruleOnDesign({
  id: 'failure-domain/zone-not-survived',
  severity: 'warning',
  raised: { by: 'multi-zone', to: 'error' },
  title: 'Losing one zone takes the API down',
  says: {
    'no-endpoint': {
      en: 'If “{zone}” is lost, the API is unreachable, because clients cannot reach any load balancer or VIP.',
    },
    'no-quorum': { en: 'If “{zone}” is lost, the API goes down, because etcd loses quorum.' },
    'no-control-plane': {
      en: 'If “{zone}” is lost, the API goes down, because clients cannot reach a working master.',
    },
    partial: { en: 'If “{zone}” is lost, some API requests keep failing.' },
    remote: { en: 'If “{zone}” is lost, the API goes down, because {why}.' },
  } satisfies Record<ApiLoss | 'remote', Localized>,
  why: 'Redundancy within one site does not help when a whole zone fails. Workloads keep running, but nothing can be changed or rescheduled.',
  remedy:
    'Spread the affected tier (load balancers, masters or etcd) across zones, so that the API survives the loss of any one zone.',
  remedies: {
    partial: 'Use a health check that takes a failed target out of the pool.',
    remote:
      'Give the other zones links that do not pass through this zone. Give their hosts local disks, or a storage array in their own zone.',
  },
  weakPoint: 'hosts',
  restatesLoss: true,
  references: [references.multipleZones, references.etcdFaqTolerance],
  wrong: (index, context) =>
    fatalFailures(context).flatMap(({ id, loss }) => {
      const zone = index.domains.get(id);
      if (zone?.kind !== 'zone' || zone === soleControlPlaneZone(index)) return [];
      const remote = loss === 'partial' ? undefined : remoteCausesOf(index, id);
      const why = remote && { why: describeRemoteCauses(index, remote) };
      return [{ says: remote ? 'remote' : loss, data: { zone: zone.name, ...why }, on: [zone] }];
    }),
  // Moving hosts does not cure an array or an uplink. `withRepairFixes` adds the steps that do.
  fix: (_index, _context, { messageId, targets: [target] }) =>
    messageId === 'remote'
      ? undefined
      : {
          suggestion: 'Move hosts so that the API survives the loss of this zone',
          edit: (draft) => makeZoneLossSurvivable(draft, target.id),
        },
});
