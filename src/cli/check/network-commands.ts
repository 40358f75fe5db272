import { groupBlock, paragraph, type BlockPart } from '../../report/blocks/block.ts';
import { localizedTexts } from '../../design/model/message.ts';
import { networkCorrections } from '../edit/answer-ids.ts';
import type { CheckedDesign } from './checked.ts';
import { editCommandFor } from './edit-command.ts';

const texts = localizedTexts({
  heading:
    'If your network does not meet the verdict’s assumptions, update the design. For example:',
});

/** The commands which say that the network does not meet a need of the verdict: one for each need. */
export function networkCorrectionBlocks(design: CheckedDesign): BlockPart {
  const corrections = networkCorrections(design.checked.index).filter(({ length }) => length > 0);
  const command = (change: string) => paragraph(editCommandFor(design, change));
  return (
    corrections.length > 0 &&
    groupBlock(
      texts.heading,
      corrections.map(
        ([first]) => first && groupBlock(first.label, command(`--apply ${first.id}`)),
      ),
    )
  );
}
