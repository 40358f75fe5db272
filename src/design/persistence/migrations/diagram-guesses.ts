import { isRecord, type Fields } from '../../model/utils/is-record.ts';

const isDiagramGuess = (entry: unknown): entry is Fields =>
  isRecord(entry) &&
  /^guessed-(?:programs|kube-vip|members|holders|shape)$/.test(String(entry['kind']));

/** Replaces the entries of `checks.leftOut` for single guesses in a diagram by one for the diagram. */
export function withOneMarkPerDiagram(document: Fields): Fields {
  const { checks } = document;
  if (!isRecord(checks) || !Array.isArray(checks['leftOut'])) return document;
  const first = checks['leftOut'].find(isDiagramGuess);
  if (first === undefined) return document;
  const leftOut = checks['leftOut'].flatMap((each: unknown) => {
    if (each === first) return { kind: 'guessed-drawing', place: first['place'] };
    return isDiagramGuess(each) ? [] : [each];
  });
  return { ...document, checks: { ...checks, leftOut } };
}
