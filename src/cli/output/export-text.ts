import type { DesignBundle } from '../../bundle/design-bundle.ts';
import { noteTextKey } from '../../bundle/draft/notes.ts';
import { readinessOf } from '../../bundle/draft/readiness.ts';
import { localizedTexts, message, type Language } from '../../design/model/message.ts';
import { errorsAmong } from '../../verdict/judge/problems.ts';
import { pastablePath, shellArgument } from '../shell-path.ts';
import { listUnder, type TerminalSection } from '../terminal/layout.ts';
import { fillCommand } from '../terminal/missing-values.ts';
import { nextStepSections } from '../terminal/next-steps.ts';
import { problemSections } from '../terminal/problems.ts';
import type { ReportedDesign } from '../terminal/shown-design.ts';
import { unconfirmedSection, verdictSection } from '../terminal/verdict.ts';
import { bundleScopeNotes, bundleTexts, nextStepOf } from './bundle-summary.ts';
import { outputFormatOfPath } from './extensions.ts';

const texts = localizedTexts({
  wrote: 'Wrote {count} {count|file|files} to {output}.',
  absent: 'These files were not generated, because the design is incomplete:',
  fill: 'To enter the real values, run:',
  values: 'To find out how to enter the real values, run:',
  errors: 'Do not install these files. The design has {count} {count|error|errors}.',
  again: 'After you have changed the design, export it again:',
  run: 'Next, read README.md in {output}. Then run:',
});

interface Exported {
  readonly bundle: DesignBundle;
  readonly output: string;
  /** The number of files written. */
  readonly count: number;
  readonly notes: TerminalSection;
}

/** What `export` prints for people. */
export function exportSections(
  design: ReportedDesign,
  exported: Exported,
  language: Language,
): TerminalSection[] {
  const { bundle, output, count, notes } = exported;
  const { index, diagnostics } = design.checked;
  const below = [...bundleScopeNotes(bundle, index.topology), ...notes];
  return [
    [{ head: message(texts.wrote, { count, output }), below }],
    unconfirmedSection(design),
    verdictSection(index),
    ...nextStepSections(design, language),
    ...problemSections(design, errorsAmong(diagnostics)),
    draftSection(design, bundle),
    notExportedSection(bundle),
    lastSection(design, exported),
  ];
}

function draftSection(design: ReportedDesign, { chosen, gaps }: DesignBundle): TerminalSection {
  const isAll = gaps.length >= chosen.length;
  return [
    listUnder(bundleTexts.draft, chosen, 'amber'),
    isAll &&
      gaps.length > 0 && { head: texts.fill, below: [{ command: fillCommand(design, gaps) }] },
    !isAll && { head: texts.values, below: [{ command: `quorate check ${design.read}` }] },
  ];
}

/** What could not be exported: general notes, then each missing file with its reasons. */
function notExportedSection({ notes, absent }: DesignBundle): TerminalSection {
  const told = new Set(absent.flatMap(({ reasons }) => reasons.map(noteTextKey)));
  const files = absent.map(({ path, reasons }) => ({ head: path, below: reasons }));
  return [
    ...notes.map((note) => note.message).filter((note) => !told.has(noteTextKey(note))),
    listUnder(texts.absent, files, 'amber'),
  ];
}

/** Whether the files can be installed, and what to read or run next. */
function lastSection({ saved }: ReportedDesign, { bundle, output }: Exported): TerminalSection {
  const { errors, errorsOnceInstalled: later } = bundle;
  const argument = (path: string): string => shellArgument(pastablePath(path, 'OUTPUT'));
  const again = {
    head: texts.again,
    below: [{ command: `quorate export ${saved} -o ${argument(output)}` }],
  };
  if (errors.length > 0)
    return [{ head: message(texts.errors, { count: errors.length }), tone: 'red' }, again];
  if (later.length > 0) {
    const head = message(bundleTexts.errorsOnceInstalled, { count: later.length });
    return [listUnder(head, later, 'red'), again];
  }
  const canRun =
    readinessOf(bundle) === 'ready' &&
    outputFormatOfPath(output) !== 'zip' &&
    bundle.files.some(({ path }) => path === 'setup.sh');
  if (!canRun) return [nextStepOf(bundle, output)];
  const command = `sh ${argument(`${output.replace(/[/\\]$/, '')}/setup.sh`)}`;
  return [{ head: message(texts.run, { output }), below: [{ command }] }];
}
