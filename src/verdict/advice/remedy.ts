import { applyCommand } from '../../design/commands/apply.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { usualChanges, type UsualChange } from '../../design/commands/layers/usual-changes.ts';
import { sameValue } from '../../design/diff/same-value.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { hasNoRealAddress } from '../../design/model/examples.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { refusalsOf } from '../conditions/refusals.ts';
import { stopsOf } from '../conditions/stops.ts';
import type { Fix, Diagnostic } from '../diagnostics/diagnostic.ts';
import { checkDesign } from '../diagnostics/run.ts';
import { sayVerdict } from '../statement/say-verdict.ts';
import type { SaidVerdict } from '../statement/statement.ts';
import { causesOfLostRequests } from '../diagnostics/causes.ts';
import { groupBy } from '../../design/model/group-by.ts';
import { usualFront } from '../../design/commands/layers/front.ts';
import { asksForFront, chooseFront } from './front-choices.ts';
import { hostsOnFatalStorage } from '../statement/place-facts.ts';
import { moveToLocalDisks } from '../unknown/storage-question.ts';

const texts = localizedTexts({
  several: '{first}, and {count} more {count|change|changes}',
});

/** Each attempt takes as long as a verdict. */
const mostFixes = 6;
const mostSteps = 6;
/** In a larger design, only one fix is tried. */
const mostElements = 500;

/** The button beside a verdict that is not green. */
export interface VerdictRemedy extends Pick<Fix, 'label' | 'commands'> {
  /** The name of each change, if the label names only the first of several. */
  readonly changes?: readonly Message[];
  /** It is the recommended answer to “How do clients reach the API?”, which the page asks instead. */
  readonly asksFront?: true;
}

