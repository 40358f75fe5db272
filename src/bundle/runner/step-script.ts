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

/**
 * The items of each part of a step, by the part's name in the shell runner, such as `run`, `check`
 * or `undo`.
 */
export type ScriptParts = Readonly<Record<string, readonly StepItem[]>>;
type Variables = Readonly<Record<string, string | number>>;

/** A step with its number in `RUNBOOK.md` or `PLAN.md`. */
export interface Numbered {
  readonly number: number;
  readonly step: Step;
  /** Why the script asks for a “yes” before the step. */
  readonly confirm?: Message | undefined;
  /** What the step changes. The script prints it first. */
  readonly changes?: readonly Message[];
  /** Shell variables for the step, explained in `install-steps.sh` and `plan-steps.sh`. */
  readonly settings?: Variables;
  /** Parts for the script only. They add to or replace the step's `run`, `check` and `undo`. */
  readonly parts?: ScriptParts;
}

export interface StepScript {
  readonly kind: RunnerKind;
  readonly header: string;
  readonly variables: Variables;
  /** Shell lines that follow the assignments of `variables`. */
  readonly declarations?: readonly string[];
  readonly steps: readonly Numbered[];
  /** Named groups of commands that the runner calls outside any step, such as `snapshot`. */
  readonly procedures: ScriptParts;
  readonly language: Language;
  /** Errors of the design. If there are any, the script prints them and does not start. */
  readonly errors?: readonly Message[];
  /** Values that Quorate chose. If there are any, the script needs `--examples-are-right`. */
  readonly examples?: readonly Message[];
}

const pages = { setup: 'RUNBOOK.md', change: 'PLAN.md' };

/** `setup.sh` or `change.sh`, which lists the steps, and the runner that carries them out. */
export function stepScriptFiles(given: StepScript): BundleFile[] {
  const { kind, header, steps, language, errors = [], examples = [] } = given;
  const renderText = (text: Message): string => plainText(renderMessage(text, language));
  const hereDocCall = (name: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [hereDocument(name, `${lines.join('\n')}\n`)];
  const hereDocMessageCall = (name: string, texts: readonly Message[], bullet = ''): string[] =>
    hereDocCall(name, [...new Set(texts.map((text) => `${bullet}${renderText(text)}`))]);
  const functions = createFunctionCollector();
  const stepItemToShell = (item: StepItem, part: string): string[] => {
    if ('list' in item || item.isTyped) return [];
    const only = item.only === undefined ? [] : [command('only', item.only)];
    if ('commands' in item) {
      const name = command('commands', part, item.terminal ?? 'logs');
      return [...only, ...hereDocCall(name, functions.takeFrom(item.commands))];
    }
    if (item.verifies !== undefined) return [command('verify_late', part, item.verifies)];
    if (item.byHand !== undefined) {
      return [
        ...hereDocCall(`done_if ${part}`, functions.takeFrom(item.byHand.isDone ?? [])),
        ...only,
        ...hereDocCall(`by_hand ${part}`, [renderText(item.text), ...(item.diff ?? [])]),
      ];
    }
    if (part === 'undo' || part === 'leave') {
      // `change.sh` waits for a confirmation at each rollback text, because it can be a manual task
      // or a condition for the next commands. `setup.sh` only prints it.
      return hereDocMessageCall(`${kind === 'change' ? 'confirm' : 'explain'} ${part}`, [
        item.text,
      ]);
    }
    return [];
  };
  const stepPartsToShell = (parts: ScriptParts): string[] =>
    Object.entries(parts).flatMap(([part, items]) => [
      ...(part === 'check'
        ? []
        : hereDocMessageCall(`if_it_fails ${part}`, messagesShownWhen(items, 'on-failure'))),
      ...items.flatMap((item, at) => [
        ...(part === 'check'
          ? hereDocMessageCall('if_it_fails check', hintsEndingAt(items, at))
          : []),
        ...stepItemToShell(item, part),
      ]),
    ]);
  const listed = [
    ...steps.flatMap(({ number, step, confirm, changes = [], settings = {}, parts }) => [
      '',
      command('step', number, renderText(verbatim(step.title)), ...(step.looks ? ['looks'] : [])),
      ...shellFunction(`step_${number}`, [
        ...hereDocMessageCall('confirm ask', confirm === undefined ? [] : [confirm]),
        ...hereDocMessageCall('explain changes', changes),
        ...assignmentLines(settings),
        ...stepPartsToShell({
          run: step.run,
          mend: [],
          check: step.check,
          undo: step.undo,
          ...parts,
        }),
      ]),
    ]),
    '',
    ...shellFunction('procedures', stepPartsToShell(given.procedures)),
  ];
  const reminders = steps.flatMap(({ step }) =>
    messagesShownWhen([...step.run, ...step.check], 'at-end'),
  );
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
      ...assignmentLines({ page: pages[kind], ...given.variables }),
      ...(given.declarations ?? []),
      ...hereDocMessageCall('has_errors', errors, '  - '),
      ...hereDocMessageCall('is_draft', examples, '  - '),
      ...hereDocCall('shared_functions', functions.definitions()),
      ...listed,
      ...hereDocMessageCall('remind', reminders, '  - '),
      'main "$@"',
    ],
  );
  return [
    { path: `${kind}.sh`, content, mode: 0o755, syntax: 'shell' },
    ...runnerFiles(kind, header, language),
  ];
}

