import { copyVrrpPassword } from '../../../bundle/procedures/balancers.ts';
import { addMember, withEtcdctl } from '../../../bundle/shell/etcd-members.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { message } from '../../../design/model/message.ts';
import type { EtcdMember, Topology } from '../../../design/model/topology.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { withAddedElements } from '../../designs/intermediate-design.ts';
import { missingComponents } from '../../cluster-state/living-hosts.ts';
import {
  workingEtcdMember,
  runningMember,
  etcdHealthWaitLine,
} from '../../cluster-state/etcd-members.ts';
import { runningVrrpPeer } from '../load-balancers/add-load-balancer.ts';
import { allowEtcdAccess, hasHostFirewall } from '../files/firewall-rules.ts';
import { withHostSetup } from '../files/install-files.ts';

/**
 * Adds an etcd member on its own host. It first joins as a learner and copies the data, so the
 * quorum never depends on it.
 * @param files the design whose files the host gets
 */
export function planAddEtcdMember(draft: PlanDraft, member: EtcdMember, files: Topology): void {
  // The host's new load balancers are added in this step too, because install.sh starts them.
  const balancers = missingComponents(draft, 'load-balancer').filter(
    ({ host }) => host === member.host,
  );
  const after = withAddedElements(
    draft.now,
    draft.goal,
    [member, ...balancers].map(({ id }) => id),
  );
  const vips = balancers.flatMap(({ id }) => indexTopology(after).vipsOf.get(id) ?? []);
  const through = workingEtcdMember(draft);
  const isLearner =
    draft.goal.etcdClusters
      .flatMap(({ members }) => members)
      .find(({ component }) => component === member.id)?.learner === true;
  const coming = runningMember(draft, member, draft.siteOf(after));
  if (through === undefined || coming === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const { at, name } = coming;
  const { run, check, undo } = addMember({
    member: coming,
    through,
    isLearner,
    folder: draft.folderOf(files),
    whenInstalled: [...allowMemberOnMasters(draft, at), ...allowMastersOnMember(draft, at)],
  });
  const setup = withHostSetup(draft, at, files, [
    ...copyVrrpPassword(vips, at, runningVrrpPeer(draft, vips)),
    ...run,
  ]);
  draft.installed.recordStart('etcd', [member.host]);
  draft.add({
    kind: 'add-etcd-member',
    title: message({ en: 'Add etcd member {name}' }, { name }),
    hosts: [member.host],
    after,
    ...setup,
    check: [
      stepText({ en: 'The new member has started, and etcd is healthy.' }),
      ...check,
      withEtcdctl(through, etcdHealthWaitLine(draft, after)),
    ],
    undo: [...undo, ...setup.undo],
  });
}

/**
 * Returns commands that allow the new external member `at` in the firewalls of masters with stacked
 * etcd. The change lasts only until a reboot, which is enough for the migration.
 */
function allowMemberOnMasters(draft: PlanDraft, at: SiteHost): PlanItem[] {
  if (!hasHostFirewall(draft)) return [];
  const lines = stackedMemberHosts(draft).map((master) =>
    allowEtcdAccess(master, 'master', 'masters', [at]),
  );
  return lines.length === 0
    ? []
    : [
        stepText({ en: 'Allow the new member in the masters’ firewall rules:' }),
        stepCommands(...lines),
      ];
}

function allowMastersOnMember(draft: PlanDraft, at: SiteHost): PlanItem[] {
  const masters = stackedMemberHosts(draft);
  if (!hasHostFirewall(draft) || masters.length === 0) return [];
  return [
    stepText({ en: 'Allow the masters in the new member’s firewall rules:' }),
    stepCommands(allowEtcdAccess(at, 'etcd', 'etcd_members', masters)),
  ];
}

function stackedMemberHosts(draft: PlanDraft): SiteHost[] {
  const hosts = draft.index.etcdMembers.filter(({ id }) => draft.pods.has(id));
  return hosts.flatMap(({ host }) => (draft.isDead(host) ? [] : (draft.siteHostOf(host) ?? [])));
}
