import { applyCommand } from '../../design/commands/apply.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { firstVip } from '../../design/commands/layers/bring-vip.ts';
import { pairLoadBalancers } from '../../design/commands/layers/front.ts';
import { growMastersTo, growVotersTo } from '../../design/commands/layers/grow.ts';
import { giveMastersEtcd, addMissingLinks } from '../../design/commands/layers/missing-parts.ts';
import { spreadOverZones } from '../../design/commands/layers/zones.ts';
import { domainsOfKind } from '../../design/graph/domains.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { isCloud } from '../../design/model/environment.ts';
import { hasNoRealAddress } from '../../design/model/examples.ts';
import { localizedTexts, message, type Localized } from '../../design/model/message.ts';
import type { Fix, Diagnostic } from '../diagnostics/diagnostic.ts';
import { checkDesign } from '../diagnostics/run.ts';
import { sayVerdict } from '../statement/say-verdict.ts';
import type { SaidVerdict } from '../statement/statement.ts';

const texts = localizedTexts({
  etcd: 'Give each master etcd',
  links: 'Add the missing links',
  masters: 'Expand to three masters',
  voters: 'Expand to three etcd members',
  balancers: '{count|Add a second load balancer|Add two load balancers}',
  thirdZone: 'Add a third zone',
  spread: 'Spread hosts across zones',
  several: '{first}, and {count} more {count|change|changes}',
});

/** Each attempt takes as long as a verdict. */
const mostFixes = 6;
const mostSteps = 6;
const mostElements = 500;

/** The button beside a red verdict. */
export type VerdictRemedy = Pick<Fix, 'label' | 'commands'>;

/** A design with its problems. */
interface Judged {
  readonly index: TopologyIndex;
  readonly findings: readonly Diagnostic[];
}

/**
 * The next edit on the way to a green verdict. It never raises the number of errors: a change that
 * would uncover some comes together with the changes that remove them.
 */
export function remedyOf(
  index: TopologyIndex,
  findings: readonly Diagnostic[],
): VerdictRemedy | null {
  if (index.elements.size > mostElements) return null;
  const steps: VerdictRemedy[] = [];
  let now: Judged = { index, findings };
  while (steps.length < mostSteps) {
    const step = nextStep(now);
    if (step === undefined) return null;
    steps.push(step);
    now = { index: step.after, findings: checkDesign(step.after).findings };
    if (errorsIn(now.findings) > errorsIn(findings)) continue;
    const [{ label: first } = step, ...more] = steps;
    return {
      label: more.length === 0 ? first : message(texts.several, { first, count: more.length }),
      commands: steps.flatMap(({ commands }) => commands),
    };
  }
  return null;
}

function errorsIn(findings: readonly Diagnostic[]): number {
  return findings.filter(({ severity, isGap }) => severity === 'error' && !isGap).length;
}

/** The first change after which the verdict no longer names the same loss, or else names fewer. */
function nextStep(judged: Judged): (VerdictRemedy & { readonly after: TopologyIndex }) | undefined {
  const before = sayVerdict(judged.index);
  if (before.likely !== 'fails' && before.likely !== 'down') return undefined;
  let partial: ReturnType<typeof nextStep>;
  for (const { label, commands } of candidates(judged, before)) {
    const result = applyCommand(judged.index.topology, { type: 'batch', label, commands });
    if (!result.ok) continue;
    const after = indexTopology(result.topology);
    const help = helpOf(before, sayVerdict(after));
    if (help === 'all') return { label, commands, after };
    if (help === 'some') partial ??= { label, commands, after };
  }
  return partial;
}

/** How many of the losses in the sentence are survived after a change. */
function helpOf({ ids, fatal, likely }: SaidVerdict, after: SaidVerdict): 'all' | 'some' | 'none' {
  if (after.likely === 'survives') return 'all';
  if (after.likely !== 'fails') return 'none';
  if (likely === 'down' || !after.fatal.some((id) => ids.includes(id))) return 'all';
  return fatal.some((id) => !after.fatal.includes(id)) ? 'some' : 'none';
}

/** The fixes of the problems come first in a real cluster, because they change the least. */
function* candidates(
  { index, findings }: Judged,
  { cause, ids }: SaidVerdict,
): Iterable<VerdictRemedy> {
  const isAbout = ({ rule, targets }: Diagnostic): boolean =>
    rule === cause?.rule || targets.some(({ id }) => ids.includes(id));
  const fixes = findings
    .toSorted((a, b) => Number(isAbout(b)) - Number(isAbout(a)))
    .flatMap(({ fix }) => fix ?? [])
    .slice(0, mostFixes);
  const isSketched = index.topology.hosts.every((host) => hasNoRealAddress(index.topology, host));
  if (!isSketched) yield* fixes;
  yield* usualChanges(index, isSketched);
  if (isSketched) yield* fixes;
}

/** What a drawing usually lacks. Only sketched hosts are moved, because an address ties a host. */
function* usualChanges(index: TopologyIndex, isSketched: boolean): Iterable<VerdictRemedy> {
  const zones = domainsOfKind(index, 'zone').length;
  const balancers = 2 - index.loadBalancers.length;
  const hasOtherFront = index.topology.endpoints.some(
    ({ kind }) => !['vip', 'dns', 'direct'].includes(kind),
  );
  const { environment } = index.topology.cluster;
  const changes: [label: Localized, fits: boolean, build: (draft: DesignDraft) => void][] = [
    [texts.etcd, true, giveMastersEtcd],
    [texts.links, true, addMissingLinks],
    [texts.masters, true, (draft) => growMastersTo(draft, 3)],
    [
      texts.voters,
      true,
      (draft) => index.topology.etcdClusters.forEach((each) => growVotersTo(draft, each, 3)),
    ],
    [texts.balancers, balancers > 0 && !hasOtherFront && !isCloud(environment), addPair],
    [texts.thirdZone, isSketched && zones === 2, (draft) => spreadOverZones(draft, 3)],
    [texts.spread, isSketched && zones > 1, (draft) => spreadOverZones(draft, zones)],
  ];
  for (const [label, fits, build] of changes) {
    const draft = new DesignDraft(index);
    if (fits) build(draft);
    const { commands } = draft;
    if (commands !== undefined) yield { label: message(label, { count: balancers }), commands };
  }
}

function addPair(draft: DesignDraft): void {
  if (draft.index.topology.endpoints.length === 0) draft.run(firstVip);
  pairLoadBalancers(draft);
}
