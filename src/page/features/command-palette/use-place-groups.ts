import { BookOpen, FileInput, ListChecks, SlidersHorizontal } from 'lucide-react';
import { useEffect, useState } from 'react';
import { actionTexts } from '../../platform/react/action-texts.ts';
import { useActions, whyDisabled } from '../../platform/react/actions.tsx';
import { showSettings } from '../../platform/react/show-settings.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  topologyIndex,
  useDocument,
  useSession,
  useText,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import type { SessionStore } from '../../store/session-store.ts';
import type { SearchListGroup, SearchListItem } from '../../ui/search-list.tsx';
import {
  choiceEntries,
  fieldEntries,
  findPlaces,
  importPanelEntry,
  ruleEntries,
  type PlaceToOpen,
  type PlaceEntry,
} from './find-places.ts';
import { texts } from './texts.ts';

const mostInGroup = 6;
/** The score of a text that equals the query. */
const wholeMatch = 100;

export interface PlaceGroup extends SearchListGroup {
  readonly score: number;
  readonly items: readonly (SearchListItem & { readonly go: () => void })[];
}

function goToPlace(session: SessionStore, place: PlaceToOpen): void {
  const { set, select, leave } = session.getState();
  if (place.to === 'rule') return set({ dialog: { id: 'rules', rule: place.rule } });
  if (place.to === 'front') return set({ dialog: { id: 'front', at: place.front } });
  // The Changes panel would hide any other panel.
  leave('compare');
  if (place.to === 'import') return set({ panel: 'import' });
  if (place.to === 'setting') return showSettings(session, place.field);
  leave('simulate');
  select([place.element], { inspect: true });
  set({ askedSetting: place.field });
}

/** The choices, fields, rules and further panels that match `query`, as groups of the list. */
export function usePlaceGroups(query: string): readonly PlaceGroup[] {
  const t = useTexts(texts);
  const groupText = useTexts(actionTexts);
  const { language, pick } = useText();
  const workspace = useWorkspace();
  const index = topologyIndex(useDocument((state) => state.topology));
  const isImported = useSession((state) => state.imported !== null);
  const whyNoFront = whyDisabled(useActions()['change-front'], workspace);
  const [rules, setRules] = useState<readonly PlaceEntry[]>([]);
  const isAsked = query.trim() !== '';
  useEffect(() => {
    if (!isAsked) return;
    // The rules are large, so the search does not wait for them, and works without them.
    import('../../../verdict/diagnostics/registry.ts')
      .then((registry) => setRules(ruleEntries(registry.rules)))
      .catch(() => undefined);
  }, [isAsked]);
  if (!isAsked) return [];
  // `weight` ranks a group below an action or setting that matches as well.
  const sources = [
    ['choices', t('choices'), ListChecks, 0.95, choiceEntries(index)],
    ['import', groupText('actionGroups.panels'), FileInput, 0.8, isImported && [importPanelEntry]],
    ['fields', t('fields'), SlidersHorizontal, 0.6, fieldEntries(index)],
    ['rules', t('rules'), BookOpen, 0.45, rules],
  ] as const;
  return sources.flatMap(([id, label, icon, weight, entries]) => {
    const found = findPlaces(entries || [], query, language).slice(0, mostInGroup);
    const items = found.map(({ place, ...item }) => ({
      ...item,
      icon,
      ...(place.to === 'front' && whyNoFront && { disabled: true, note: pick(whyNoFront) }),
      go: () => goToPlace(workspace.session, place),
    }));
    const best = found[0]?.score ?? 0;
    // A word such as “zone” begins many choices, but more likely means the action that adds one.
    const score = weight * (best < wholeMatch ? 0.7 * best : best);
    return found[0] ? [{ id, label, items, score }] : [];
  });
}
