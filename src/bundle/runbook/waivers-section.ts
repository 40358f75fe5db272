import { markdownHeading, markdownTable, type MarkdownCell } from '../../format/markdown.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { inLanguage, type Language, type Localized } from '../../design/model/message.ts';
import type { Waiver } from '../../design/model/topology.ts';

const texts = {
  title: { en: 'Waivers' },
  intro: { en: 'The design deviates from these rules on purpose.' },
  rule: { en: 'Rule' },
  element: { en: 'Applies to' },
  grade: { en: 'Severity' },
  reason: { en: 'Reason' },
  everything: { en: 'all problems from this rule' },
  cluster: { en: 'cluster settings' },
  network: { en: 'network settings' },
} satisfies Record<string, Localized>;

const grades: Readonly<Record<Waiver['severity'], Localized>> = {
  off: { en: 'Off' },
  info: { en: 'Note' },
  warning: { en: 'Warning' },
  error: { en: 'Error' },
};

/** The README section with the design's waivers. Empty without waivers. */
export function waiversSection(
  { topology, elements }: TopologyIndex,
  language: Language,
): string[] {
  const { waivers } = topology.checks;
  if (waivers.length === 0) return [];
  const t = (text: Localized): string => inLanguage(text, language);
  const about = (id: string | undefined): MarkdownCell => {
    if (id === undefined) return t(texts.everything);
    const element = elements.get(id);
    if (element !== undefined) {
      return 'name' in element && element.name !== '' ? String(element.name) : { code: id };
    }
    return id === 'cluster' || id === 'network' ? t(texts[id]) : { code: id };
  };
  return [
    markdownHeading(2, t(texts.title)),
    t(texts.intro),
    markdownTable(
      [texts.rule, texts.element, texts.grade, texts.reason].map(t),
      waivers.map(({ rule, element, severity, reason }): MarkdownCell[] => [
        { code: rule },
        about(element),
        t(grades[severity]),
        reason,
      ]),
    ),
  ];
}
