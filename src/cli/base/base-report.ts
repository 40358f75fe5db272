import {
  localizedTexts,
  message,
  renderMessage,
  verbatim,
  type Language,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import {
  closeTogether,
  groupBlock,
  heading,
  listBlock,
  tableBlock,
  warningBlock,
  type BlockPart,
} from '../../report/blocks/block.ts';
import {
  inlineCode,
  labelled,
  spaced,
  strongText,
  withSemicolons,
  type Inline,
} from '../../report/blocks/inline.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { printTerminal } from '../../report/blocks/print-terminal.ts';
import { withRule } from '../../report/review-problems.ts';
import type { Diagnostic, Severity } from '../../verdict/diagnostics/diagnostic.ts';
import { renderDiagnostic, textsOf } from '../../verdict/diagnostics/render.ts';
import { checkData } from '../check/check-json.ts';
import type { Checked } from '../check/checked.ts';

/** What has happened to one design since the base. */
export interface DesignSinceBase {
  readonly file: string;
  readonly state: keyof typeof states;
  /** Absent if the design is gone or cannot be read. */
  readonly checked?: Checked;
  readonly renamedFrom?: string | undefined;
  /** The verdicts. */
  readonly before?: Message;
  readonly after?: Message;
  /** Why the design was not compared. */
  readonly note?: Inline;
  readonly worseIn: readonly Message[];
  readonly changes: readonly Message[];
  readonly newProblems: readonly Diagnostic[];
}

export interface BaseComparison {
  readonly revision: string;
  readonly commit?: string;
  /** Why there is no base. */
  readonly missing?: Message;
  readonly designs: readonly DesignSinceBase[];
}

/** In the order of the report. */
const states = {
  worse: { en: 'Worse' },
  'not-compared': { en: 'Not compared' },
  changed: { en: 'Changed, not worse' },
  added: { en: 'New design' },
  deleted: { en: 'Deleted' },
  unchanged: { en: 'Unchanged' },
} as const satisfies Record<string, Localized>;

const grades: Readonly<Record<Severity, Localized>> = {
  error: { en: 'Error' },
  warning: { en: 'Warning' },
  info: { en: 'Note' },
};

const texts = localizedTexts({
  title: 'Compared with {revision} ({commit})',
  noBase: 'The designs were checked, but not compared with a base.',
  design: 'Design',
  before: 'Before',
  after: 'After',
  result: 'Result',
  renamed: '{file}, renamed from {former}',
  worseIn: 'Worse in: {list}.',
  changes: 'Changes',
  problems: 'New problems',
  none: 'No new problems.',
  more: 'And {count} more.',
});

/** GitHub drops the summary of a step that is too long, and nobody reads longer lists. */
const mostLines = 50;

/** Adds the comparison to what `check` prints: first in a summary, last in the terminal. */
export function withComparison(
  printed: string,
  comparison: BaseComparison,
  format: 'text' | 'markdown' | 'json' | 'sarif',
  language: Language,
): string {
  const checks = comparison.designs.some(({ checked }) => checked !== undefined) ? [printed] : [];
  switch (format) {
    case 'markdown':
      return [printMarkdown(summary(comparison), language), ...checks].join('\n');
    case 'text':
      return [...checks, printTerminal(inTerminal(comparison), language)].join('\n');
    case 'json':
      return `${JSON.stringify(asData(comparison, language))}\n`;
    case 'sarif':
      return printed;
  }
}

function summary(comparison: BaseComparison): BlockPart {
  if (comparison.missing !== undefined)
    return warningBlock(spaced(texts.noBase, comparison.missing));
  const designs = inOrder(comparison);
  const part = (title: Localized, linesOf: (design: DesignSinceBase) => readonly Inline[]) => {
    const shown = designs.filter((design) => linesOf(design).length > 0);
    return (
      shown.length > 0 && [
        heading(2, title),
        shown.map((design) => [
          designs.length > 1 && heading(3, inlineCode(design.file)),
          listBlock(linesOf(design)),
        ]),
      ]
    );
  };
  return [
    heading(1, titleOf(comparison)),
    tableBlock(
      [texts.design, texts.before, texts.after, texts.result],
      designs.map((design) => [
        nameOf(design),
        design.before ?? '—',
        design.after ?? '—',
        design.state === 'worse' ? strongText(states.worse) : states[design.state],
      ]),
    ),
    listBlock(
      designs.flatMap((each) => reasonsOf(each).map((why) => labelled(inlineCode(each.file), why))),
    ),
    part(texts.changes, ({ changes }) => shortened(changes)),
    part(texts.problems, problemLines) || [heading(2, texts.problems), texts.none],
  ];
}

function inTerminal(comparison: BaseComparison): BlockPart {
  if (comparison.missing !== undefined) return spaced(texts.noBase, comparison.missing);
  const part = (title: Localized, lines: readonly Inline[]): BlockPart =>
    lines.length > 0 && groupBlock(title, lines.map(verbatim));
  return groupBlock(
    titleOf(comparison),
    inOrder(comparison).map((design) =>
      groupBlock(
        labelled(nameOf(design), states[design.state]),
        design.state !== 'unchanged' &&
          closeTogether(
            design.before && labelled(texts.before, design.before),
            design.after && labelled(texts.after, design.after),
            reasonsOf(design).map(verbatim),
            part(texts.changes, shortened(design.changes)),
            part(texts.problems, problemLines(design)),
          ),
      ),
    ),
  );
}

function inOrder({ designs }: BaseComparison): readonly DesignSinceBase[] {
  const order = Object.keys(states);
  return designs.toSorted((a, b) => order.indexOf(a.state) - order.indexOf(b.state));
}

function titleOf({ revision, commit = '' }: BaseComparison): Message {
  return message(texts.title, { revision, commit: commit.slice(0, 7) });
}

function nameOf({ file, renamedFrom }: DesignSinceBase): Message {
  return renamedFrom === undefined
    ? inlineCode(file)
    : message(texts.renamed, { file: inlineCode(file), former: inlineCode(renamedFrom) });
}

function reasonsOf({ note, worseIn }: DesignSinceBase): readonly Inline[] {
  if (note !== undefined) return [note];
  return worseIn.length === 0 ? [] : [message(texts.worseIn, { list: withSemicolons(worseIn) })];
}

function problemLines({ newProblems }: DesignSinceBase): readonly Message[] {
  return shortened(
    newProblems.map((each) => {
      const { message: says, remediation } = textsOf(each);
      return withRule(labelled(grades[each.severity], spaced(says, remediation)), each.rule);
    }),
  );
}

function shortened(lines: readonly Message[]): readonly Message[] {
  const count = lines.length - mostLines;
  return count > 0 ? [...lines.slice(0, mostLines), message(texts.more, { count })] : lines;
}

function asData({ revision, commit, missing, designs }: BaseComparison, language: Language) {
  const said = (text: Inline | undefined): string | null =>
    text === undefined ? null : renderMessage(verbatim(text), language);
  return {
    revision,
    commit: commit ?? null,
    missing: said(missing),
    designs: designs.map((design) => ({
      file: design.file,
      state: design.state,
      renamedFrom: design.renamedFrom ?? null,
      before: said(design.before),
      after: said(design.after),
      note: said(design.note),
      worseIn: design.worseIn.map(said),
      changes: design.changes.map(said),
      newProblems: design.newProblems.map((each) => ({
        rule: each.rule,
        severity: each.severity,
        message: renderDiagnostic(each, language).message,
      })),
      check: design.checked === undefined ? null : checkData(design.checked, language),
    })),
  };
}
