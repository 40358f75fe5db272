import { assignment, command, hereDocument, script } from '../../format/shell.ts';
import { plainText } from '../../format/text.ts';
import {
  renderMessage,
  verbatim,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import { stepRunner } from './step-runner.ts';
import type { Step, StepItem } from './step.ts';

/** A step with the number that it has in the text for people. */
export interface Numbered {
  readonly number: number;
  readonly step: Step;
  /** Why the script asks for a “yes” before the step. */
  readonly confirm?: Message | undefined;
}

export interface StepScript {
  readonly header: string;
  /** Has the same steps for people, such as `RUNBOOK.md`. */
  readonly page: string;
  readonly steps: readonly Numbered[];
  readonly language: Language;
  /** With any, the script does not start. */
  readonly errors?: readonly Message[];
  /** Values that nobody has stated. With any, the script needs `--examples-are-right`. */
  readonly examples?: readonly Message[];
}

/** A script that runs the commands of the page, block by block. It has no logic for Kubernetes. */
export function stepScript({
  header,
  page,
  steps,
  language,
  errors = [],
  examples = [],
}: StepScript): string {
  const said = (text: Message): string => plainText(renderMessage(text, language));
  const withLines = (name: string, texts: readonly Message[], bullet = ''): string[] =>
    texts.length === 0
      ? []
      : [
          hereDocument(
            name,
            [...new Set(texts.map((text) => `${bullet}${said(text)}\n`))].join(''),
          ),
        ];
  const withCommands = (name: string, lines: readonly string[]): string =>
    hereDocument(name, `${lines.join('\n')}\n`);
  const printItem = (item: StepItem, part: 'run' | 'check'): string[] => {
    if ('commands' in item) {
      return [withCommands(command(`${part}_block`, item.terminal ?? 'logs'), item.commands)];
    }
    if ('list' in item || item.byHand === undefined) return [];
    const { isDone } = item.byHand;
    return [
      ...(isDone === undefined ? [] : [withCommands('done_if', isDone)]),
      ...withLines('by_hand', [item.text]),
    ];
  };
  return script(
    [header, `Carries out ${page}, and stops at the first failure. Run it again to go on there.`],
    [
      assignment('page', page),
      assignment('numbers', steps.map(({ number }) => number).join(' ')),
      stepRunner(language),
      ...withLines('has_errors', errors, '  - '),
      ...withLines('is_draft', examples, '  - '),
      'begin',
      ...steps.flatMap(({ number, step, confirm }) => [
        '',
        command('step', number, said(verbatim(step.title)), ...(step.looks ? ['looks'] : [])),
        ...withLines('if_it_fails', textsOf(step, 'on-failure')),
        ...withLines('confirm', confirm === undefined ? [] : [confirm]),
        ...step.run.flatMap((item) => printItem(item, 'run')),
        ...step.check.flatMap((item) => printItem(item, 'check')),
      ]),
      '',
      'finish',
      ...withLines(
        'remind',
        steps.flatMap(({ step }) => textsOf(step, 'at-end')),
        '  - ',
      ),
    ],
  );
}

function textsOf({ run, check }: Step, when: 'on-failure' | 'at-end'): Message[] {
  return [...run, ...check].flatMap((item) =>
    'text' in item && item.shown === when ? [item.text] : [],
  );
}
