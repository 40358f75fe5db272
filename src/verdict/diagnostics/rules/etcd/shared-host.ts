import { failureTolerance } from '../../../../design/graph/quorum.ts';
import { votersOf } from '../../../../design/graph/topology-index.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { addEmptyHost } from '../../../../design/commands/layers/grow.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { nameList } from '../../../conditions/condition.ts';

/**
 * Reports each host with several etcd voters. It also covers a host whose loss breaks the quorum,
 * so etcd/critical-domain skips single hosts.
 */
export const rule = ruleOnDesign({
  id: 'etcd/shared-host',
  severity: 'error',
  title: 'Several etcd members on one host',
  says: {
    shared:
      'If host “{host}” fails, etcd loses {count} of its {voters} voting members at once ({members}).',
    critical:
      'If host “{host}” fails, etcd loses quorum, because {count} of its {voters} voting members run there ({members}).',
  },
  why: 'Members on the same host fail together, so they count as one for fault tolerance.',
  remedy: 'Put each etcd member on its own host.',
  weakPoint: 'setting',
  references: [references.etcdFaqTolerance, references.kubeadmTopology],
  wrong: (index) =>
    index.topology.etcdClusters.flatMap((cluster) => {
      const voters = votersOf(index, cluster);
      const byHost = groupBy(voters, ({ host }) => index.hosts.get(host));
      return [...byHost]
        .filter(([, members]) => members.length > 1)
        .map(([host, members]) => ({
          says: members.length > failureTolerance(voters.length) ? 'critical' : 'shared',
          data: {
            host: host.name,
            count: members.length,
            voters: voters.length,
            members: nameList(members),
          },
          on: [host, ...members],
        }));
    }),
  fix: (index, _, { targets: [, , ...surplus] }) => ({
    suggestion: 'Move the other members to new hosts',
    edit: (draft) => {
      for (const { id } of surplus) {
        const member = index.components.get(id);
        const cluster = index.clusterOfMember.get(id);
        if (member === undefined || cluster === undefined) return draft.refuse();
        const isStacked = cluster.placement === 'stacked';
        const bare = draft.index.controlPlanes.find(
          (master) =>
            isStacked &&
            !(draft.index.componentsOnHost.get(master.host) ?? []).some(
              ({ kind }) => kind === 'etcd',
            ),
        );
        const host = bare?.host ?? addEmptyHost(draft, votersOf(draft.index, cluster), member);
        draft.run({ type: 'move-component', component: id, target: { host } });
        if (isStacked && bare === undefined) {
          draft.run({ type: 'add-component', kind: 'control-plane', target: { host } });
        }
      }
    },
  }),
});
