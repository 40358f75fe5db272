import { changeSentences } from '../../design/diff/change-sentences.ts';
import type { TopologyDiff } from '../../design/diff/diff-topologies.ts';
import { sortStructuralChangesFirst, type Change } from '../../design/diff/list-changes.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import {
  diffSummaryLines,
  hostDifferenceLists,
  type ComparedDesigns,
  type DiffNames,
} from '../../report/diff-report.ts';
import { listUnder, type Section } from './layout.ts';
import { verdictSection } from './verdict.ts';

const texts = localizedTexts({ changes: 'Changes from {a} to {b}:', heading: '{heading}:' });

/** What `diff` prints for people. */
export function comparisonSections(compared: ComparedDesigns, names: DiffNames): Section[] {
  const { before, after, diff, hosts, stale, limits = [] } = compared;
  const changes = changeSentences(sortStructuralChangesFirst(everyChange(diff)), before, after);
  // Config files show only a part of a design, and a stale export is about to be replaced.
  const hasVerdict = changes.length > 0 && hosts === undefined && stale === undefined;
  return [
    [listUnder(message(texts.changes, { ...names }), changes)],
    hasVerdict ? verdictSection(indexTopology(after), indexTopology(before)) : [],
    ...hostDifferenceLists(compared).map(([heading, lines]) => [
      listUnder(message(texts.heading, { heading }), lines),
    ]),
    limits,
    diffSummaryLines(compared),
  ];
}

/** Groups nothing, so that the list agrees with the counts and with JSON. */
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
