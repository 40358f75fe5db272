import { fuzzyMatch, type TextRange } from '../../platform/search/fuzzy.ts';
import { actionGroups, type ActionGroup, type ActionId } from '../../platform/react/actions.tsx';

/** An action with its searchable texts. */
export interface ActionEntry {
  readonly id: ActionId;
  readonly group: ActionGroup;
  /** In the language of the page. */
  readonly label: string;
  /** Further search texts: labels in the other language, and group titles in both. */
  readonly otherLabels: readonly string[];
  readonly groupLabels: readonly string[];
  readonly enabled: boolean;
}

export interface FoundAction {
  readonly entry: ActionEntry;
  readonly ranges: readonly TextRange[];
}

export interface FoundActions {
  readonly id: ActionGroup | 'recent';
  readonly entries: readonly FoundAction[];
  /** Score of the best match in the group. */
  readonly score: number;
}

/** Score bonus for a recently used action, and penalty for a disabled one. */
const recentBonus = 8;
const disabledCost = 20;

/**
 * Finds actions and groups them, the group with the best match first. An empty query returns the
 * recently used actions and then all others, without those that are disabled.
 */
export function findActions(
  entries: readonly ActionEntry[],
  query: string,
  recent: readonly string[],
): readonly FoundActions[] {
  if (query.trim() === '') {
    const enabled = entries.filter((entry) => entry.enabled);
    const lately = recent.flatMap((id) => enabled.find((entry) => entry.id === id) ?? []);
    const withoutHighlights = (list: readonly ActionEntry[]): FoundAction[] =>
      list.map((entry) => ({ entry, ranges: [] }));
    return [
      { id: 'recent' as const, entries: withoutHighlights(lately), score: 0 },
      ...actionGroups.map((id) => ({
        id,
        entries: withoutHighlights(
          enabled.filter((entry) => entry.group === id && !lately.includes(entry)),
        ),
        score: 0,
      })),
    ].filter((group) => group.entries.length > 0);
  }
  const scored = entries.flatMap((entry) => {
    const found = matchAction(entry, query);
    if (found === undefined) return [];
    const score =
      found.score +
      (recent.includes(entry.id) ? recentBonus : 0) -
      (entry.enabled ? 0 : disabledCost);
    return [{ entry, ranges: found.ranges, score }];
  });
  scored.sort((a, b) => b.score - a.score);
  return actionGroups
    .flatMap((id) => {
      const inGroup = scored.filter(({ entry }) => entry.group === id);
      const [first] = inGroup;
      return first === undefined ? [] : [{ id, entries: inGroup, score: first.score }];
    })
    .sort((a, b) => b.score - a.score);
}

function matchAction(
  entry: ActionEntry,
  query: string,
): { score: number; ranges: readonly TextRange[] } | undefined {
  const label = fuzzyMatch(query, entry.label);
  const other = bestScore(query, entry.otherLabels);
  if (label !== undefined) return { ...label, score: Math.max(label.score, 0.9 * other) };
  if (other > 0) return { score: 0.9 * other, ranges: [] };
  const group = bestScore(query, entry.groupLabels);
  return group > 0 ? { score: 0.3 * group, ranges: [] } : undefined;
}

function bestScore(query: string, texts: readonly string[]): number {
  return texts.reduce((most, text) => Math.max(most, fuzzyMatch(query, text)?.score ?? 0), 0);
}
