import type { Language } from '../../../design/model/message.ts';
import { kindIcons, kindTitle } from '../../platform/react/kind-icon.tsx';
import type { SearchListItem } from '../../ui/search-list.tsx';
import type { FoundElement } from './element-entries.ts';

/** Converts a found element to a list item with the same id. */
export function toSearchListItem(
  { entry, ranges, problemTitle }: FoundElement,
  language: Language,
): SearchListItem {
  return {
    id: entry.id,
    label: entry.name,
    ranges,
    icon: kindIcons[entry.kind],
    detail: [kindTitle(entry.kind, language), entry.detail]
      .filter((part) => part !== '')
      .join(' · '),
    note: problemTitle,
  };
}
