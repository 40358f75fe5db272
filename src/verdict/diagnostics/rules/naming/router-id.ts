import { hostnameSlug } from '../../../../format/slug.ts';
import { hostOf, vipMembers } from '../../../../design/graph/topology-index.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { hostNameFix } from '../../support/host-names.ts';
import { references } from '../../support/references.ts';
import { vipEndpoints } from '../../../../design/graph/load-balancing.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/**
 * Reports load balancers whose host names give the same keepalived `router_id`. This affects only
 * their logs.
 */
export const rule = ruleOnDesign({
  id: 'naming/router-id',
  severity: 'info',
  title: 'Duplicate keepalived router_id',
  says: {
    equal:
      'keepalived would use the same router_id ({routerId}) on the hosts that run “{name}” and “{first}”, so you could not tell them apart in the logs.',
  },
  why: 'router_id identifies the host in logs and notification emails. Duplicates make a failover hard to trace.',
  remedy: 'Give the hosts names that differ in their letters or digits, not just in punctuation.',
  folds: 'installation',
  references: [references.keepalivedConf],
  wrong: (index) =>
    vipEndpoints(index).flatMap((endpoint) => {
      const holders = vipMembers(index, endpoint).flatMap((loadBalancer) => {
        const host = hostOf(index, loadBalancer);
        return host === undefined ? [] : [{ loadBalancer, host }];
      });
      const byRouterId = groupBy(holders, ({ host }) => hostnameSlug(host.name, host.id));
      return [...byRouterId].flatMap(([routerId, [first, ...others]]) =>
        others
          .filter(({ host }) => host !== first.host)
          .map(({ loadBalancer, host }) => ({
            data: { name: loadBalancer.name, first: first.loadBalancer.name, routerId },
            on: [loadBalancer, first.loadBalancer, host],
          })),
      );
    }),
  fix: (index, _, { targets: [, , host] }) => host && hostNameFix(index, host.id),
});
