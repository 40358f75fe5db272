import {
  markdownDocument,
  markdownHeading,
  markdownList,
  markdownText,
} from '../../format/markdown.ts';
import {
  colon,
  inLanguage,
  localizedTexts,
  renderMessage,
  semicolon,
  type Language,
  type Localized,
} from '../model/message.ts';
import type { Topology } from '../model/topology.ts';
import { changeKinds, diffSummary, describeDiff, type ChangeDescription } from './describe-diff.ts';
import type { ChangeKind, TopologyDiff } from './diff-topologies.ts';

const texts = localizedTexts({
  title: 'From {a} to {b}',
});

export const changeNames: Readonly<Record<ChangeKind, Localized>> = {
  added: { en: 'Added' },
  removed: { en: 'Removed' },
  moved: { en: 'Moved' },
  changed: { en: 'Changed' },
};

export interface Compared {
  readonly before: Topology;
  readonly after: Topology;
  readonly diff: TopologyDiff;
}

/** Names of the two designs, for example of their files. */
export interface DiffNames {
  readonly a: string;
  readonly b: string;
}

/**
 * Returns the changes from the first design to the second as Markdown: a summary, then a list for
 * each kind of change.
 */
export function diffReport(
  { before, after, diff }: Compared,
  names: DiffNames,
  language: Language,
): string {
  const told = describeDiff(diff, before, after);
  const summary = renderMessage(diffSummary(told, diff.drawnElsewhere.length), language);
  return markdownDocument([
    markdownHeading(1, renderMessage({ text: texts.title, data: { ...names } }, language)),
    markdownText(summary),
    ...changeKinds.flatMap((kind) => {
      const items = told.filter(({ change }) => change === kind);
      if (items.length === 0) return [];
      return [
        markdownHeading(2, inLanguage(changeNames[kind], language)),
        markdownList(items.map((item) => markdownText(changeLine(item, language)))),
      ];
    }),
  ]);
}

/** One change in one line: `master master-2: from zone zone-a to zone zone-b`. */
export function changeLine({ title, details }: ChangeDescription, language: Language): string {
  const name = renderMessage(title, language);
  if (details.length === 0) return name;
  const told = details.map((each) => renderMessage(each, language));
  return `${name}${inLanguage(colon, language)}${told.join(inLanguage(semicolon, language))}`;
}
