import { addressesUnchanged } from '../../design/commands/series/replace-word.ts';
import { diffTopologies } from '../../design/diff/diff-topologies.ts';
import {
  localizedTexts,
  message,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import { skippedInputLines } from '../../design/model/provenance/left-out.ts';
import { withoutPrivateValues } from '../../design/model/provenance/private-values.ts';
import { emptyTopology, type Topology } from '../../design/model/topology.ts';
import { judgeProblems } from '../../verdict/judge/problems.ts';
import type { Checked } from '../check/checked.ts';
import { changeList, changeListOfSameHosts } from '../terminal/changes.ts';
import type { TerminalSection } from '../terminal/layout.ts';
import { overviewSections, withContents } from '../terminal/overview.ts';
import { savedDesign, type ReportedDesign } from '../terminal/shown-design.ts';
import type { RequestedChanges } from './changes.ts';
import type { FileEdit } from './edit-file.ts';
import { indexOf } from './index-of.ts';
import { answeredQuestion } from './offers.ts';
import { messageRenderer } from './voice.ts';

const texts = localizedTexts({
  created: 'Created {file}',
  unsaved: { en: 'New design', as: 'state' },
  wrote: 'Wrote {file}',
  updated: 'Updated {file}',
  unchanged: '{file} is unchanged.',
  list: '{heading}:',
  sentence: '{one}.',
  replaced: 'Replacing a word does not affect IP addresses or internal IDs.',
  answered: 'Answered “{question}”: {answer}',
  confirmed: 'Confirmed {count} {count|placeholder|placeholders}: {values}',
  confirmedMany: 'Confirmed {count} placeholders, including {values}',
});

const mostConfirmed = 6;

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
  const notes = edit.notes
    .filter((note) => !leftOut.includes(note))
    // Another change of the same edit can have moved the addresses.
    .map((note) => (note === tell(addressesUnchanged) ? message(texts.replaced) : note));
  const file = 'path' in target ? target.path : undefined;
  return [
    // A new file has no change to warn of, and its verdict says what is wrong.
    [before !== undefined && warning !== undefined && { head: warning, tone: 'red' }],
    [whatHappened(edit, file, language), ...notes, ...afterNotes],
    ...overviewSections(design, language, { before: before && check(before.topology) }),
  ];
}

function whatHappened(edit: Reported, file: string | undefined, language: Language) {
  const { before, start, topology, requested = {} } = edit;
  if (before === undefined || file === undefined) {
    const what = file === undefined ? message(texts.unsaved) : message(texts.created, { file });
    return { head: withContents(what, indexOf(topology), language), below: changesToStart(edit) };
  }
  const isCopy = file !== edit.file;
  if (!isCopy && edit.text === before.text) return message(texts.unchanged, { file });
  const old = start ?? before.topology;
  const changes = (mayReuseIds(requested) ? changeList : changeListOfSameHosts)(old, topology);
  const below = changes.length > 0 ? changes : answersAndConfirmations(old, topology, requested);
  const heading = message(isCopy ? texts.wrote : texts.updated, { file });
  const head =
    below.length > 0 ? message(texts.list, { heading }) : message(texts.sentence, { one: heading });
  return { head, below };
}

/** Whether an edit can remove a host, whose ID a new host can then get. */
function mayReuseIds({ remove = [], apply = [], do: edits = [] }: RequestedChanges): boolean {
  return remove.length + apply.length > 0 || edits.some((line) => /^\s*remove/.test(line));
}

/** What an edit has settled without changing a value. */
function answersAndConfirmations(
  before: Topology,
  after: Topology,
  { apply = [] }: RequestedChanges,
): Message[] {
  const answers = apply.flatMap((id) => {
    const answered = answeredQuestion(indexOf(before), id);
    return answered ? [message(texts.answered, answered)] : [];
  });
  const confirmed = diffTopologies(before, after)
    .settings.flatMap(({ part, fields }) => (part === 'checks' ? fields : []))
    .find(({ field }) => field === 'placeholders')?.before;
  const values = [...new Set(confirmed as readonly string[] | undefined)];
  if (values.length === 0) return answers;
  const text = values.length > mostConfirmed ? texts.confirmedMany : texts.confirmed;
  return [
    ...answers,
    message(text, { count: values.length, values: values.slice(0, mostConfirmed) }),
  ];
}

/** What a new design has besides its template or host list, or the hosts that Quorate chose. */
function changesToStart({ start, topology, isFound }: Reported): TerminalSection {
  if (isFound) return changeList(emptyTopology(''), topology, ({ of }) => of === 'element');
  return start === undefined ? [] : changeList(start, topology);
}
