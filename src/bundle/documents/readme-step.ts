/** The numbered steps that the reader of a README follows by hand. */
import { heading, numberedGroup, shellBlock, type BlockPart } from '../../report/blocks/block.ts';
import type { Inline } from '../../report/blocks/inline.ts';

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

export function numberedReadmeSteps(steps: readonly ReadmeStep[]): BlockPart {
  return steps.map(({ title, text, caution, commands = [], expected, ifFails }, at) => [
    title !== undefined &&
      title !== steps.slice(0, at).findLast((step) => step.title !== undefined)?.title &&
      heading(3, title),
    numberedGroup(
      at + 1,
      text,
      caution,
      commands.length > 0 && shellBlock(commands),
      expected,
      ifFails,
    ),
  ]);
}
