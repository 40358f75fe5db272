import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, localizedTexts, type Language } from '../../design/model/message.ts';
import { tableFormats, type TableFormat, type TableViewId } from '../../report/table-view-names.ts';
import { printTableView, type PrintedTable } from '../../report/table-views.ts';
import { canvasArguments } from './canvas-view.ts';
import { CliError } from '../cli-error.ts';
import type { OptionValues } from '../command.ts';
import { choiceOption, formatOfFile, viewArguments } from './view-arguments.ts';

const texts = localizedTexts({
  format: 'This view is a table, so it cannot be output as {asked}. Use --format {formats}.',
  option: '--{other} does not work with --view {view}, which is a table.',
});

/** The format from `--format`, or from the extension of the output file, or Markdown. */
export function chooseTableFormat(options: OptionValues, output: string | undefined): TableFormat {
  const asked = choiceOption(options, 'format', tableFormats) ?? formatOfFile(output) ?? 'markdown';
  const format = tableFormats.find((each) => each === asked);
  if (format !== undefined) return format;
  throw new CliError(message(texts.format, { asked, formats: tableFormats }));
}

/** Prints a table with the options of `render`. Throws CliError if an option for pictures is given. */
export function formatTable(
  index: TopologyIndex,
  view: TableViewId,
  options: OptionValues,
  format: TableFormat,
  language: Language,
): PrintedTable {
  const allowed = ['view', 'format', 'no-design', 'addresses', 'no-addresses'];
  if (view === 'connections') allowed.push('group');
  const other = Object.keys({ ...viewArguments, ...canvasArguments }).find(
    (name) => !allowed.includes(name) && options[name] !== undefined,
  );
  if (other !== undefined) throw new CliError(message(texts.option, { other, view }));
  return printTableView(index, view, {
    language,
    format,
    hasAddresses: options['no-addresses'] !== true,
    betweenSites: choiceOption(options, 'group', ['host', 'zone']) === 'zone',
  });
}
