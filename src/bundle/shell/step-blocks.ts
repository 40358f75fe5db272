import type { Localized, Message } from '../../design/model/message.ts';
import { listBlock, shellBlock, type BlockPart } from '../../report/blocks/block.ts';
import type { StepItem, Step } from './step.ts';

/** Names of the parts of a step. */
export const stepParts = {
  run: { en: 'Run' },
  check: { en: 'Verify' },
  undo: { en: 'Roll back' },
} as const satisfies Record<string, Localized>;

export const howToFollowSteps: Localized = {
  en: 'Run the steps in order. Continue only when a step’s checks pass. Each “Roll back” section reverts only its own step.',
};

/**
 * Renders the “Run”, “Verify” and “Roll back” parts of a step.
 * @param part puts the name of a part before its content
 * @param linked adds links to a text
 */
export function stepBlocks(
  step: Step,
  part: (name: Localized, content: BlockPart) => BlockPart,
  linked: (text: Message) => Message = (text) => text,
): BlockPart {
  const stepItemBlock = (item: StepItem): BlockPart => {
    if ('text' in item)
      return [
        linked(item.text),
        item.diff !== undefined && {
          kind: 'code',
          syntax: 'diff',
          text: `${item.diff.join('\n')}\n`,
        },
      ];
    return 'list' in item ? listBlock(item.list.map(linked)) : shellBlock(item.commands);
  };
  return (['run', 'check', 'undo'] as const).map((key) =>
    part(stepParts[key], step[key].map(stepItemBlock)),
  );
}