const assignmentLines = (variables: Variables): string[] =>
  Object.entries(variables).map(([name, value]) => assignment(name, value));

const shellFunction = (name: string, lines: readonly string[]): string[] => [
  `${name}() {`,
  ...(lines.length === 0 ? [':'] : lines),
  '}',
];

/**
 * Returns a collector that moves shell function definitions out of command blocks, so that a script
 * defines each once. The blocks repeat them so that each can be pasted alone. A second body with
 * the same name gets a suffix, such as `etcd_ctl_2`.
 */
function createFunctionCollector() {
  const bodies = new Map<string, string[]>();
  const withSuffix = (name: string, at: number): string => (at === 0 ? name : `${name}_${at + 1}`);
  return {
    definitions: (): string[] =>
      [...bodies].flatMap(([name, all]) =>
        all.map((body, at) => `${withSuffix(name, at)}() ${body}`),
      ),
    takeFrom(lines: readonly string[]): string[] {
      const names = new Map<string, string>();
      const renameCalls = (text: string): string =>
        text.replaceAll(/\w+/g, (word) => names.get(word) ?? word);
      return lines.flatMap((line) => {
        const [, name, body = '', rest = ''] =
          /^(\w+)\(\) (\{ .*; \}) &&( retry \1(?: &&)?)?$/.exec(line) ?? [];
        if (name === undefined) return renameCalls(line);
        const own = renameCalls(body);
        const all = [...new Set([...(bodies.get(name) ?? []), own])];
        bodies.set(name, all);
        names.set(name, withSuffix(name, all.indexOf(own)));
        return rest === '' ? [] : renameCalls(rest.trim());
      });
    },
  };
}

function messagesShownWhen(items: readonly StepItem[], when: 'on-failure' | 'at-end'): Message[] {
  return items.flatMap((item) => ('text' in item && item.shown === when ? [item.text] : []));
}

/** The consecutive failure hints whose last one is `items[at]`. The script prints them together. */
function hintsEndingAt(items: readonly StepItem[], at: number): Message[] {
  const isHint = (item?: StepItem) => item && 'text' in item && item.shown === 'on-failure';
  if (isHint(items[at + 1])) return [];
  const start = items.findLastIndex((item, place) => place <= at && !isHint(item)) + 1;
  return messagesShownWhen(items.slice(start, at + 1), 'on-failure');
}
