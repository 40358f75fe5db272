import { votersOf } from '../../../../design/graph/topology-index.ts';
import { domainsOfKind, groupByDomain } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';
import { moveHostOf, zoneIdOf } from '../../../../design/commands/layers/spread.ts';
import { nameList } from '../../../conditions/condition.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/multi-region',
  severity: 'warning',
  title: 'etcd spans regions',
  says: {
    regions:
      'The voting members of “{cluster}” are in {count} regions ({regions}), so cross-region latency slows down every write.',
  },
  why: 'A write completes only when a majority of the members have it on disk. Every write and every leader election therefore takes a round trip between regions.',
  remedy:
    'Keep all voting members in one region, spread across its zones. Run a separate cluster in each additional region.',
  references: [
    references.etcdFaqRegions,
    'etcd, Hardware recommendations, Network: https://etcd.io/docs/v3.6/op-guide/hardware/',
  ],
  wrong: (cluster, { index }) => {
    const { groups } = groupByDomain(index, votersOf(index, cluster), 'region');
    const regions = groups.map(({ domain }) => domain);
    return (
      regions.length > 1 && {
        data: { count: regions.length, regions: nameList(regions) },
        on: [cluster, ...regions],
      }
    );
  },
  fix: (cluster, { index }) => {
    const voters = votersOf(index, cluster);
    const { groups } = groupByDomain(index, voters, 'region');
    const home = groups.toSorted((a, b) => b.members.length - a.members.length)[0]?.domain;
    if (home === undefined) return undefined;
    const zones = domainsOfKind(index, 'zone').filter(({ parent }) => parent === home.id);
    return {
      suggestion: 'Move all members to “{region}”',
      data: { region: home.name },
      edit: (draft) => {
        const votersInZone = (zone: string): number =>
          voters.filter((voter) => zoneIdOf(draft, voter) === zone).length;
        for (const { domain, members } of groups) {
          if (domain === home) continue;
          for (const member of members) {
            const emptiest = zones.toSorted((a, b) => votersInZone(a.id) - votersInZone(b.id))[0];
            moveHostOf(draft, member, emptiest?.id ?? home.id);
          }
        }
      },
    };
  },
});
