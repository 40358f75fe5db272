import { assignment, command, hereDocument, script } from '../../format/shell.ts';
import { plainText } from '../../format/text.ts';
import {
  renderMessage,
  verbatim,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import type { BundleFile } from '../exporter.ts';
import type { Step, StepItem } from '../shell/step.ts';
import { runnerFiles, runnerParts } from './runner-files.ts';
import type { RunnerKind } from './texts.ts';

/** Items by the name under which the runner plays them. */
export type ScriptParts = Readonly<Record<string, readonly StepItem[]>>;
type Variables = Readonly<Record<string, string | number>>;

/** A step with the number that it has in the text for people. */
export interface Numbered {
  readonly number: number;
  readonly step: Step;
  /** Why the script asks for a “yes” before the step. */
  readonly confirm?: Message | undefined;
  /** `install-steps.sh` and `plan-steps.sh` explain them. */
  readonly settings?: Variables;
  /** Parts that only the script has, or that it has instead of those of the step. */
  readonly parts?: ScriptParts;
}

export interface StepScript {
  readonly kind: RunnerKind;
  readonly header: string;
  readonly variables: Variables;
  /** Lines after the variables. */
  readonly declarations?: readonly string[];
  readonly steps: readonly Numbered[];
  /** Parts that belong to no step. */
  readonly procedures: ScriptParts;
  readonly language: Language;
  /** With any, the script does not start. */
  readonly errors?: readonly Message[];
  /** Values that nobody has stated. With any, the script needs `--examples-are-right`. */
  readonly examples?: readonly Message[];
}

const pages = { setup: 'RUNBOOK.md', change: 'PLAN.md' };

/** `setup.sh` or `change.sh`, which lists the steps, and the runner that carries them out. */
export function stepScriptFiles(given: StepScript): BundleFile[] {
  const { kind, header, steps, language, errors = [], examples = [] } = given;
  const said = (text: Message): string => plainText(renderMessage(text, language));
  const withLines = (name: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [hereDocument(name, `${lines.join('\n')}\n`)];
  const withTexts = (name: string, texts: readonly Message[], bullet = ''): string[] =>
    withLines(name, [...new Set(texts.map((text) => `${bullet}${said(text)}`))]);
  const functions = sharedFunctions();
  const printItem = (item: StepItem, part: string): string[] => {
    if ('list' in item) return [];
    const only = item.only === undefined ? [] : [command('only', item.only)];
    if ('commands' in item) {
      const name = command('commands', part, item.terminal ?? 'logs');
      return [...only, ...withLines(name, functions.takeFrom(item.commands))];
    }
    if (item.byHand !== undefined) {
      return [
        ...withLines(`done_if ${part}`, functions.takeFrom(item.byHand.isDone ?? [])),
        ...only,
        ...withTexts(`by_hand ${part}`, [item.text]),
      ];
    }
    if (part === 'undo' || part === 'leave') {
      // In a plan, such a text can be a task, or a condition for the commands after it.
      return withTexts(`${kind === 'change' ? 'confirm' : 'explain'} ${part}`, [item.text]);
    }
    return part === 'check' ? withTexts('if_it_fails check', textsOf([item], 'on-failure')) : [];
  };
  const printParts = (parts: ScriptParts): string[] =>
    Object.entries(parts).flatMap(([part, items]) => [
      ...(part === 'check' ? [] : withTexts(`if_it_fails ${part}`, textsOf(items, 'on-failure'))),
      ...items.flatMap((item) => printItem(item, part)),
    ]);
  const listed = [
    ...steps.flatMap(({ number, step, confirm, settings = {}, parts }) => [
      '',
      command('step', number, said(verbatim(step.title)), ...(step.looks ? ['looks'] : [])),
      ...shellFunction(`step_${number}`, [
        ...withTexts('confirm ask', confirm === undefined ? [] : [confirm]),
        ...assignments(settings),
        ...printParts({ run: step.run, mend: [], check: step.check, undo: step.undo, ...parts }),
      ]),
    ]),
    '',
    ...shellFunction('procedures', printParts(given.procedures)),
  ];
  const reminders = steps.flatMap(({ step }) => textsOf([...step.run, ...step.check], 'at-end'));
  const content = script(
    [
      header,
      `Carries out ${pages[kind]}, and stops at the first failure. Run it again to go on there. ` +
        'This file only lists the steps. The folder runner/ has the logic, which is the same for every design.',
      'shellcheck disable=SC1003,SC1091,SC1112,SC2016,SC2034,SC2317',
    ],
    [
      'cd -- "$(dirname -- "$0")"',
      ...runnerParts[kind].map((name) => `. ./runner/${name}.sh`),
      ...assignments({ page: pages[kind], ...given.variables }),
      ...(given.declarations ?? []),
      ...withTexts('has_errors', errors, '  - '),
      ...withTexts('is_draft', examples, '  - '),
      ...withLines('shared_functions', functions.definitions()),
      ...listed,
      ...withTexts('remind', reminders, '  - '),
      'main "$@"',
    ],
  );
  return [
    { path: `${kind}.sh`, content, mode: 0o755, syntax: 'shell' },
    ...runnerFiles(kind, header, language),
  ];
}

const assignments = (variables: Variables): string[] =>
  Object.entries(variables).map(([name, value]) => assignment(name, value));

const shellFunction = (name: string, lines: readonly string[]): string[] => [
  `${name}() {`,
  ...(lines.length === 0 ? [':'] : lines),
  '}',
];

/**
 * A block for people defines its functions, so that it can be pasted alone. A script defines each once.
 * Functions with the same name and another body get a number.
 */
function sharedFunctions() {
  const bodies = new Map<string, string[]>();
  const numbered = (name: string, at: number): string => (at === 0 ? name : `${name}_${at + 1}`);
  return {
    definitions: (): string[] =>
      [...bodies].flatMap(([name, all]) =>
        all.map((body, at) => `${numbered(name, at)}() ${body}`),
      ),
    takeFrom(lines: readonly string[]): string[] {
      const names = new Map<string, string>();
      const renamed = (text: string): string =>
        text.replaceAll(/\w+/g, (word) => names.get(word) ?? word);
      return lines.flatMap((line) => {
        const [, name, body = '', rest = ''] =
          /^(\w+)\(\) (\{ .*; \}) &&( retry \1(?: &&)?)?$/.exec(line) ?? [];
        if (name === undefined) return renamed(line);
        const own = renamed(body);
        const all = [...new Set([...(bodies.get(name) ?? []), own])];
        bodies.set(name, all);
        names.set(name, numbered(name, all.indexOf(own)));
        return rest === '' ? [] : renamed(rest.trim());
      });
    },
  };
}

function textsOf(items: readonly StepItem[], when: 'on-failure' | 'at-end'): Message[] {
  return items.flatMap((item) => ('text' in item && item.shown === when ? [item.text] : []));
}
