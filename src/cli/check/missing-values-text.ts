import { describeGap } from '../../bundle/draft/gaps.ts';
import { gapsOfDownload } from '../../bundle/draft/values-to-fill.ts';
import { nameOf } from '../../design/graph/name-of.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import {
  unfilledValuesOf,
  unfilledValueLabel,
  type OpenValue,
} from '../../design/site/open-values.ts';
import { groupBlock, type BlockPart } from '../../report/blocks/block.ts';
import type { CheckedDesign } from './checked.ts';
import { editCommandFor } from './edit-command.ts';
import { shortNameList } from './short-list.ts';

const texts = localizedTexts({
  toFill: 'Values to fill in, using the designer or “quorate edit” (see “quorate help edit”):',
  placeholder: '{name}: {example} is a placeholder',
  placeholders: '{name}: placeholders, such as {example}',
  gap: '{name}: not set',
  forConfigFiles: '{value} (needed only for Config files)',
  keepNames: 'To keep the suggested names, run: {keepNames}',
});

/** The section “To fill in”: one line for each kind of value. */
export function missingValuesBlock(design: CheckedDesign, isVerbose: boolean): BlockPart {
  const { index } = design.checked;
  const forConfigs = gapsOfDownload(index, 'configs');
  const values = [...unfilledValuesOf(index), ...forConfigs];
  const isOptional = (value: OpenValue): boolean =>
    forConfigs.includes(value) && gapsOfDownload(index, 'installer').length < forConfigs.length;
  // An interface that only Config files needs has a default, which is not the user's example.
  const exampleOf = (value: OpenValue) => (forConfigs.includes(value) ? undefined : value.example);
  const rows = groupBy(values, (each) =>
    isVerbose || each.what === 'node-label' || (each.element === undefined && each.example)
      ? each
      : `${each.element && each.what} ${exampleOf(each) === undefined} ${isOptional(each)}`,
  );
  const lines = Array.from(rows.values(), (row) => {
    const [first] = row;
    const name =
      first.element === undefined
        ? row.map((each) => unfilledValueLabel(index, each))
        : unfilledValueLabel(
            index,
            first,
            shortNameList(row.map(({ element = '' }) => nameOf(index, element))),
          );
    const example = exampleOf(first);
    const text =
      example === undefined ? texts.gap : row.length > 1 ? texts.placeholders : texts.placeholder;
    const value =
      first.what === 'node-label'
        ? describeGap(index, first)
        : message(text, { name, example: example ?? '' });
    return isOptional(first) ? message(texts.forConfigFiles, { value }) : value;
  });
  const keepNames = editCommandFor(design, '--do keep-names');
  return (
    lines.length > 0 &&
    groupBlock(
      texts.toFill,
      lines,
      values.some(({ what }) => what === 'name') && message(texts.keepNames, { keepNames }),
    )
  );
}
