import { failureTolerance } from '../../../../design/graph/quorum.ts';
import { type TopologyIndex, votersOf } from '../../../../design/graph/topology-index.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { fatalFailures, type ApiLoss, type LossCause } from '../../support/survival.ts';
import type { Localized } from '../../../../design/model/message.ts';

/**
 * Reports each host whose loss takes the API down, unless another rule reports the same for this
 * host: etcd/shared-host for a lost quorum, control-plane/colocated for lost masters. A rule that
 * `explains` the loss replaces it, too.
 */
export const rule = ruleOnDesign({
  id: 'failure-domain/host-not-survived',
  severity: 'error',
  since: 'production',
  title: 'A host is a single point of failure',
  says: {
    'no-endpoint': {
      en: 'Host “{host}” is a single point of failure. If it fails, clients cannot reach any load balancer or VIP.',
    },
    'no-quorum': {
      en: 'Host “{host}” is a single point of failure. If it fails, etcd loses quorum.',
    },
    'no-control-plane': {
      en: 'Host “{host}” is a single point of failure. If it fails, clients cannot reach a working master.',
    },
    partial: { en: 'If host “{host}” fails, some API requests keep failing.' },
  } satisfies Record<ApiLoss, Localized>,
  why: 'A highly available control plane keeps running when any one host goes down, whether unexpectedly or for maintenance.',
  remedy: 'Make sure that each of this host’s roles can fail over to another host.',
  remedies: {
    'no-endpoint':
      'Add a second host that can serve the API endpoint: another load balancer, or a host that can take over the VIP.',
    'no-quorum':
      'Place more than half of the etcd voters on other hosts, so that etcd keeps quorum without this one.',
    'no-control-plane': 'Connect the API endpoint to a master that does not depend on this host.',
    partial: 'Use a health check that takes a failed target out of the pool.',
  },
  weakPoint: 'hosts',
  restatesLoss: true,
  references: [references.kubeadmHa, references.etcdFaqTolerance],
  wrong: (index, context) =>
    fatalFailures(context).flatMap(({ id, loss, causes }) => {
      const host = index.hosts.get(id);
      const reported = causesReportedElsewhere(index, id);
      const [cause] = causes.filter((each) => !reported.includes(each));
      if (host === undefined || (loss !== 'partial' && cause === undefined)) return [];
      return [{ says: loss === 'partial' ? loss : cause, data: { host: host.name }, on: [host] }];
    }),
  fix: null,
});

function causesReportedElsewhere(index: TopologyIndex, host: string): LossCause[] {
  const told: LossCause[] = [];
  const shared = index.topology.etcdClusters.some((cluster) => {
    const voters = votersOf(index, cluster);
    const here = voters.filter((voter) => voter.host === host).length;
    return here >= 2 && here > failureTolerance(voters.length);
  });
  // Without quorum, all stacked masters fail too, so that is not reported separately.
  if (shared) told.push('no-quorum', 'no-control-plane');
  if (index.controlPlanes.filter((master) => master.host === host).length >= 2) {
    told.push('no-control-plane');
  }
  return told;
}
