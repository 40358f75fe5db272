import type { Waiver } from '../topology.ts';

/**
 * Returns the waiver for a problem. A waiver for its first element takes priority over one for the
 * whole rule, and a later waiver over an earlier one.
 */
export function waiverOf(
  waivers: readonly Waiver[],
  {
    rule,
    targets: [about],
  }: { readonly rule: string; readonly targets: readonly [{ id: string }, ...unknown[]] },
): Waiver | undefined {
  const ofRule = waivers.filter((waiver) => waiver.rule === rule);
  return (
    ofRule.findLast(({ element }) => element === about.id) ??
    ofRule.findLast(({ element }) => element === undefined)
  );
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
