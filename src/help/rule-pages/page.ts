import {
  hiddenComment,
  heading,
  tableBlock,
  listBlock,
  type Block,
  type BlockPart,
} from '../../report/blocks/block.ts';
import { linkTo, joinWithSpaces } from '../../report/blocks/inline.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { parseReference } from '../../verdict/diagnostics/reference.ts';
import { ruleGroupOf, ruleGroups } from '../../verdict/diagnostics/groups.ts';
import type { Rule } from '../../verdict/diagnostics/rule.ts';
import {
  languages,
  languageTags,
  message,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import type { DesignExample, RuleExample } from './example.ts';
import {
  labelledChangeText,
  describeFixCoverage,
  thresholdText,
  pageWords,
  profileText,
  severityText,
  labelWithFixKind,
} from './words.ts';

export const generatedMark = hiddenComment('Generated from the rules and their test tables.');

const languageNames: Readonly<Record<Language, string>> = { en: 'English', zh: '简体中文' };

/** Links to the same page in the other languages. */
export function translationLinks(
  language: Language,
  fileIn: (other: Language) => string,
): readonly Message[] {
  return languages.flatMap((other) =>
    other === language ? [] : [linkTo(fileIn(other), languageNames[other])],
  );
}

function languageSuffix(language: Language): string {
  return language === 'en' ? '' : `.${languageTags[language]}`;
}

/** Path of a rule's help page, such as `etcd/two-members.md`. */
export function rulePagePath(id: string, language: Language): string {
  return `${id}${languageSuffix(language)}.md`;
}

/** Path of the picture of a rule's bad or good example, next to its help page. */
export function examplePicturePath(id: string, tone: 'bad' | 'good', language: Language): string {
  return `${id}.${tone}${languageSuffix(language)}.svg`;
}

/** The page of a rule as Markdown, for `docs/rules/<group>/<name>.md` in the built site. */
export function rulePage(rule: Rule, example: RuleExample, language: Language): string {
  const says = Object.entries(rule.says).map(([id, text]) => message(text, example.messages[id]));
  const fixes = example.fixes.map(({ kind, text, data }) =>
    labelWithFixKind(kind, message(text, data)),
  );
  const limits = Object.values(rule.thresholds ?? {}).map(({ value, unit = '', about }) => [
    about,
    thresholdText(value, unit),
  ]);
  const report = [
    generatedMark,
    heading(1, rule.title),
    navigationLinks(rule.id, language),
    tableBlock(
      [pageWords.rule, rule.id],
      [
        [pageWords.severity, severityText(rule, example, language)],
        [pageWords.profile, profileText(rule, language)],
        [pageWords.group, ruleGroups[ruleGroupOf(rule)]],
        [pageWords.fix, describeFixCoverage(example, language)],
      ],
    ),
    [heading(2, pageWords.says), listBlock(says)],
    [heading(2, pageWords.why), rule.why],
    [heading(2, pageWords.what), rule.remedy, listBlock(fixes)],
    limits.length > 0 && [
      heading(2, pageWords.limits),
      tableBlock([pageWords.about, pageWords.limit], limits),
    ],
    [heading(2, pageWords.bad), pictureWithLink(rule.id, 'bad', example.bad, language)],
    goodDesignSection(rule.id, example, language),
    [heading(2, pageWords.sources), sourceList(rule.references)],
  ];
  return printMarkdown(report, language);
}

/** The sources of a rule, as links where they have an address. */
export function sourceList(references: readonly string[]): Block {
  return listBlock(
    references.map((reference) => {
      const { title, address } = parseReference(reference);
      return address === undefined ? title : linkTo(address, title);
    }),
  );
}

function navigationLinks(id: string, language: Language): Message {
  const others = translationLinks(language, (other) => rulePagePath(idWithoutGroup(id), other));
  return joinWithSpaces(
    linkTo(`../${ruleIndexPath(language)}`, pageWords.all),
    ...others.flatMap((link) => ['·', link]),
  );
}

const idWithoutGroup = (id: string): string => id.slice(id.indexOf('/') + 1);

export function ruleIndexPath(language: Language): string {
  return `README${languageSuffix(language)}.md`;
}

/** The picture of a design, and a link that opens it in the designer of the same site. */
function pictureWithLink(
  id: string,
  tone: 'bad' | 'good',
  { design }: DesignExample,
  language: Language,
): BlockPart {
  return [
    {
      kind: 'picture',
      source: examplePicturePath(idWithoutGroup(id), tone, language),
      alternative: pageWords[tone],
    },
    linkTo(`../../../index.html#${design}`, pageWords.open),
  ];
}

function goodDesignSection(
  id: string,
  { good, changes }: RuleExample,
  language: Language,
): BlockPart {
  return (
    good !== null && [
      heading(2, pageWords.good),
      pageWords.fixed,
      listBlock(changes.map((change) => labelledChangeText(change, language))),
      pictureWithLink(id, 'good', good, language),
    ]
  );
}
