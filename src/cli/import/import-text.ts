import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { ImportedDesign } from '../../import/importer.ts';
import { checkTopology } from '../check/checked.ts';
import type { Invocation } from '../command.ts';
import { listUnder, type TerminalSection } from '../terminal/layout.ts';
import { overviewSections, withContents } from '../terminal/overview.ts';
import { savedDesign } from '../terminal/shown-design.ts';
import { errorsByCause } from './errors-by-cause.ts';

const texts = localizedTexts({
  imported: 'Imported {title} into {file}',
  atLine: '{title} (line {line})',
  row: '{name}: {reading} ({evidence})',
  note: 'Note: {text}',
  errors: 'Errors:',
  more: 'and {count} more (use --verbose to list them)',
  verbose: 'Use --verbose to see {count} {count|note|notes} and the source of each element.',
  likely: 'likely',
  guess: 'guess',
  doubt: '{reading} [{how}]',
  doubtOr: '{reading} [{how}; or {alternatives}]',
});

/** How many errors are printed without `--verbose`. */
const mostErrors = 3;

/** What `import` prints for people about one design. */
export function importSections(
  { title, line, file }: { readonly title: string; readonly line: number; readonly file: string },
  imported: ImportedDesign,
  { language, options, environment }: Invocation,
): TerminalSection[] {
  const { topology, notes, guesses = [] } = imported;
  const checked = checkTopology(topology, environment.today);
  const isVerbose = options['verbose'] === true;
  // Guesses are listed even without `--verbose`, because the verdict depends on them. To confirm a
  // diagram, the user needs each label beside its reading.
  const isGuessed = topology.checks.leftOut?.some(({ kind }) => kind === 'guessed-drawing');
  const below = [
    ...(isVerbose || isGuessed ? readingRows(imported) : []),
    ...(isVerbose ? notes : guesses).map((text) => message(texts.note, { text })),
    !isVerbose && notes.length > 0 && message(texts.verbose, { count: notes.length }),
  ];
  const source = line === 1 ? title : message(texts.atLine, { title, line });
  const what = message(texts.imported, { title: source, file });
  const all = errorsByCause(checked);
  const count = all.length - mostErrors;
  const errors =
    isVerbose || count <= 1 ? all : [...all.slice(0, mostErrors), message(texts.more, { count })];
  return [
    [{ head: withContents(what, checked.index, language), below }],
    ...overviewSections(savedDesign(checked, file), language, {
      errors: [[listUnder(texts.errors, errors, 'red')]],
    }),
  ];
}

/** How each shape of a diagram was read, or else each element. */
function readingRows({ shapes, elements }: ImportedDesign): Message[] {
  if (shapes.length === 0)
    return elements.map(({ name, readAs: reading, evidence }) =>
      message(texts.row, { name, reading, evidence }),
    );
  return shapes.map(({ node, label, readAs, count, evidence, confidence, alternatives }) => {
    const called = label.replaceAll('\n', ' ');
    const name = called === node || called === '' ? node : `${node} (${called})`;
    const sure = count > 1 ? `${readAs} ×${count}` : readAs;
    const doubt = alternatives.length === 0 ? texts.doubt : texts.doubtOr;
    const reading =
      confidence === 'sure'
        ? sure
        : message(doubt, { reading: sure, how: texts[confidence], alternatives });
    return message(texts.row, { name, reading, evidence });
  });
}
