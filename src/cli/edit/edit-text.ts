import { localizedTexts, message, type Language } from '../../design/model/message.ts';
import { skippedInputLines } from '../../design/model/provenance/left-out.ts';
import { withoutPrivateValues } from '../../design/model/provenance/private-values.ts';
import { emptyTopology, type Topology } from '../../design/model/topology.ts';
import { judgeProblems } from '../../verdict/judge/problems.ts';
import type { Checked } from '../check/checked.ts';
import { changeList } from '../terminal/changes.ts';
import type { TerminalSection } from '../terminal/layout.ts';
import { overviewSections, withContents } from '../terminal/overview.ts';
import { savedDesign, type ReportedDesign } from '../terminal/shown-design.ts';
import type { FileEdit } from './edit-file.ts';
import { indexOf } from './index-of.ts';
import { messageRenderer } from './voice.ts';

const texts = localizedTexts({
  created: 'Created {file}',
  unsaved: { en: 'New design', as: 'state' },
  wrote: 'Wrote {file}',
  updated: 'Updated {file}',
  unchanged: '{file} is unchanged.',
  list: '{heading}:',
  sentence: '{one}.',
});

type Reported = Pick<FileEdit, 'topology' | 'start' | 'notes'> & Partial<FileEdit>;

/** Where the result of an edit is: in a file, or only in the output of a command that can be repeated. */
export type EditTarget = { readonly path: string } | Pick<ReportedDesign, 'edit'>;

/** What `new` and `edit` print for people. */
export function editSections(
  edit: Reported,
  target: EditTarget,
  language: Language,
  today: string | undefined,
  afterNotes: TerminalSection = [],
): TerminalSection[] {
  // The user has just supplied the private values of a new design. Those of a saved one stay hidden.
  const check = (topology: Topology): Checked => {
    const index = indexOf(edit.before ? withoutPrivateValues(topology) : topology);
    return { index, ...judgeProblems(index, { today }) };
  };
  const { before, topology, warning } = edit;
  const checked = check(topology);
  const design =
    'path' in target ? savedDesign(checked, target.path) : { ...target, checked, saved: undefined };
  // The overview lists what an import has left out.
  const { tell } = messageRenderer(language);
  const leftOut = skippedInputLines(topology.checks.leftOut).map(({ whole }) => tell(whole));
  const notes = edit.notes.filter((note) => !leftOut.includes(note));
  const file = 'path' in target ? target.path : undefined;
  return [
    // A new file has no change to warn of, and its verdict says what is wrong.
    [before !== undefined && warning !== undefined && { head: warning, tone: 'red' }],
    [whatHappened(edit, file, language), ...notes, ...afterNotes],
    ...overviewSections(design, language, { before: before && check(before.topology) }),
  ];
}

function whatHappened(edit: Reported, file: string | undefined, language: Language) {
  const { before, start, topology } = edit;
  if (before === undefined || file === undefined) {
    const what = file === undefined ? message(texts.unsaved) : message(texts.created, { file });
    return { head: withContents(what, indexOf(topology), language), below: changesToStart(edit) };
  }
  const isCopy = file !== edit.file;
  if (!isCopy && edit.text === before.text) return message(texts.unchanged, { file });
  const below = changeList(start ?? before.topology, topology);
  const heading = message(isCopy ? texts.wrote : texts.updated, { file });
  const head =
    below.length > 0 ? message(texts.list, { heading }) : message(texts.sentence, { one: heading });
  return { head, below };
}

/** What a new design has besides its template or host list, or the hosts that Quorate chose. */
function changesToStart({ start, topology, isFound }: Reported): TerminalSection {
  if (isFound) return changeList(emptyTopology(''), topology, ({ of }) => of === 'element');
  return start === undefined ? [] : changeList(start, topology);
}
