import { parseReference } from '../../verdict/diagnostics/reference.ts';
import { groupOf, ruleGroups } from '../../verdict/diagnostics/groups.ts';
import type { Rule } from '../../verdict/diagnostics/rule.ts';
import {
  markdownDocument,
  markdownHeading,
  markdownImage,
  markdownLink,
  markdownList,
  markdownTable,
  markdownText,
} from '../../format/markdown.ts';
import {
  inLanguage,
  languages,
  languageTags,
  renderMessage,
  type Language,
  type Localized,
} from '../../design/model/message.ts';
import type { DesignExample, RuleExample } from './example.ts';
import {
  changeText,
  fixHeading,
  fixText,
  limitText,
  pageWords,
  profileText,
  severityText,
} from './words.ts';

export const generatedMark = '<!-- Generated from the rules and their test tables. -->';

const languageNames: Readonly<Record<Language, string>> = { en: 'English', zh: '简体中文' };

/** Links to the same page in the other languages. */
export function inOtherLanguages(
  language: Language,
  fileIn: (other: Language) => string,
): readonly string[] {
  return languages.flatMap((other) =>
    other === language ? [] : [markdownLink(languageNames[other], fileIn(other))],
  );
}

function suffixOf(language: Language): string {
  return language === 'en' ? '' : `.${languageTags[language]}`;
}

/** File name of a page, below the folder of its group. */
export function pageFile(id: string, language: Language): string {
  return `${id}${suffixOf(language)}.md`;
}

/** File name of the picture of a design, next to the page. */
export function pictureFile(id: string, tone: 'bad' | 'good', language: Language): string {
  return `${id}.${tone}${suffixOf(language)}.svg`;
}

/** The page of a rule as Markdown, for `docs/rules/<group>/<name>.md` in the built site. */
export function rulePage(rule: Rule, example: RuleExample, language: Language): string {
  const say = (text: Localized): string => inLanguage(text, language);
  const words = (key: keyof typeof pageWords): string => inLanguage(pageWords[key], language);
  const heading = (key: keyof typeof pageWords): string => markdownHeading(2, words(key));
  const blocks = [
    generatedMark,
    markdownHeading(1, say(rule.title)),
    navigation(rule.id, language),
    markdownTable(
      [words('rule'), rule.id],
      [
        [words('severity'), severityText(rule, example, language)],
        [words('profile'), profileText(rule, language)],
        [words('group'), say(ruleGroups[groupOf(rule)])],
        [words('fix'), fixText(example, language)],
      ],
    ),
    heading('says'),
    markdownList(
      Object.entries(rule.says).map(([id, text]) => {
        const data = example.messages[id];
        return markdownText(
          renderMessage(data === undefined ? { text } : { text, data }, language),
        );
      }),
    ),
    heading('why'),
    markdownText(say(rule.why)),
    heading('what'),
    markdownText(say(rule.remedy)),
    ...fixLabels(example, language),
    ...limits(rule, language),
    heading('bad'),
    ...picture(rule.id, 'bad', example.bad, language),
    ...goodDesign(rule.id, example, language),
    heading('sources'),
    markdownList(
      rule.references.map((reference) => {
        const { title, address } = parseReference(reference);
        return address === undefined ? markdownText(title) : markdownLink(title, address);
      }),
    ),
  ];
  return markdownDocument(blocks);
}

function navigation(id: string, language: Language): string {
  const index = indexFile(language);
  return [
    markdownLink(inLanguage(pageWords.all, language), `../${index}`),
    ...inOtherLanguages(language, (other) => pageFile(nameOf(id), other)),
  ].join(' · ');
}

const nameOf = (id: string): string => id.slice(id.indexOf('/') + 1);

export function indexFile(language: Language): string {
  return `README${suffixOf(language)}.md`;
}

function fixLabels({ fixes }: RuleExample, language: Language): string[] {
  if (fixes.length === 0) return [];
  return [
    markdownList(
      fixes.map(({ kind, text, data }) => {
        const label = markdownText(renderMessage({ text, data }, language));
        return `${fixHeading(kind, language)}${label}`;
      }),
    ),
  ];
}

function limits(rule: Rule, language: Language): string[] {
  const rows = Object.values(rule.thresholds ?? {}).map(({ value, unit = '', about }) => [
    inLanguage(about, language),
    limitText(value, unit),
  ]);
  if (rows.length === 0) return [];
  return [
    markdownHeading(2, inLanguage(pageWords.limits, language)),
    markdownTable(
      [inLanguage(pageWords.about, language), inLanguage(pageWords.limit, language)],
      rows,
    ),
  ];
}

/** The picture of a design, and a link that opens it in the designer of the same site. */
function picture(
  id: string,
  tone: 'bad' | 'good',
  { design }: DesignExample,
  language: Language,
): string[] {
  return [
    markdownImage(pictureFile(nameOf(id), tone, language), inLanguage(pageWords[tone], language)),
    markdownLink(inLanguage(pageWords.open, language), `../../../index.html#${design}`),
  ];
}

function goodDesign(id: string, { good, changes }: RuleExample, language: Language): string[] {
  if (good === null) return [];
  return [
    markdownHeading(2, inLanguage(pageWords.good, language)),
    markdownText(inLanguage(pageWords.fixed, language)),
    markdownList(changes.map((change) => markdownText(changeText(change, language)))),
    ...picture(id, 'good', good, language),
  ];
}
