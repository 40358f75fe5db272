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
  renderMessage,
  semicolon,
  type Language,
  type Localized,
} from '../../design/model/message.ts';
import type { DesignComparison, RuleRow } from './comparison.ts';
import { describeRow, nameOf, trendNames } from './describe-comparison.ts';

/** Names of the two designs, different even if the designs have the same name. */
export interface SideNames {
  readonly a: string;
  readonly b: string;
}

const texts = localizedTexts({
  title: '{a} compared with {b}',
  model: 'This is a model, not a guarantee: operator errors and bad upgrades are not included.',
  regressions: '“{b}” is worse in: {list}.',
  noRegressions: '“{b}” is at least as good as “{a}” in failure tolerance, downtime and errors.',
  measure: 'Measure',
  change: 'Change',
  findings: 'Problems',
  rule: 'Rule',
  says: 'Problem',
  none: 'Neither design has problems.',
  assumed: '{name}: {sentence}',
});

/**
 * Returns the comparison as Markdown: all measures, then the rules with problems in either design.
 */
export function compareReport(
  comparison: DesignComparison,
  language: Language,
  names: SideNames = sideNames(comparison),
): string {
  const say = (text: Localized, data = {}): string => renderMessage({ text, data }, language);
  const rows = comparison.rows.map((row) => {
    const { name, a, b, change } = describeRow(comparison, row);
    return [
      say(name),
      renderMessage(a, language),
      renderMessage(b, language),
      renderMessage(change, language),
    ];
  });
  return markdownDocument([
    markdownHeading(1, say(texts.title, names)),
    markdownText(regressionSentence(comparison, language, names)),
    ...assumptionSentences(comparison, language, names).map(markdownText),
    markdownTable([say(texts.measure), names.a, names.b, say(texts.change)], rows),
    markdownText(say(texts.model)),
    markdownHeading(2, say(texts.findings)),
    comparison.rules.length === 0
      ? say(texts.none)
      : markdownTable(
          [say(texts.rule), say(texts.says), names.a, names.b, say(texts.change)],
          comparison.rules.map((row) => ruleCells(row, language)),
        ),
  ]);
}

/** States in one sentence whether the second design has regressions. */
export function regressionSentence(
  { regressions }: Pick<DesignComparison, 'regressions'>,
  language: Language,
  names: SideNames,
): string {
  const list = regressions.map((measure) => inLanguage(nameOf(measure), language));
  const text = list.length === 0 ? texts.noRegressions : texts.regressions;
  const data = { ...names, list: list.join(inLanguage(semicolon, language)) };
  return renderMessage({ text, data }, language);
}

/** What each design survives in the better case, if that depends on unknown facts. */
export function assumptionSentences(
  { a, b }: Pick<DesignComparison, 'a' | 'b'>,
  language: Language,
  names: SideNames,
): string[] {
  const sides = [
    [names.a, a.assumption],
    [names.b, b.assumption],
  ] as const;
  return sides.flatMap(([name, assumption]) =>
    assumption === null
      ? []
      : [
          renderMessage(
            { text: texts.assumed, data: { name, sentence: assumption.sentence } },
            language,
          ),
        ],
  );
}

/** Returns the names of the designs, with (A) and (B) if they are equal. */
export function sideNames({ a, b }: DesignComparison): SideNames {
  return a.name === b.name ? { a: `${a.name} (A)`, b: `${b.name} (B)` } : { a: a.name, b: b.name };
}

function ruleCells({ rule, title, a, b, trend }: RuleRow, language: Language): MarkdownCell[] {
  return [
    { code: rule },
    inLanguage(title, language),
    String(a),
    String(b),
    inLanguage(trendNames[trend], language),
  ];
}
