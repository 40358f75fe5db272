import { nameWithRole } from '../design/graph/name-of.ts';
import { offerFamilies } from '../design/commands/offers/registry.ts';
import { ruleContext } from '../verdict/diagnostics/context.ts';
import type { Diagnostic, Fix } from '../verdict/diagnostics/diagnostic.ts';
import { fixFor } from '../verdict/diagnostics/fix.ts';
import { ruleById } from '../verdict/diagnostics/registry.ts';
import { runDiagnostics, runRule } from '../verdict/diagnostics/run.ts';
import { DesignDraft } from '../design/commands/draft.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { isRunningCluster } from '../design/model/provenance/running-cluster.ts';
import { configFaultsOf } from '../verdict/conditions/stops.ts';
import { localizedTexts, message } from '../design/model/message.ts';
import {
  mostTouched,
  replayDraft,
  type Offer,
  type OfferFamily,
} from '../design/commands/offers/offer.ts';

/** Rules whose fixes affect availability, in the order in which they are tried. */
const ruleIds = [
  'lb/backends-incomplete',
  'etcd/external-endpoints',
  'etcd/no-members',
  'control-plane/stacked-partial',
  'control-plane/no-endpoint',
  'etcd/shared-host',
  'control-plane/colocated',
  'lb/shared-domain',
  'lb/no-keepalived',
  'etcd/critical-domain',
  'control-plane/critical-domain',
  'failure-domain/hypervisor',
  'failure-domain/zone-not-survived',
] as const;

/** Maximum number of problems of one rule that are fixed individually. */
const mostAlone = 3;

const texts = localizedTexts({
  one: '{fix}: {target}',
  all: '{fix} ({places} places)',
});

/**
 * All sources of suggested edits: `offerFamilies`, and the fixes of the rules that affect
 * availability.
 */
export const familiesWithFixes: readonly OfferFamily[] = [...offerFamilies, diagnosticFixes];

/**
 * Offers the fixes of the rules: the first problems of each rule individually, and all together.
 */
export function* diagnosticFixes(index: TopologyIndex): Iterable<Offer> {
  const context = ruleContext(index);
  for (const id of ruleIds) {
    const rule = ruleById.get(id);
    if (rule === undefined) continue;
    const diagnostics = runRule(rule, context).filter(({ fixable }) => fixable);
    if (diagnostics.length > 1)
      yield* combinedFixOffer(index, id, diagnostics.slice(0, mostTouched));
    for (const diagnostic of diagnostics.slice(0, mostAlone)) {
      if (diagnostic.fix !== undefined) yield singleFixOffer(index, id, diagnostic, diagnostic.fix);
    }
  }
}

/**
 * Offers the fixes of errors in settings, one offer for each rule. Skips the structural rules in
 * `ruleIds`.
 */
export function settingFixes(index: TopologyIndex): Offer[] {
  const stops = isRunningCluster(index.topology) ? configFaultsOf(index) : [];
  const errors = runDiagnostics(index).filter(
    ({ rule, severity, fix }) =>
      severity === 'error' &&
      // Skip this rule, because its fix changes no setting. It only marks the fault as corrected.
      rule !== 'lb/imported-fault' &&
      !ruleIds.some((id) => id === rule) &&
      (fix?.kind === 'safe' || stops.some((stop) => stop.rule === rule && !stop.assumes)),
  );
  return [...groupBy(errors, ({ rule }) => rule)].flatMap(([rule, all]) => {
    if (all.length > 1) return combinedFixOffer(index, rule, all.slice(0, mostTouched));
    return all[0].fix ? singleFixOffer(index, rule, all[0], all[0].fix) : [];
  });
}

function singleFixOffer(
  index: TopologyIndex,
  rule: string,
  { targets: [target] }: Diagnostic,
  fix: Fix,
): Offer {
  const element = index.elements.get(target.id);
  const name = element !== undefined && 'name' in element ? String(element.name) : '';
  return {
    id: `mend:${rule}:${target.id}`,
    label:
      name === '' || name === fix.label.data?.['name']
        ? fix.label
        : message(texts.one, { fix: fix.label, target: nameWithRole(index, target.id) }),
    edit: replayDraft(fix),
  };
}

/** Fixes one problem after the other. Each fix is based on the result of the previous ones. */
function combinedFixOffer(
  index: TopologyIndex,
  rule: string,
  diagnostics: readonly Diagnostic[],
): readonly Offer[] {
  const draft = new DesignDraft(index);
  let label: Fix['label'] | undefined;
  for (const diagnostic of diagnostics) {
    const fix = fixFor(draft.index, diagnostic);
    if (fix === undefined) continue;
    label ??= fix.label;
    for (const command of fix.commands) draft.run(command);
  }
  if (label === undefined) return [];
  const data = { fix: label, places: diagnostics.length };
  return [{ id: `mend:${rule}`, label: message(texts.all, data), edit: replayDraft(draft) }];
}
