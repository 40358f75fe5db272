import type { Waiver } from '../topology.ts';

/** The parts of a problem that decide which waiver applies. */
export interface WaivableProblem {
  readonly rule: string;
  readonly targets: readonly [{ id: string }, ...unknown[]];
  readonly data?: Readonly<Record<string, unknown>>;
}

/**
 * Returns the waiver for a problem. A waiver for its first element takes priority over one for the
 * whole rule, and a later waiver over an earlier one.
 */
export function waiverOf(waivers: readonly Waiver[], problem: WaivableProblem): Waiver | undefined {
  const fitting = waivers.filter(
    (waiver) =>
      appliesTo(waiver, problem) &&
      omissionsOf(problem).every((each) => waiver.covers?.includes(each) ?? true),
  );
  return fitting.findLast(({ element }) => element !== undefined) ?? fitting.at(-1);
}

/** Whether `waiver` is for the rule of `problem`, and for its first element or for all. */
export function appliesTo({ rule, element }: Waiver, problem: WaivableProblem): boolean {
  return rule === problem.rule && (element === undefined || element === problem.targets[0].id);
}

/** The rule for all that the export leaves out. Its waiver hides only the omissions that it `covers`. */
export const notExportedRule = 'control-plane/not-exported';

/** The ids of the gaps, settings or parts that a problem of `notExportedRule` is about. */
export function omissionsOf({ data = {} }: WaivableProblem): readonly string[] {
  return typeof data['omits'] === 'string' ? data['omits'].split(' ') : [];
}

/** The rule whose waiver for one element accepts the loss of that element. */
export const fatalLossRule = 'failure-domain/fatal-loss';

/** An acceptance that `covers` this rule is an exception to the goal. */
export const goalMissedRule = 'failure-domain/goal-missed';

/**
 * Whether `waiver` accepts the loss of its element. A waiver of the whole rule accepts nothing, so
 * that a loss that becomes fatal later is red again.
 */
export function isAcceptance(waiver: Waiver): waiver is Waiver & { element: string } {
  return waiver.rule === fatalLossRule && waiver.severity === 'off' && waiver.element !== undefined;
}

/** The IDs of the elements that have an acceptance, whether or not it is in force. */
export function acceptedElements(waivers: readonly Waiver[]): string[] {
  return waivers.filter(isAcceptance).map(({ element }) => element);
}

/** Whether a problem is waived, so that it counts as solved. */
export function isWaived(waivers: readonly Waiver[], rule: string, about: string): boolean {
  return waiverOf(waivers, { rule, targets: [{ id: about }] })?.severity === 'off';
}
