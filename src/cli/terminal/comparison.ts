import { changeSentences } from '../../design/diff/change-sentences.ts';
import { diffSummary } from '../../design/diff/diff-summary.ts';
import type { TopologyDiff } from '../../design/diff/diff-topologies.ts';
import { sortStructuralChangesFirst, type Change } from '../../design/diff/list-changes.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, verbatim } from '../../design/model/message.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import {
  diffSummaryLines,
  hostDifferenceLists,
  type ComparedDesigns,
  type DiffNames,
} from '../../report/diff-report.ts';
import { listUnder, type TerminalSection } from './layout.ts';
import { verdictSection } from './verdict.ts';

const texts = localizedTexts({
  changes: 'Changes from {a} to {b}:',
  heading: '{heading}:',
  count: '{count} {count|change|changes}',
});

/** What `diff` prints for people. */
export function comparisonSections(compared: ComparedDesigns, names: DiffNames): TerminalSection[] {
  const { before, after, diff, hosts, stale, limits = [] } = compared;
  const sentencesOf = (part: TopologyDiff) =>
    changeSentences(
      sortStructuralChangesFirst(everyChange(withoutRepeatedNames(part))),
      before,
      after,
    );
  // Open questions and placeholders are listed only if nothing else differs.
  const main = sentencesOf(withoutBookkeeping(diff));
  const changes = main.length > 0 ? main : sentencesOf(diff);
  const counted = verbatim([
    message(texts.count, { count: changes.length }),
    ...(diff.drawnElsewhere.length > 0 ? [diffSummary([], diff.drawnElsewhere.length)] : []),
  ]);
  // Config files show only a part of a design, and a stale export is about to be replaced.
  const hasVerdict = changes.length > 0 && hosts === undefined && stale === undefined;
  return [
    [listUnder(message(texts.changes, { ...names }), changes)],
    hasVerdict ? verdictSection(indexTopology(after), indexTopology(before)) : [],
    ...hostDifferenceLists(compared).map(([heading, lines]) => [
      listUnder(message(texts.heading, { heading }), lines),
    ]),
    limits,
    diffSummaryLines(compared, changes.length > 0 ? counted : undefined),
  ];
}

function withoutBookkeeping(diff: TopologyDiff): TopologyDiff {
  const settings = diff.settings.map((each) => ({
    ...each,
    fields: each.fields.filter(
      ({ field }) => each.part !== 'checks' || !['unknown', 'placeholders'].includes(field),
    ),
  }));
  return { ...diff, settings };
}

/** Drops the renaming of a component that has the name of its host in both designs. */
function withoutRepeatedNames(diff: TopologyDiff): TopologyDiff {
  const hosts = new Map(
    diff.elements.flatMap((each) => (each.collection === 'hosts' ? [[each.id, each]] : [])),
  );
  const elements = diff.elements.map((each) => {
    const host = hosts.get(String(each.after?.['host']));
    const renaming = host?.fields.find(({ field }) => field === 'name');
    return { ...each, fields: each.fields.filter((field) => !sameValue(field, renaming)) };
  });
  return { ...diff, elements };
}

/** Groups nothing, so that the list agrees with JSON. */
function everyChange({ elements, settings, scenarios, notes }: TopologyDiff): Change[] {
  const key = '';
  return [
    ...elements.map((part): Change => {
      const of = part.before === null || part.after === null ? 'element' : 'property';
      return { key, of, parts: [part] };
    }),
    ...settings.map((setting): Change => ({ key, of: 'setting', setting })),
    ...scenarios.map((scenario): Change => ({ key, of: 'scenario', scenario })),
    ...notes.map((note): Change => ({ key, of: 'note', note })),
  ];
}
