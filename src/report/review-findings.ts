import { severities, type Diagnostic, type Severity } from '../verdict/diagnostics/diagnostic.ts';
import { renderDiagnostic } from '../verdict/diagnostics/render.ts';
import type { CheckResult } from '../verdict/diagnostics/run.ts';
import { describeUnknown } from '../verdict/diagnostics/unknown/unknown-facts.ts';
import { unusedWaivers } from '../verdict/diagnostics/waivers.ts';
import { waiverOf } from '../design/model/waivers.ts';
import {
  markdownCode,
  markdownHeading,
  markdownList,
  markdownTable,
  markdownText,
  type MarkdownCell,
} from '../format/markdown.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import {
  colon,
  inLanguage,
  localizedTexts,
  renderMessage,
  type Language,
  type Localized,
} from '../design/model/message.ts';
import type { Waiver } from '../design/model/topology.ts';

const texts = localizedTexts({
  findings: 'Problems',
  none: 'No problems found.',
  errors: 'Errors ({count})',
  warnings: 'Warnings ({count})',
  notes: 'Notes ({count})',
  where: 'Where',
  why: 'Why',
  remedy: 'What to do',
  rule: 'Rule',
  grade: 'Severity',
  regraded: 'default {grade}, changed because: {reason}',
  waivers: 'Waivers',
  departs: 'The design deviates from these rules on purpose.',
  about: 'Applies to',
  reason: 'Reason',
  excuses: 'Problems',
  everything: 'all problems from this rule',
  unused: 'none: no longer needed',
  waived: 'Waived problems:',
  cluster: 'cluster settings',
  network: 'network settings',
  list: ', ',
});

const titles = {
  error: texts.errors,
  warning: texts.warnings,
  info: texts.notes,
} satisfies Record<Severity, Localized>;

const grades: Readonly<Record<Waiver['severity'], Localized>> = {
  off: { en: 'off' },
  error: { en: 'error' },
  warning: { en: 'warning' },
  info: { en: 'note' },
};

/**
 * Describes every problem with its reason and remedy, highest severity first, as Markdown blocks.
 */
export function findingParts(
  index: TopologyIndex,
  { findings, unknown }: CheckResult,
  language: Language,
): string[] {
  const groups = severities.flatMap((severity) => {
    const found = findings.filter((each) => each.severity === severity);
    if (found.length === 0) return [];
    const title = renderMessage(
      { text: titles[severity], data: { count: found.length } },
      language,
    );
    return [
      markdownHeading(3, title),
      ...found.flatMap((each) => findingBlocks(index, each, language)),
    ];
  });
  const untold = describeUnknown(unknown, findings);
  return [
    markdownHeading(2, inLanguage(texts.findings, language)),
    ...groups,
    ...(untold === undefined ? [] : [markdownText(renderMessage(untold, language))]),
    ...(groups.length === 0 && untold === undefined ? [inLanguage(texts.none, language)] : []),
  ];
}

function findingBlocks(index: TopologyIndex, finding: Diagnostic, language: Language): string[] {
  const { message, rationale, remediation } = renderDiagnostic(finding, language);
  const { rule, targets, waiver } = finding;
  const say = (text: Localized): string => inLanguage(text, language);
  const item = (label: Localized, text: string): string =>
    `${markdownText(say(label))}${say(colon)}${text}`;
  const names = targets.map(({ id }) => nameIn(index, id, language)).join(say(texts.list));
  const data = waiver && { grade: say(grades[waiver.from]), reason: waiver.reason };
  return [
    markdownHeading(4, message),
    markdownList([
      item(texts.where, markdownText(names)),
      item(texts.why, markdownText(rationale)),
      item(texts.remedy, markdownText(remediation)),
      item(texts.rule, markdownCode(rule)),
      ...(data === undefined
        ? []
        : [
            item(
              texts.grade,
              markdownText(renderMessage({ text: texts.regraded, data }, language)),
            ),
          ]),
    ]),
  ];
}

/**
 * Describes the waivers with their reasons and effects, as Markdown blocks. Empty without waivers.
 */
export function waiverParts(
  index: TopologyIndex,
  { findings, waived }: CheckResult,
  language: Language,
): string[] {
  const { waivers } = index.topology.checks;
  if (waivers.length === 0) return [];
  const say = (text: Localized): string => inLanguage(text, language);
  const all = [...findings, ...waived];
  const unused = unusedWaivers(waivers, all);
  const rows = waivers.map((waiver): MarkdownCell[] => [
    { code: waiver.rule },
    waiver.element === undefined ? say(texts.everything) : nameIn(index, waiver.element, language),
    say(grades[waiver.severity]),
    waiver.reason,
    unused.includes(waiver)
      ? say(texts.unused)
      : String(all.filter((finding) => waiverOf(waivers, finding) === waiver).length),
  ]);
  const off = waived.map((finding) => {
    const { message } = renderDiagnostic(finding, language);
    return `${markdownText(`${say(grades[finding.severity])}${say(colon)}${message}`)} (${markdownCode(finding.rule)})`;
  });
  return [
    markdownHeading(2, say(texts.waivers)),
    markdownText(say(texts.departs)),
    markdownTable(
      [texts.rule, texts.about, texts.grade, texts.reason, texts.excuses].map(say),
      rows,
    ),
    ...(off.length === 0 ? [] : [markdownText(say(texts.waived)), markdownList(off)]),
  ];
}

function nameIn({ elements }: TopologyIndex, id: string, language: Language): string {
  if (id === 'cluster' || id === 'network') return inLanguage(texts[id], language);
  const element = elements.get(id);
  return element !== undefined && 'name' in element && element.name !== ''
    ? String(element.name)
    : id;
}
