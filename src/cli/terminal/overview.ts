/** The report of the commands that write a design. It is short, because `check` has the details. */
import { domainsOfKind } from '../../design/graph/domains.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  comma,
  inLanguage,
  localizedTexts,
  message,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import { describeCounts } from '../../picture/mermaid/words.ts';
import type { Inline } from '../../report/blocks/inline.ts';
import { diagnosticTextsOf } from '../../verdict/diagnostics/render.ts';
import { errorsAmong } from '../../verdict/judge/problems.ts';
import type { Checked } from '../check/checked.ts';
import { problemCounts } from './counts.ts';
import { listUnder, type TerminalEntry, type TerminalSection } from './layout.ts';
import { missingValueNames, uncheckedFacts } from './missing-values.ts';
import { nextStepSections } from './next-steps.ts';
import { problemSections } from './problems.ts';
import type { ReportedDesign } from './shown-design.ts';
import { unconfirmedSection, verdictSection } from './verdict.ts';

const texts = localizedTexts({
  contents: '{what}: {counts}.',
  inZones: '{counts} in {count} zones',
  empty: 'an empty design',
  warnings: 'Warnings:',
  newWarnings: 'New warnings:',
  resolved: 'Resolved:',
  summary: '{counts}. For details, run: {command}',
  counts: { en: '{counts}.', as: 'problems' },
});

/** “Created prod.yaml: 2 load balancers and 3 masters in 3 zones.” */
export function withContents(what: Message, index: TopologyIndex, language: Language): Message {
  const listed = describeCounts(index, language);
  const all = listed === '' ? texts.empty : joinWithAnd(listed.split(inLanguage(comma, language)));
  const count = listed === '' ? 0 : domainsOfKind(index, 'zone').length;
  const counts = count > 1 ? message(texts.inZones, { counts: all, count }) : all;
  return message(texts.contents, { what, counts });
}

interface OverviewOptions {
  /** The design before an edit. Only the warnings that differ from it are listed. */
  readonly before?: Checked | undefined;
  /** Replaces the errors in full. */
  readonly errors?: readonly TerminalSection[];
}

/** All sections after what happened: verdict, question or repair, problems and summary. */
export function overviewSections(
  design: ReportedDesign,
  language: Language,
  { before, errors }: OverviewOptions = {},
): TerminalSection[] {
  const { checked, saved } = design;
  const counts = problemCounts([checked]);
  const isNews = (describe: (each: Checked) => Message | undefined): TerminalEntry =>
    (before === undefined || !sameValue(describe(before), describe(checked))) && describe(checked);
  return [
    unconfirmedSection(design),
    verdictSection(checked.index, before?.index),
    ...nextStepSections(design, language),
    ...(errors ?? problemSections(design, errorsAmong(checked.diagnostics))),
    [
      listUnder(before ? texts.newWarnings : texts.warnings, titlesOf(checked, before), 'amber'),
      before && listUnder(texts.resolved, resolvedTitles(before, checked), 'green'),
    ],
    [
      missingValueNames(checked),
      isNews(uncheckedFacts),
      saved === undefined
        ? message(texts.counts, { counts })
        : message(texts.summary, { counts, command: `quorate check ${saved}` }),
    ],
  ];
}

/** The titles of the warnings that `before` does not have, one for each rule. */
function titlesOf(now: Checked, before: Checked | undefined): Inline[] {
  const known = before === undefined ? new Map() : titlesByRule(before, ['warning']);
  return [...titlesByRule(now, ['warning'])].flatMap(([rule, title]) =>
    known.has(rule) ? [] : title,
  );
}

/** A problem that is waived, or waits for an answer, is not resolved. */
function resolvedTitles(before: Checked, now: Checked): Inline[] {
  const left = [...now.diagnostics, ...now.waived, ...now.conditional].map(({ rule }) => rule);
  return [...titlesByRule(before, ['error', 'warning'])].flatMap(([rule, title]) =>
    left.includes(rule) ? [] : title,
  );
}

function titlesByRule({ diagnostics }: Checked, wanted: readonly string[]): Map<string, Message> {
  return new Map(
    diagnostics
      .filter(({ severity }) => wanted.includes(severity))
      .map((each) => [each.rule, diagnosticTextsOf(each).title]),
  );
}
