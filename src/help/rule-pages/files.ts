import { inlineCode, linkTo } from '../../report/blocks/inline.ts';
import { ruleGroupOf, ruleGroupIds } from '../../verdict/diagnostics/groups.ts';
import type { Rule, RuleGroup } from '../../verdict/diagnostics/rule.ts';
import { languages } from '../../design/model/message.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import { ruleExampleOf, type ProvenRule, type RuleExample } from './example.ts';
import { drawExample } from './draw-example.ts';
import { ruleIndexPage } from './rule-index-page.ts';
import { ruleIndexPath, rulePagePath, examplePicturePath, rulePage } from './page.ts';

/** The folder of the pages in the built site. */
export const pagesFolder = 'docs/rules';

/** The examples of a group, by rule id. */
export type RuleExamples = Readonly<Record<string, RuleExample>>;

export interface RuleFiles {
  /**
   * Files by path in the site: an index, a Markdown page for each rule and its pictures, in each
   * language.
   */
  readonly pages: ReadonlyMap<string, string>;
  /** The {@link RuleExamples} of each group as JSON, which the page loads when it shows a rule. */
  readonly examples: ReadonlyMap<RuleGroup, string>;
}

/**
 * Returns the Markdown index of all rules in each language, by path. It has no links, because the
 * pages of single rules exist only in the built site.
 */
export function ruleIndexFiles(rules: readonly Rule[]): ReadonlyMap<string, string> {
  return new Map(
    languages.map((language) => [
      `${pagesFolder}/${ruleIndexPath(language)}`,
      ruleIndexPage(rules, language, inlineCode),
    ]),
  );
}

/** Generates the help pages, pictures and examples of the rules. The output is deterministic. */
export function ruleHelpFiles(rules: readonly ProvenRule[]): RuleFiles {
  const pages = new Map<string, string>();
  const proven = rules.map((each) => ({ rule: each.rule, example: ruleExampleOf(each) }));
  for (const language of languages) {
    const list = ruleIndexPage(
      rules.map(({ rule }) => rule),
      language,
      (id) => linkTo(rulePagePath(id, language), id),
    );
    pages.set(`${pagesFolder}/${ruleIndexPath(language)}`, list);
    for (const { rule, example } of proven) {
      const file = `${pagesFolder}/${rulePagePath(rule.id, language)}`;
      pages.set(file, rulePage(rule, example, language));
      for (const tone of ['bad', 'good'] as const) {
        const design = example[tone];
        if (design === null) continue;
        const picture = drawExample(design, tone, { language, theme: 'auto' });
        const pictureName = examplePicturePath(rule.id, tone, language);
        pages.set(`${pagesFolder}/${pictureName}`, svgMarkup(picture));
      }
    }
  }
  const examples = new Map<RuleGroup, string>();
  for (const group of ruleGroupIds) {
    const members = proven.filter(({ rule }) => ruleGroupOf(rule) === group);
    if (members.length === 0) continue;
    const content: RuleExamples = Object.fromEntries(
      members.map(({ rule, example }) => [rule.id, example]),
    );
    examples.set(group, `${JSON.stringify(content, null, 1)}\n`);
  }
  return { pages, examples };
}
