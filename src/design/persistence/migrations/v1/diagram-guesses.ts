import { privateValueKey } from '../../../model/provenance/private-values.ts';
import { isRecord, type Fields } from '../../../model/utils/is-record.ts';

const isDiagramGuess = (entry: unknown): entry is Fields =>
  isRecord(entry) &&
  /^guessed-(?:programs|kube-vip|members|holders|shape)$/.test(String(entry['kind']));

/**
 * Replaces the entries of `checks.leftOut` for single guesses in a diagram by one for the diagram.
 * The labels of the guessed shapes become its private value.
 */
export function withOneMarkPerDiagram(document: Fields): Fields {
  const { checks } = document;
  if (!isRecord(checks) || !Array.isArray(checks['leftOut'])) return document;
  const guesses = checks['leftOut'].filter(isDiagramGuess);
  const [first] = guesses;
  if (first === undefined) return document;
  const { place } = first;
  const texts = new Set(guesses.flatMap((each) => [each['place'], each['about']]));
  const labels = [...texts].filter((each) => typeof each === 'string' && each !== place).join('; ');
  const mark = { kind: 'guessed-drawing', place, ...(labels && { [privateValueKey]: labels }) };
  const leftOut = checks['leftOut'].flatMap((each: unknown) => {
    if (each === first) return mark;
    return isDiagramGuess(each) ? [] : [each];
  });
  return { ...document, checks: { ...checks, leftOut } };
}
