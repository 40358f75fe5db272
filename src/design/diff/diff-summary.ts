import { message, verbatim, type Localized, type Message } from '../model/message.ts';
import type { ChangeDescription } from './describe-diff.ts';
import type { DiffKind } from './diff-topologies.ts';

const summaryTexts: Readonly<Record<DiffKind, Localized>> = {
  added: { en: '{count} added' },
  removed: { en: '{count} removed' },
  moved: { en: '{count} moved' },
  changed: { en: '{count} changed' },
};
const drawnText: Localized = { en: '{count} moved on the canvas' };
const sameText: Localized = { en: 'No differences' };

export const changeKinds = [
  'added',
  'removed',
  'moved',
  'changed',
] as const satisfies readonly DiffKind[];

/** Counts what was added, removed, moved and changed, including settings and scenarios. */
export function countChanges(
  told: readonly ChangeDescription[],
): Readonly<Record<DiffKind, number>> {
  const count = (change: DiffKind): number => told.filter((each) => each.change === change).length;
  return {
    added: count('added'),
    removed: count('removed'),
    moved: count('moved'),
    changed: count('changed'),
  };
}

/** Summarises the changes, for example `2 added, 1 moved`. Kinds without changes are omitted. */
export function diffSummary(told: readonly ChangeDescription[], drawnElsewhere: number): Message {
  const counts = countChanges(told);
  const parts = changeKinds.flatMap((kind) =>
    counts[kind] === 0 ? [] : [message(summaryTexts[kind], { count: counts[kind] })],
  );
  if (drawnElsewhere > 0) parts.push(message(drawnText, { count: drawnElsewhere }));
  return parts.length === 0 ? message(sameText) : verbatim(parts);
}

export const changeNames: Readonly<Record<DiffKind, Localized>> = {
  added: { en: 'Added' },
  removed: { en: 'Removed' },
  moved: { en: 'Moved' },
  changed: { en: 'Changed' },
};
