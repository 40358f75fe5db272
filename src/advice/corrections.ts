import { apiAddressForNewVip } from '../design/graph/endpoint-target.ts';
import { DesignDraft } from '../design/commands/draft.ts';
import { addMissingLinks, giveMastersEtcd } from '../design/commands/layers/missing-parts.ts';
import { mostTouched } from '../design/commands/offers/offer.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { hasNoRealAddress } from '../design/model/provenance/placeholders.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { type Localized, type Message, localizedTexts, message } from '../design/model/message.ts';
import { configFaultsOf } from '../verdict/conditions/stops.ts';
import { causesOfLostRequests } from '../verdict/diagnostics/causes.ts';
import { ruleContext } from '../verdict/diagnostics/context.ts';
import type { Diagnostic } from '../verdict/diagnostics/diagnostic.ts';
import { fixFor } from '../verdict/diagnostics/fix.ts';
import { ruleById } from '../verdict/diagnostics/registry.ts';
import { findViolations, runRule } from '../verdict/diagnostics/run.ts';
import { needsLoadBalancingChoice } from './choose-front.ts';
import type { RepairMove, RepairStage } from './moves.ts';
import { damagedClusterNotice } from './damaged-cluster-notice.ts';
import { blockerOf } from '../verdict/judge/judge.ts';
import { problemsOf } from '../verdict/diagnostics/run.ts';
import {
  makeEtcdExternal,
  makeEtcdStacked,
  placementTexts,
} from '../design/commands/layers/etcd-placement.ts';
import { faultBehindLoss } from './shortfall.ts';

const texts = localizedTexts({ etcd: 'Run etcd on every master', links: 'Add the missing links' });

/** The rules about arrays. They have no fix, because only a search finds the disks that must move. */
const storageRules = ['failure-domain/storage-elsewhere', 'failure-domain/shared-storage'];

/** Whether `withRepairFixes` replaces the fix of a problem with steps of the best repair. */
export function isFixedByRepair(diagnostic: Diagnostic): boolean {
  return isStructuralProblem(diagnostic) || storageRules.includes(diagnostic.rule);
}

/** Whether a problem is about the number and locations of hosts, or the kind of load balancing. */
function isStructuralProblem(diagnostic: Diagnostic): boolean {
  return (
    ruleById.get(diagnostic.rule)?.weakPoint === 'hosts' || needsLoadBalancingChoice(diagnostic)
  );
}

function namedMove(label: Localized, build: (draft: DesignDraft) => void): RepairMove {
  const edit = (draft: DesignDraft): Message => {
    build(draft);
    return message(label);
  };
  return { edit };
}

/** One move for each rule, which applies its fix to each of these problems in turn. */
function movesFromFixes(diagnostics: readonly Diagnostic[]): RepairMove[] {
  const fixable = diagnostics.filter(({ fix }) => fix !== undefined);
  return Array.from(groupBy(fixable, ({ rule }) => rule).values(), (own) => ({
    edit: (draft) => {
      for (const each of own.slice(0, mostTouched))
        for (const command of fixFor(draft.index, each)?.commands ?? []) draft.run(command);
      return own[0].fix!.label;
    },
  }));
}

/**
 * Rules about masters or etcd members that share a host, and stacked masters without a local etcd
 * member.
 */
const wiringRules = [
  'control-plane/colocated',
  'etcd/shared-host',
  'control-plane/stacked-partial',
];

/**
 * Repair stages that add missing etcd members and links, and separate components that share a host.
 * They may improve the verdict only after later stages add hosts.
 */
export const wiringStages: readonly RepairStage[] = [
  (index) => {
    const moves = etcdPlacementMoves(index);
    return moves.length > 0 ? moves : [namedMove(texts.etcd, giveMastersEtcd)];
  },
  () => [namedMove(texts.links, addMissingLinks)],
  ...wiringRules.map(
    (id): RepairStage =>
      (index) =>
        movesFromFixes(runRule(ruleById.get(id)!, ruleContext(index))),
  ),
];

/** Counts the problems that `wiringStages` solve. It runs only their rules, so it is quick. */
export function wiringProblemCount(index: TopologyIndex): number {
  const context = ruleContext(index);
  return wiringRules.flatMap((id) => findViolations(ruleById.get(id)!, context)).length;
}

/**
 * For an etcd whose members are on their way to or from the masters, returns the move that finishes
 * this, and the one that takes it back.
 */
export function etcdPlacementMoves(index: TopologyIndex): RepairMove[] {
  const [cluster, another] = index.topology.etcdClusters;
  const { controlPlanes, etcdMembers } = index;
  if (cluster === undefined || another !== undefined) return [];
  const onMasters = etcdMembers.filter(({ host }) =>
    controlPlanes.some((master) => master.host === host),
  ).length;
  const external = namedMove(placementTexts.external, (draft) => makeEtcdExternal(draft, cluster));
  const stacked = namedMove(placementTexts.stacked, (draft) => makeEtcdStacked(draft, cluster));
  if (onMasters >= Math.min(etcdMembers.length, controlPlanes.length)) return [];
  if (cluster.placement === 'stacked') return [external, stacked];
  return onMasters > 0 && etcdMembers.length === controlPlanes.length ? [stacked, external] : [];
}

/** Returns repair steps that apply the rules' fixes for errors, and for a wrong link or health check. */
export function settingFixMoves(index: TopologyIndex): readonly RepairMove[] {
  const diagnostics = problemsOf(index);
  const causes = [
    ...causesOfLostRequests(index, diagnostics),
    ...configFaultsOf(index),
    ...diagnostics.filter(({ blocker }) => blocker),
  ];
  const isCause = ({ rule }: Diagnostic): boolean => causes.some((each) => each.rule === rule);
  const isDamaged = damagedClusterNotice(index) !== undefined;
  const mayHelp = ({ rule, severity }: Diagnostic): boolean =>
    !isDamaged &&
    (severity === 'error' || (severity === 'warning' && /^(?:lb|etcd|control-plane)\//.test(rule)));
  // Skip structural problems, which `hostRepairStages` solves. Keep those with the message `host`
  // (components share one host), because only the rule's own fix separates them.
  const wrong = diagnostics.filter(
    (each) =>
      (isCause(each) || mayHelp(each)) && (!isStructuralProblem(each) || each.messageId === 'host'),
  );
  return movesFromFixes(wrong.toSorted((a, b) => Number(isCause(b)) - Number(isCause(a))));
}

/** Whether a real cluster is damaged, or has a wrong value such as a duplicate address. */
export function needsCorrectionFirst(index: TopologyIndex): boolean {
  if (damagedClusterNotice(index) !== undefined) return true;
  const { topology } = index;
  const { rule } = blockerOf(index) ?? faultBehindLoss(index) ?? {};
  if (rule === undefined) return false;
  // `cluster.endpoint` needs no correction if the VIP of a repair can take that address.
  if (rule === 'control-plane/endpoint-mismatch' && apiAddressForNewVip(index)) return false;
  if (topology.hosts.every((host) => hasNoRealAddress(host))) return false;
  return !problemsOf(index).some((each) => each.rule === rule && needsLoadBalancingChoice(each));
}
