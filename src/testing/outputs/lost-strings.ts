/** The strings of a stored `quorate/v1` document that `saved` lacks, except the words of the format. */
export function lostStrings(stored: unknown, saved: unknown): string[] {
  const kept = stringsIn(saved).join('\n');
  return [...new Set(stringsIn(stored))].filter((each) => !kept.includes(each));
}

const formatKeys = new Set(['apiVersion', 'kind', 'fact']);

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    formatKeys.has(key) ? [] : stringsIn(each),
  );
}
