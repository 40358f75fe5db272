import { heading, tableBlock } from '../../report/blocks/block.ts';
import { inlineCode, type Inline } from '../../report/blocks/inline.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { ruleGroupOf, ruleGroupIds, ruleGroups } from '../../verdict/diagnostics/groups.ts';
import type { Rule } from '../../verdict/diagnostics/rule.ts';
import { localizedTexts, message, type Language } from '../../design/model/message.ts';
import { notBuilt } from './not-built.ts';
import { generatedMark, ruleIndexPath, translationLinks } from './page.ts';
import { pageWords, severityNames } from './words.ts';

const texts = localizedTexts({
  title: 'Rules',
  count:
    'Quorate checks every design against these {count} rules. A problem that makes the verdict red is always an error, even if its rule has a lower severity.',
  more: 'To see a rule’s rationale and sources, press `R` in the designer, or run `quorate rules etcd/two-members`.',
  problem: 'Problem',
  notBuilt: 'Checks that are not implemented',
  notBuiltText: '{count} more checks were considered and rejected.',
  reason: 'Reason',
});

/**
 * The page that lists all rules.
 * @param nameOf the ID of a rule, as a link if the rule has a page
 */
export function ruleIndexPage(
  rules: readonly Rule[],
  language: Language,
  nameOf: (id: string) => Inline,
): string {
  const rejected = Object.entries(notBuilt);
  const report = [
    generatedMark,
    heading(1, texts.title),
    translationLinks(language, ruleIndexPath),
    message(texts.count, { count: rules.length }),
    texts.more,
    ruleGroupIds.map((group) => {
      const rows = rules
        .filter((rule) => ruleGroupOf(rule) === group)
        .map((rule) => [rule.title, severityNames[rule.severity], rule.remedy, nameOf(rule.id)]);
      const head = [texts.problem, pageWords.severity, pageWords.what, pageWords.rule];
      return rows.length > 0 && [heading(2, ruleGroups[group]), tableBlock(head, rows)];
    }),
    heading(2, texts.notBuilt),
    message(texts.notBuiltText, { count: rejected.length }),
    tableBlock(
      [pageWords.rule, texts.reason],
      rejected.map(([id, reason]) => [inlineCode(id), reason]),
    ),
  ];
  return printMarkdown(report, language);
}
