import { changeKinds, diffSummary, changeNames } from '../design/diff/diff-summary.ts';
import { localizedTexts, message, type Language, type Message } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { describeDiff, type ChangeDescription } from '../design/diff/describe-diff.ts';
import type { DiffKind, TopologyDiff } from '../design/diff/diff-topologies.ts';
import { heading, listBlock, groupBlock, closeTogether, type BlockPart } from './blocks/block.ts';
import { spaced, labelled, withSemicolons } from './blocks/inline.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { printTerminal } from './blocks/print-terminal.ts';

const texts = localizedTexts({
  title: 'From {a} to {b}',
});

export interface ComparedDesigns {
  readonly before: Topology;
  readonly after: Topology;
  readonly diff: TopologyDiff;
}

/** Names of the two designs, for example of their files. */
export interface DiffNames {
  readonly a: string;
  readonly b: string;
}

/**
 * Returns the changes from the first design to the second as Markdown: a summary, then a list for
 * each kind of change.
 */
export function diffReport(
  { before, after, diff }: ComparedDesigns,
  names: DiffNames,
  language: Language,
): string {
  const told = describeDiff(diff, before, after);
  const report = [
    heading(1, message(texts.title, { ...names })),
    diffSummary(told, diff.drawnElsewhere.length),
    byKind(told, (kind, lines) => [heading(2, changeNames[kind]), listBlock(lines)]),
  ];
  return printMarkdown(report, language);
}

/** Line prefixes, as in other diffs. */
const signs = { added: '+', removed: '-', moved: '>', changed: '~' } as const;

/** Returns the same changes for the terminal. */
export function diffText({ before, after, diff }: ComparedDesigns, language: Language): string {
  const told = describeDiff(diff, before, after);
  const report = [
    byKind(told, (kind, lines) =>
      groupBlock(changeNames[kind], listBlock(lines.map((line) => spaced(signs[kind], line)))),
    ),
    diffSummary(told, diff.drawnElsewhere.length),
  ];
  return printTerminal(closeTogether(report), language);
}

function byKind(
  told: readonly ChangeDescription[],
  part: (kind: DiffKind, lines: readonly Message[]) => BlockPart,
): BlockPart {
  return changeKinds.map((kind) => {
    const lines = told.filter(({ change }) => change === kind).map(changeLine);
    return lines.length > 0 && part(kind, lines);
  });
}

/** One change in one line: `master master-2: from zone zone-a to zone zone-b`. */
export function changeLine({ title, details }: ChangeDescription): Message {
  return details.length === 0 ? title : labelled(title, withSemicolons(details));
}
