import { computeVerdict } from '../../verdict/analysis/compute-verdict.ts';
import { verdictSentence } from '../../verdict/analysis/verdict-sentence.ts';
import { reviewReport } from '../../report/review-report.ts';
import { markdownHeading, markdownTable, markdownText } from '../../format/markdown.ts';
import {
  inLanguage,
  localizedTexts,
  renderMessage,
  type Language,
} from '../../design/model/message.ts';
import { textTable } from '../text-table.ts';
import { checkData } from './check-json.ts';
import { checkText } from './check-text.ts';
import { countBySeverity, type CheckedDesign, type UnreadDesign } from './checked.ts';

const texts = localizedTexts({
  title: 'Designs',
  design: 'Design',
  survives: 'What it survives',
  errors: 'Errors',
  empty: 'The design has no hosts.',
  unread: 'Not checked',
});

/** The results of several designs: a table of all, then the details of each. */
export function checkSeveral(
  format: 'text' | 'markdown' | 'json',
  designs: readonly CheckedDesign[],
  unread: readonly UnreadDesign[],
  language: Language,
): string {
  switch (format) {
    case 'json':
      return `${JSON.stringify([
        ...designs.map(({ file, checked }) => ({ file, ...checkData(checked, language) })),
        ...unread.map(({ file, problem }) => ({ file, unreadable: problem })),
      ])}\n`;
    case 'markdown':
      return [
        `${markdownHeading(1, inLanguage(texts.title, language))}\n`,
        `${markdownTable(...tableOf(designs, unread, language, markdownText))}\n`,
        ...designs.map(({ file, checked }) => reviewReport(checked.index, language, file)),
      ].join('\n');
    case 'text': {
      const [head, rows] = tableOf(designs, unread, language, String);
      return [
        `${textTable([head, ...rows])}\n`,
        ...designs.map(({ file, checked }) => `${file}\n${checkText(checked, language)}`),
      ].join('\n');
    }
  }
}

function tableOf(
  designs: readonly CheckedDesign[],
  unread: readonly UnreadDesign[],
  language: Language,
  cell: (text: string) => string,
): [string[], string[][]] {
  const say = (text: keyof typeof texts): string => inLanguage(texts[text], language);
  const checked = designs.map(({ file, checked: { index, findings } }) => {
    const sentence = verdictSentence(index, computeVerdict(index));
    const survives = sentence === undefined ? say('empty') : renderMessage(sentence, language);
    return [cell(file), cell(survives), String(countBySeverity(findings).error)];
  });
  const others = unread.map(({ file }) => [cell(file), say('unread'), '']);
  return [
    [say('design'), say('survives'), say('errors')],
    [...checked, ...others],
  ];
}
