import {
  markdownCode,
  markdownDocument,
  markdownFence,
  markdownHeading,
  markdownList,
  markdownText,
} from '../format/markdown.ts';
import {
  colon,
  fillIn,
  inLanguage,
  renderMessage,
  type Language,
  type Localized,
  type Message,
  type MessageData,
} from '../design/model/message.ts';
import type { ChangeStep, CheckedPlan, PlanItem, PlanProblem } from './change-plan.ts';
import { describeStanding, hasWorseMoment } from './describe-health.ts';

export const planTexts = {
  title: { en: 'From {from} to {to}' },
  none: { en: 'No host needs a change.' },
  order: {
    en: 'Run the steps in order. Continue only when a step’s checks pass. “Roll back” reverts only its own step.',
  },
  files: {
    en: 'Run the commands in the folder that contains {folders}. These hold the files for each host.',
  },
  obstacles: { en: 'Cannot be changed in place' },
  problems: { en: 'Errors to correct first' },
  inFiles: { en: '{message} This concerns the files in {folder}.' },
  before: { en: 'Before' },
  during: { en: 'During' },
  after: { en: 'After' },
  run: { en: 'Run' },
  check: { en: 'Verify' },
  undo: { en: 'Roll back' },
  noReturn: {
    en: 'Point of no return. After this, only the snapshot can restore the previous state.',
  },
} as const satisfies Record<string, Localized>;

/** A part of a text. Text between backquotes in the template is code. */
export interface TextPart {
  readonly text: string;
  readonly code: boolean;
}

/** Splits a text into normal text and code. User data cannot start or end a code part. */
export function partsOf({ text, data = {} }: Message, language: Language): readonly TextPart[] {
  return inLanguage(text, language)
    .split('`')
    .flatMap((template, at) => {
      const filled = fillIn(template, data, language);
      return filled === '' ? [] : [{ text: filled, code: at % 2 === 1 }];
    });
}

/** The message of a problem, with the folder if only the files there have it. */
export function problemText({ message, folder }: PlanProblem): Message {
  return folder === undefined ? message : { text: planTexts.inFiles, data: { message, folder } };
}

/** Names of the two designs. */
export interface PlanNames {
  readonly from: string;
  readonly to: string;
}

/** The plan as a page of Markdown to work through. */
export function planReport(plan: CheckedPlan, names: PlanNames, language: Language): string {
  const t = (text: Localized, data?: MessageData): string =>
    inline(data === undefined ? { text } : { text, data }, language);
  const folders = plan.files.map(({ folder }) => folder);
  return markdownDocument([
    markdownHeading(1, renderMessage({ text: planTexts.title, data: { ...names } }, language)),
    ...(plan.obstacles.length === 0
      ? []
      : [
          markdownHeading(2, inLanguage(planTexts.obstacles, language)),
          markdownList(plan.obstacles.map(({ message }) => inline(message, language))),
        ]),
    ...(plan.problems.length === 0
      ? []
      : [
          markdownHeading(2, inLanguage(planTexts.problems, language)),
          markdownList(plan.problems.map((problem) => inline(problemText(problem), language))),
        ]),
    ...plan.notes.map((note) => inline(note, language)),
    ...(plan.steps.length === 0
      ? plan.obstacles.length === 0
        ? [t(planTexts.none)]
        : []
      : [
          t(planTexts.order),
          ...(folders.length === 0 ? [] : [t(planTexts.files, { folders })]),
          `${t(planTexts.before)}${t(colon)}${inline(describeStanding(plan.start), language)}`,
        ]),
    ...plan.steps.flatMap((step, at) => printStep(step, at + 1, language)),
  ]);
}

function printStep(step: ChangeStep, number: number, language: Language): string[] {
  const { title, during, after, warnings, noReturn, run, check, undo } = step;
  const labelled = (label: Localized, message: Message): string =>
    `${inLanguage(label, language)}${inLanguage(colon, language)}${inline(message, language)}`;
  const section = (label: Localized, items: readonly PlanItem[]): string[] => [
    markdownHeading(3, inLanguage(label, language)),
    ...items.map((item) =>
      'text' in item
        ? inline(item.text, language)
        : markdownFence(`${item.commands.join('\n')}\n`, 'sh'),
    ),
  ];
  const told = [...warnings, ...(noReturn ? [{ text: planTexts.noReturn }] : [])];
  return [
    `## ${number}. ${inline(title, language)}`,
    ...told.map((warning) => `> **${inline(warning, language)}**`),
    markdownList([
      ...(hasWorseMoment(step) ? [labelled(planTexts.during, describeStanding(during))] : []),
      labelled(planTexts.after, describeStanding(after)),
    ]),
    ...section(planTexts.run, run),
    ...section(planTexts.check, check),
    ...section(planTexts.undo, undo),
  ];
}

function inline(message: Message, language: Language): string {
  return partsOf(message, language)
    .map(({ text, code }) => {
      if (code) return markdownCode(text);
      // Blanks at the ends separate the text from code, so they stay.
      const body = text.trim();
      const [before = '', after = ''] = body === '' ? [text] : text.split(body, 2);
      return `${before}${markdownText(body)}${after}`;
    })
    .join('');
}
