/** The numbered steps that the reader of a README follows by hand. */
import { localizedTexts, message } from '../../design/model/message.ts';
import {
  heading,
  listBlock,
  numberedGroup,
  shellBlock,
  type BlockPart,
} from '../../report/blocks/block.ts';
import type { Inline } from '../../report/blocks/inline.ts';

const texts = localizedTexts({
  one: 'Step {first}: {title}',
  several: 'Steps {first} to {last}: {title}',
});

export interface Instruction {
  /** The purpose, as a heading. Steps in a row with the same `title` or none share one heading. */
  readonly title?: Inline | undefined;
  readonly text: Inline;
  /** What the reader must know before running the commands. */
  readonly caution?: BlockPart;
}

export interface StepOutcome {
  /** How the reader knows that the step has worked. Quote only output that a test has seen. */
  readonly expected: BlockPart;
  /** What to do otherwise. */
  readonly ifFails: BlockPart;
}

/** A step with commands must state its outcome. */
export type ReadmeStep = Instruction &
  (
    | (StepOutcome & { readonly commands: readonly string[] })
    | (Partial<StepOutcome> & { readonly commands?: undefined })
  );

/** A step that only asks for the value of a shell variable, and so cannot fail. */
export function variableStep(instruction: Instruction, name: string): ReadmeStep {
  return { ...instruction, commands: [`${name}=`], expected: false, ifFails: false };
}

/** The heading that precedes the step with the index `at`, if a group of steps begins there. */
function headingBefore(steps: readonly ReadmeStep[], at: number): Inline | undefined {
  const title = steps[at]?.title;
  const previous = steps.slice(0, at).findLast((step) => step.title !== undefined);
  return title === previous?.title ? undefined : title;
}

/** One line for each group of steps. */
export function overviewOfSteps(steps: readonly ReadmeStep[]): BlockPart {
  const groups = steps.flatMap((_, at) => {
    const title = headingBefore(steps, at);
    return title === undefined ? [] : { title, first: at + 1 };
  });
  const lines = groups.map(({ title, first }, at) => {
    const last = (groups[at + 1]?.first ?? steps.length + 1) - 1;
    return message(last === first ? texts.one : texts.several, { first, last, title });
  });
  return lines.length > 1 && listBlock(lines);
}

export function numberedReadmeSteps(steps: readonly ReadmeStep[]): BlockPart {
  return steps.map(({ text, caution, commands = [], expected, ifFails }, at) => {
    const title = headingBefore(steps, at);
    return [
      title !== undefined && heading(3, title),
      numberedGroup(
        at + 1,
        text,
        caution,
        commands.length > 0 && shellBlock(commands),
        expected,
        ifFails,
      ),
    ];
  });
}
