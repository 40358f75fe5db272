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
import { heading, listBlock, type BlockPart } from './blocks/block.ts';
import { withLabel, joinWithSemicolons } from './blocks/inline.ts';
import { printMarkdown } from './blocks/print-markdown.ts';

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
    diffSummaryLines(compared),
    sectionsByChangeKind(told, (kind, lines) => titledList(changeNames[kind], lines)),
    hostDifferenceLists(compared).map(([title, lines]) => titledList(title, lines)),
    compared.limits ?? [],
  ];
  return printMarkdown(report, language);
}

/** What differs on the hosts, and what was not compared, each with its title. Omits an empty list. */
export function hostDifferenceLists({ hosts }: ComparedDesigns) {
  const lists = [
    [texts.onHosts, hosts?.differences ?? []],
    [texts.notCompared, hosts?.notCompared ?? []],
  ] as const;
  return lists.filter(([, lines]) => lines.length > 0);
}

/**
 * The summary of a diff. It says “No differences” only if every host was compared, and never of a
 * stale export.
 * @param counted replaces the counts by kind of change
 */
export function diffSummaryLines(
  compared: ComparedDesigns,
  counted?: Message,
): (Localized | Message)[] {
  const { before, after, diff, hosts, stale } = compared;
  const told = describeDiff(diff, before, after);
  const count = hosts?.differences.length ?? 0;
  const isOpen = (hosts?.notCompared.length ?? 0) > 0;
  const onHosts =
    count > 0 ? [message(texts.differences, { count }), ...(isOpen ? [texts.open] : [])] : [];
  const changes = counted ?? diffSummary(told, diff.drawnElsewhere.length);
  if (stale !== undefined) return [...(told.length > 0 ? [changes] : []), ...onHosts, stale];
  if (count > 0) return onHosts;
  if (hosts?.comparedNothing) return [texts.nothing];
  return [isOpen ? texts.partly : changes];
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
