import { describeGap } from '../../bundle/draft/gaps.ts';
import { gapsOfDownload } from '../../bundle/draft/values-to-fill.ts';
import { nameOf } from '../../design/graph/name-of.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { factKey } from '../../design/model/provenance/unknown-facts.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import {
  isValueToFill,
  unfilledValuesOf,
  unfilledValueLabel,
  type OpenValue,
} from '../../design/site/open-values.ts';
import { settingFor } from '../../design/site/value-settings.ts';
import { joinWithSemicolons } from '../../report/blocks/inline.ts';
import {
  describeUnknownFacts,
  hasNoProblems,
  unknownBesides,
} from '../../verdict/diagnostics/unknown-facts.ts';
import { judge } from '../../verdict/judge/judge.ts';
import type { Checked } from '../check/checked.ts';
import { shellArgument } from '../shell-path.ts';
import { listUnder, type TerminalEntry, type TerminalSection } from './layout.ts';
import { shortNameList } from './short-list.ts';
import type { ReportedDesign } from './shown-design.ts';

const texts = localizedTexts({
  toFill: 'Before you install, fill in these values:',
  forConfigFiles: 'Before you export config files, fill in these values:',
  placeholder: '{name} (currently the placeholder {example})',
  placeholders: '{name} (currently placeholders, such as {example})',
  madeUp: 'Quorate made up the {count|name|names} {names}. Keep or change {count|it|them}.',
  keepNames: 'To keep the made-up names, run: {keepNames}',
  names: 'To fill in: {values}.',
  many: 'To fill in: {values}, and {count} more.',
});

/** The most values that one command sets, and that one line names. */
const mostValues = 3;

/** The values to fill in, with the commands that set them. */
export function missingValueSections(
  design: ReportedDesign,
  isVerbose: boolean,
): TerminalSection[] {
  const { index } = design.checked;
  const forConfigs = gapsOfDownload(index, 'configs').map(withoutDefault);
  const isOptional = gapsOfDownload(index, 'installer').length < forConfigs.length;
  const values = [...unfilledValuesOf(index), ...(isOptional ? [] : forConfigs)];
  const keepNames =
    values.some(({ what }) => what === 'name') &&
    message(texts.keepNames, { keepNames: design.edit('--do keep-names') });
  const entries = valueEntries(design, values, isVerbose);
  return [
    [listUnder(texts.toFill, keepNames ? [...entries, keepNames] : entries)],
    [isOptional && listUnder(texts.forConfigFiles, valueEntries(design, forConfigs, isVerbose))],
  ];
}

/** An interface that only Config files needs has a default, which is not the user's placeholder. */
const withoutDefault = (value: OpenValue): OpenValue => ({ ...value, example: undefined });

/** One entry for each kind of value. */
function valueEntries(
  design: ReportedDesign,
  values: readonly OpenValue[],
  isVerbose: boolean,
): TerminalEntry[] {
  const rows = groupBy(values, (each) =>
    isVerbose || each.what === 'node-label' || each.element === undefined
      ? each
      : `${each.what} ${each.example === undefined}`,
  );
  return Array.from(rows.values(), (row) => ({
    head: describeRow(design.checked.index, row),
    below: [{ command: fillCommand(design, row.slice(0, mostValues)) }],
  }));
}

/** The command that sets values. The user replaces its words in capitals. */
export function fillCommand(
  { checked, edit }: ReportedDesign,
  values: readonly OpenValue[],
): string {
  const settings = values.map((value) => shellArgument(settingFor(checked.index, value)));
  return edit(settings.map((setting) => `--set ${setting}`).join(' '));
}

function describeRow(index: TopologyIndex, row: readonly [OpenValue, ...OpenValue[]]): Message {
  const [first] = row;
  if (first.what === 'node-label') return describeGap(index, first);
  const names = row.map(({ element = '' }) => nameOf(index, element));
  const listed = names.length > mostValues ? shortNameList(names) : joinWithAnd(names);
  if (first.what === 'name') return message(texts.madeUp, { count: row.length, names: listed });
  const name = unfilledValueLabel(index, first, listed);
  const { example } = first;
  if (example === undefined) return name;
  return message(row.length > 1 ? texts.placeholders : texts.placeholder, { name, example });
}

/** One line that names the values to fill in, or the first few. */
export function missingValueNames({ index }: Checked): Message | undefined {
  const all = unfilledValuesOf(index);
  if (all.length === 0) return undefined;
  const count = all.length - mostValues;
  const values = all.slice(0, mostValues).map((value) => unfilledValueLabel(index, value));
  return message(count > 0 ? texts.many : texts.names, { count, values });
}

/** The unknown facts that no other section names. */
export function uncheckedFacts(checked: Checked): Message | undefined {
  const { index, diagnostics, gaps, unknown, conditional } = checked;
  const isClean = hasNoProblems(index, [...diagnostics, ...gaps]);
  const asked = judge(index).facts.slice(0, 1).map(factKey);
  // “No problems found” counts all unknown facts. Otherwise the question and the values to fill in
  // have named some of them.
  const unchecked = unknownBesides(unknown, conditional).filter(
    (each) => isClean || !(isValueToFill(index, each) || asked.includes(factKey(each))),
  );
  return describeUnknownFacts(unchecked, isClean, joinWithSemicolons);
}
