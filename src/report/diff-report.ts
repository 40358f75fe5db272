import { changeKinds, diffSummary, changeNames } from '../design/diff/diff-summary.ts';
import {
  localizedTexts,
  type Localized,
  message,
  type Language,
  type Message,
} from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { describeDiff, type ChangeDescription } from '../design/diff/describe-diff.ts';
import type { DiffKind, TopologyDiff } from '../design/diff/diff-topologies.ts';
import { heading, listBlock, groupBlock, untitledGroup, type BlockPart } from './blocks/block.ts';
import { joinWithSpaces, withLabel, joinWithSemicolons } from './blocks/inline.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { printTerminal } from './blocks/print-terminal.ts';

const texts = localizedTexts({
  title: 'From {a} to {b}',
  onHosts: 'On the hosts',
  notCompared: 'Not compared',
  differences: '{count} {count|difference|differences} on the hosts',
  open: 'Not everything was compared.',
  nothing: 'No hosts were compared.',
  partly: 'The compared parts match the design, but not everything was compared.',
});

export interface ComparedDesigns {
  readonly before: Topology;
  readonly after: Topology;
  readonly diff: TopologyDiff;
  /** The results for the hosts. Present only if `after` was read from running hosts. */
  readonly hosts?: {
    readonly differences: readonly Message[];
    readonly comparedNothing: boolean;
    readonly notCompared: readonly Message[];
  };
  /** Notes on what the comparison did not cover. */
  readonly limits?: readonly Message[];
  /** Present only if `after` is an export that is out of date or edited, and says so. */
  readonly stale?: Message;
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
  compared: ComparedDesigns,
  names: DiffNames,
  language: Language,
): string {
  const told = describeDiff(compared.diff, compared.before, compared.after);
  const titledList = (title: Localized, lines: readonly Message[]) => [
    heading(2, title),
    listBlock(lines),
  ];
  const report = [
    heading(1, message(texts.title, { ...names })),
    diffSummaryLine(told, compared),
    sectionsByChangeKind(told, (kind, lines) => titledList(changeNames[kind], lines)),
    hostDifferenceSections(compared, titledList),
  ];
  return printMarkdown(report, language);
}

/** Line prefixes, as in other diffs. */
const signs = { added: '+', removed: '-', moved: '>', changed: '~' } as const;

/** Formats the differences between two designs for the terminal. */
export function diffText(compared: ComparedDesigns, language: Language): string {
  const told = describeDiff(compared.diff, compared.before, compared.after);
  const report = [
    sectionsByChangeKind(told, (kind, lines) =>
      groupBlock(
        changeNames[kind],
        listBlock(lines.map((line) => joinWithSpaces(signs[kind], line))),
      ),
    ),
    hostDifferenceSections(compared, (title, lines) => groupBlock(title, listBlock(lines))),
    diffSummaryLine(told, compared),
  ];
  return printTerminal(untitledGroup(report), language);
}

function hostDifferenceSections(
  { hosts, limits = [] }: ComparedDesigns,
  part: (title: Localized, lines: readonly Message[]) => BlockPart,
): BlockPart {
  const { differences = [], notCompared = [] } = hosts ?? {};
  return [
    differences.length > 0 && part(texts.onHosts, differences),
    notCompared.length > 0 && part(texts.notCompared, notCompared),
    limits,
  ];
}

/**
 * The summary of a diff. It says “No differences” only if every host was compared, and never of a
 * stale export.
 */
function diffSummaryLine(
  told: readonly ChangeDescription[],
  { diff, hosts, stale }: ComparedDesigns,
): BlockPart {
  const count = hosts?.differences.length ?? 0;
  const isOpen = (hosts?.notCompared.length ?? 0) > 0;
  const onHosts = count > 0 && [message(texts.differences, { count }), isOpen && texts.open];
  const changes = diffSummary(told, diff.drawnElsewhere.length);
  if (stale !== undefined) return [told.length > 0 && changes, onHosts, stale];
  if (onHosts) return onHosts;
  if (hosts?.comparedNothing) return texts.nothing;
  return isOpen ? texts.partly : changes;
}

function sectionsByChangeKind(
  told: readonly ChangeDescription[],
  part: (kind: DiffKind, lines: readonly Message[]) => BlockPart,
): BlockPart {
  return changeKinds.map((kind) => {
    const lines = told.filter(({ change }) => change === kind).map(oneLineChangeText);
    return lines.length > 0 && part(kind, lines);
  });
}

/** One change in one line: `master master-2: from zone zone-a to zone zone-b`. */
export function oneLineChangeText({ title, details }: ChangeDescription): Message {
  return details.length === 0 ? title : withLabel(title, joinWithSemicolons(details));
}