/** A design with its problems. */
interface Judged {
  readonly index: TopologyIndex;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * The next edit on the way to a green verdict. It never raises the number of errors: a change that
 * would uncover some comes together with the changes that remove them.
 *
 * @param canAsk whether the user will choose the front. The edit then ends before that step.
 */
export function remedyOf(
  index: TopologyIndex,
  diagnostics: readonly Diagnostic[],
  canAsk = false,
): VerdictRemedy | null {
  const steps: VerdictRemedy[] = [];
  let now: Judged = { index, diagnostics };
  const isNoWorse = (): boolean => errorsIn(now.diagnostics) <= errorsIn(diagnostics);
  while (steps.length < (isLarge(index) ? 1 : mostSteps)) {
    const step = nextStep(now);
    if (step === undefined) break;
    if (canAsk && step.remedy.asksFront) return together(steps) ?? step.remedy;
    steps.push(step.remedy);
    now = { index: step.after, diagnostics: checkDesign(step.after).diagnostics };
    // More masters help only with something in front of them.
    const needsFront = !diagnostics.some(asksForFront) && now.diagnostics.some(asksForFront);
    if (!needsFront && isNoWorse()) break;
  }
  return (isNoWorse() && together(steps)) || null;
}

function isLarge({ elements }: TopologyIndex): boolean {
  return elements.size > mostElements;
}

/** A change, and the design after it. */
interface Tried {
  readonly remedy: VerdictRemedy;
  readonly after: TopologyIndex;
}

function errorsIn(diagnostics: readonly Diagnostic[]): number {
  return diagnostics.filter(({ severity, isGap }) => severity === 'error' && !isGap).length;
}

/** The first change after which the verdict no longer names the same loss, or else names fewer. */
function nextStep(judged: Judged): Tried | undefined {
  const before = sayVerdict(judged.index);
  const stored =
    before.likely === 'fails' && before.ids.length === 0 && hostsOnFatalStorage(judged.index);
  if (stored) return tried(judged.index, (draft) => moveToLocalDisks(draft, stored));
  if (before.losesRequests && before.cause === undefined) {
    const causes = causesOfLostRequests(judged.index, judged.diagnostics);
    if (causes.some(asksForFront)) return recommendedFront(judged.index);
    // More hosts would not correct a health check.
    if (causes.length > 0) return keepRequests(judged, causes);
  }
  if (before.likely !== 'fails' && before.likely !== 'down') return undefined;
  const front = judged.diagnostics.some(asksForFront) ? recommendedFront(judged.index) : undefined;
  if (front !== undefined && helpOf(before, sayVerdict(front.after)) !== 'none') return front;
  let partial: Tried | undefined;
  for (const remedy of candidates(judged, before)) {
    const { label, commands } = remedy;
    const result = applyCommand(judged.index.topology, { type: 'batch', label, commands });
    if (!result.ok) continue;
    const after = indexTopology(result.topology);
    if (onlyShifts(judged.index, after) || addsEndpoint(judged.index, after)) continue;
    const help = helpOf(before, sayVerdict(after));
    if (help === 'all') return { remedy, after };
    // Two faults can hide each other, so that the verdict stays until both are gone.
    const isCauseGone = before.cause !== undefined && faultsIn(after) < faultsIn(judged.index);
    if (help === 'some' || isCauseGone) partial ??= { remedy, after };
  }
  return partial ?? front;
}

function recommendedFront(index: TopologyIndex): Tried | undefined {
  const done = tried(index, (draft) => chooseFront(draft, usualFront(index)));
  return done && { ...done, remedy: { ...done.remedy, asksFront: true } };
}

/** No other change may decide on the front along the way. */
function addsEndpoint(before: TopologyIndex, after: TopologyIndex): boolean {
  return after.topology.endpoints.some(({ id }) => !before.endpoints.has(id));
}

/** Corrects each health check that loses requests, also on load balancers that only stand by. */
function keepRequests(
  { index, diagnostics }: Judged,
  causes: readonly Diagnostic[],
): Tried | undefined {
  const fixes = diagnostics
    .filter((each) =>
      causes.some(({ rule, messageId }) => rule === each.rule && messageId === each.messageId),
    )
    .flatMap(({ fix }) => fix ?? []);
  const alike = groupBy(fixes, ({ label }) => JSON.stringify(label)).values();
  const remedy = together(
    Array.from(alike, (own) => ({
      label: own[0].label,
      commands: own.flatMap(({ commands }) => commands),
    })),
  );
  if (remedy === undefined) return undefined;
  const { label, commands } = remedy;
  const result = applyCommand(index.topology, { type: 'batch', label, commands });
  if (!result.ok) return undefined;
  const after = indexTopology(result.topology);
  const { likely, losesRequests } = sayVerdict(after);
  return likely === 'survives' && !losesRequests ? { remedy, after } : undefined;
}

/** A move that makes another location fatal instead would be offered back and forth. */
function onlyShifts(before: TopologyIndex, after: TopologyIndex): boolean {
  const fatalIn = (index: TopologyIndex): string[] =>
    sayVerdict(index).fatal.filter((id) => index.domains.has(id));
  const [was, is] = [fatalIn(before), fatalIn(after)];
  return (
    after.components.size === before.components.size &&
    after.domains.size === before.domains.size &&
    was.length > 0 &&
    is.length >= was.length &&
    is.some((id) => !was.includes(id))
  );
}

function faultsIn(index: TopologyIndex): number {
  return stopsOf(index).length + refusalsOf(index).length;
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
  { index, diagnostics }: Judged,
  { cause, ids }: SaidVerdict,
): Iterable<VerdictRemedy> {
  const isAbout = ({ rule, targets }: Diagnostic): boolean =>
    rule === cause?.rule || targets.some(({ id }) => ids.includes(id));
  const isSketched = isSketchedOnly(index);
  // More hosts could outweigh a wrong value, such as a duplicate address, but would not correct it.
  const isFault = cause !== undefined && !isSketched;
  const fixes = diagnostics
    .filter((each) => !asksForFront(each) && (!isFault || each.rule === cause.rule))
    .toSorted((a, b) => Number(isAbout(b)) - Number(isAbout(a)))
    .flatMap(({ fix }) => (fix === undefined ? [] : { label: fix.label, commands: fix.commands }))
    .slice(0, isLarge(index) ? 1 : mostFixes);
  if (isLarge(index)) return yield* fixes;
  const changes = isFault ? [] : usualChanges(index.domains.get(ids[0] ?? ''));
  if (!isSketched) yield* fixes;
  yield* usualRemedies(index, changes);
  if (isSketched) yield* fixes;
}

/** Each of the changes alone, then all together, because one may only help with another. */
function* usualRemedies(
  index: TopologyIndex,
  changes: readonly UsualChange[],
): Iterable<VerdictRemedy> {
  for (const change of changes) {
    const done = tried(index, change);
    if (done !== undefined) yield done.remedy;
  }
  const steps: VerdictRemedy[] = [];
  let now = index;
  for (const change of changes) {
    const done = tried(now, change);
    if (done !== undefined) steps.push(done.remedy);
    now = done?.after ?? now;
  }
  const all = together(steps);
  if (all?.changes !== undefined) yield all;
}

function tried(index: TopologyIndex, change: UsualChange): Tried | undefined {
  const draft = new DesignDraft(index);
  const label = change(draft);
  const { commands } = draft;
  return label && commands && { remedy: { label, commands }, after: draft.index };
}

function together(steps: readonly VerdictRemedy[]): VerdictRemedy | undefined {
  const changes = steps.flatMap((step) => step.changes ?? step.label);
  const [first, ...more] = changes;
  if (first === undefined || more.length === 0) return steps[0];
  return {
    label: message(texts.several, { first, count: more.length }),
    commands: steps.flatMap(({ commands }) => commands),
    changes,
  };
}

function isSketchedOnly({ topology }: TopologyIndex): boolean {
  return topology.hosts.every((host) => hasNoRealAddress(topology, host));
}
