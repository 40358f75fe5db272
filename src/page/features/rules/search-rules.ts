import { ruleGroupOf, ruleGroupIds, ruleGroups } from '../../../verdict/diagnostics/groups.ts';
import type { Rule, RuleGroup } from '../../../verdict/diagnostics/rule.ts';
import { inLanguage, type Language } from '../../../design/model/message.ts';

export interface FoundRules {
  readonly group: RuleGroup;
  readonly rules: readonly Rule[];
}

/**
 * Finds rules whose id, group or texts contain all words of the query, ignoring case. Keeps the
 * groups and leaves out empty ones.
 */
export function searchRules(
  rules: readonly Rule[],
  query: string,
  language: Language,
): readonly FoundRules[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const found = rules.filter((rule) => {
    const text = searchableTextOf(rule, language);
    return words.every((word) => text.includes(word));
  });
  return ruleGroupIds
    .map((group) => ({ group, rules: found.filter((rule) => ruleGroupOf(rule) === group) }))
    .filter((each) => each.rules.length > 0);
}

function searchableTextOf(rule: Rule, language: Language): string {
  const { id, title, says, why } = rule;
  const texts = [title, ruleGroups[ruleGroupOf(rule)], ...Object.values(says), why];
  return [id, ...texts.map((text) => inLanguage(text, language))].join(' ').toLowerCase();
}
