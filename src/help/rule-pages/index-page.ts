import { groupOf, ruleGroupIds, ruleGroups } from '../../verdict/diagnostics/groups.ts';
import type { Rule } from '../../verdict/diagnostics/rule.ts';
import {
  markdownDocument,
  markdownHeading,
  markdownTable,
  markdownText,
  type MarkdownCell,
} from '../../format/markdown.ts';
import {
  inLanguage,
  localizedTexts,
  type Language,
  type Localized,
} from '../../design/model/message.ts';
import { notBuilt } from './not-built.ts';
import { generatedMark, indexFile, inOtherLanguages } from './page.ts';
import { fill, pageWords, severityNames } from './words.ts';

const texts = localizedTexts({
  title: 'Rules',
  count: 'Quorate checks every design with these {count} rules.',
  more: 'For the reason and the sources of a rule, press `R` in the designer, or run `quorate rules etcd/two-members`.',
  problem: 'Problem',
  notBuilt: 'Checks that are not built',
  notBuiltText: '{count} more checks were considered and rejected.',
  reason: 'Reason',
});

/**
 * The page that lists all rules.
 * @param nameOf the ID of a rule, as a link if the rule has a page
 */
export function indexPage(
  rules: readonly Rule[],
  language: Language,
  nameOf: (id: string) => MarkdownCell,
): string {
  const say = (text: Localized): string => inLanguage(text, language);
  const rejected = Object.entries(notBuilt);
  return markdownDocument([
    generatedMark,
    markdownHeading(1, say(texts.title)),
    ...inOtherLanguages(language, indexFile),
    markdownText(fill(texts.count, language, { count: rules.length })),
    say(texts.more),
    ...ruleGroupIds.flatMap((group) => {
      const members = rules.filter((rule) => groupOf(rule) === group);
      if (members.length === 0) return [];
      return [
        markdownHeading(2, say(ruleGroups[group])),
        markdownTable(
          [texts.problem, pageWords.severity, pageWords.what, pageWords.rule].map(say),
          members.map((rule) => [
            say(rule.title),
            say(severityNames[rule.severity]),
            say(rule.remedy),
            nameOf(rule.id),
          ]),
        ),
      ];
    }),
    markdownHeading(2, say(texts.notBuilt)),
    markdownText(fill(texts.notBuiltText, language, { count: rejected.length })),
    markdownTable(
      [say(pageWords.rule), say(texts.reason)],
      rejected.map(([id, reason]) => [{ code: id }, say(reason)]),
    ),
  ]);
}
