import { placeFields } from '../../../design/lists/words.ts';
import { locationKey } from '../../../design/model/wording/location-name.ts';
import type { Fact } from '../facts.ts';

/** Gives each location the spelling that the files use first. */
export function unifyLocationSpelling(facts: readonly Fact[]): readonly Fact[] {
  const first = new Map<string, string>();
  return facts.map((fact) => {
    if (fact.kind !== 'machine') return fact;
    const spelled = placeFields.flatMap((field) => {
      const name = fact[field];
      if (name === undefined) return [];
      const key = `${field} ${locationKey(name)}`;
      if (!first.has(key)) first.set(key, name);
      return [[field, first.get(key)] as const];
    });
    return { ...fact, ...Object.fromEntries(spelled) };
  });
}
