import { inlineCode, linkTo } from '../../report/blocks/inline.ts';
import { groupOf, ruleGroupIds } from '../../verdict/diagnostics/groups.ts';
import type { Rule, RuleGroup } from '../../verdict/diagnostics/rule.ts';
import { languages } from '../../design/model/message.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import { exampleOf, type ProvenRule, type RuleExample } from './example.ts';
import { drawExample } from './draw-example.ts';
import { indexPage } from './index-page.ts';
import { indexFile, pageFile, pictureFile, rulePage } from './page.ts';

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
export function ruleLists(rules: readonly Rule[]): ReadonlyMap<string, string> {
  return new Map(
    languages.map((language) => [
      `${pagesFolder}/${indexFile(language)}`,
      indexPage(rules, language, inlineCode),
    ]),
  );
}

/** Generates the help pages, pictures and examples of the rules. The output is deterministic. */
export function ruleFiles(rules: readonly ProvenRule[]): RuleFiles {
  const pages = new Map<string, string>();
  const proven = rules.map((each) => ({ rule: each.rule, example: exampleOf(each) }));
  for (const language of languages) {
    const list = indexPage(
      rules.map(({ rule }) => rule),
      language,
      (id) => linkTo(pageFile(id, language), id),
    );
    pages.set(`${pagesFolder}/${indexFile(language)}`, list);
    for (const { rule, example } of proven) {
      const file = `${pagesFolder}/${pageFile(rule.id, language)}`;
      pages.set(file, rulePage(rule, example, language));
      for (const tone of ['bad', 'good'] as const) {
        const design = example[tone];
        if (design === null) continue;
        const picture = drawExample(design, tone, { language, theme: 'auto' });
        const pictureName = pictureFile(rule.id, tone, language);
        pages.set(`${pagesFolder}/${pictureName}`, svgMarkup(picture));
      }
    }
  }
  const examples = new Map<RuleGroup, string>();
  for (const group of ruleGroupIds) {
    const members = proven.filter(({ rule }) => groupOf(rule) === group);
    if (members.length === 0) continue;
    const content: RuleExamples = Object.fromEntries(
      members.map(({ rule, example }) => [rule.id, example]),
    );
    examples.set(group, `${JSON.stringify(content, null, 1)}\n`);
  }
  return { pages, examples };
}
