import { applyCommand } from '../../design/commands/apply.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { usualChanges, type UsualChange } from '../../design/commands/layers/usual-changes.ts';
import { sameValue } from '../../design/diff/same-value.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { hasNoRealAddress } from '../../design/model/examples.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import type { Fix, Diagnostic } from '../diagnostics/diagnostic.ts';
import { checkDesign } from '../diagnostics/run.ts';
import { sayVerdict } from '../statement/say-verdict.ts';
import type { SaidVerdict } from '../statement/statement.ts';

const texts = localizedTexts({
  several: '{first}, and {count} more {count|change|changes}',
  nothing: 'Nothing',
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
    if (errorsIn(now.findings) <= errorsIn(findings)) return together(steps);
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
function helpOf(
  { ids, fatal, likely, sentence }: SaidVerdict,
  after: SaidVerdict,
): 'all' | 'some' | 'none' {
  if (after.likely === 'survives') return 'all';
  if (after.likely !== 'fails') return 'none';
  if (likely === 'down' || !after.fatal.some((id) => ids.includes(id))) return 'all';
  // A host can be fatal for two reasons: as the only master, and as the only way in.
  const hasOtherReason = after.fatal.length <= fatal.length && !sameValue(sentence, after.sentence);
  return hasOtherReason || fatal.some((id) => !after.fatal.includes(id)) ? 'some' : 'none';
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
  const isSketched = isSketchedOnly(index);
  if (!isSketched) yield* fixes;
  yield* usualRemedies(index, index.domains.get(ids[0] ?? ''));
  if (isSketched) yield* fixes;
}

/** Each of the usual changes alone, then all together, because one may only help with another. */
function* usualRemedies(
  index: TopologyIndex,
  fatal: FailureDomain | undefined,
): Iterable<VerdictRemedy> {
  const changes = usualChanges(isSketchedOnly(index), fatal);
  for (const change of changes) yield* tried(index, change)?.remedy ?? [];
  const steps: VerdictRemedy[] = [];
  let now = index;
  for (const change of changes) {
    const done = tried(now, change);
    steps.push(...(done?.remedy ?? []));
    now = done?.after ?? now;
  }
  if (steps.length > 1) yield together(steps);
}

function tried(index: TopologyIndex, change: UsualChange) {
  const draft = new DesignDraft(index);
  const label = change(draft);
  const { commands } = draft;
  return label && commands && { remedy: [{ label, commands }], after: draft.index };
}

function together(steps: readonly VerdictRemedy[]): VerdictRemedy {
  const [first = message(texts.nothing), ...more] = steps.map(({ label }) => label);
  return {
    label: more.length === 0 ? first : message(texts.several, { first, count: more.length }),
    commands: steps.flatMap(({ commands }) => commands),
  };
}

function isSketchedOnly({ topology }: TopologyIndex): boolean {
  return topology.hosts.every((host) => hasNoRealAddress(topology, host));
}
