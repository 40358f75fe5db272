import type { VerdictColour } from '../../../verdict/analysis/colour-of-states.ts';

/** The icon for the colour of a verdict. A sketch has no colour. */
export function severityOfColour(colour: VerdictColour | undefined) {
  return colour === undefined
    ? 'info'
    : ({ green: 'ok', amber: 'warning', red: 'error' } as const)[colour];
}
