import { changeNames } from '../../design/diff/diff-summary.ts';
import { joinWithOr } from '../../design/model/wording/join-list.ts';
import { concatInline } from '../../report/blocks/inline.ts';
import type { Severity } from '../../verdict/diagnostics/diagnostic.ts';
import type { Rule, StricterProfile } from '../../verdict/diagnostics/rule.ts';
import type { ChangeDescription } from '../../design/diff/describe-diff.ts';
import { oneLineChangeText } from '../../report/diff-report.ts';
import {
  comma,
  inLanguage,
  joinMessagesWith,
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Localized,
  type MessageData,
  type Message,
} from '../../design/model/message.ts';
import type { FixKind, RuleExample } from './example.ts';

export const severityNames: Readonly<Record<Severity, Localized>> = {
  error: { en: 'error' },
  warning: { en: 'warning' },
  info: { en: 'note' },
};

const fixNames: Readonly<Record<FixKind, Localized>> = {
  safe: { en: 'safe' },
  suggestion: { en: 'suggestion' },
  none: { en: 'none' },
};

export const pageWords = localizedTexts({
  all: 'All rules',
  rule: 'Rule',
  severity: 'Severity',
  profile: 'Profile',
  group: 'Group',
  fix: 'Fix',
  says: 'Messages',
  why: 'Why',
  what: 'What to do',
  limits: 'Limits',
  limit: 'Limit',
  about: 'Value',
  open: 'Open in Quorate',
  bad: 'A bad design',
  good: 'A good design',
  fixed: 'The same design after the fix:',
  sources: 'Sources',
});

const profileTexts = localizedTexts({
  always: 'Applies to every profile.',
  since: 'Applies to the {profile} profile and stricter ones.',
  raised: 'With the {profile} profile or a stricter one, the severity is {to}.',
  raisedWhere: 'With the {profile} profile or a stricter one, the severity is {to} if {where}.',
});

/** Display names of the profiles, as in the inspector. In English they equal the stored values. */
const profileNames: Readonly<Record<StricterProfile, Localized>> = {
  production: { en: 'production' },
  'multi-zone': { en: 'multi-zone' },
};

const sometimes: Localized = { en: '{severity}, in some cases {others}' };

/** Returns the default severity of a rule, and other severities that its problems can have. */
export function severityText(rule: Rule, { severities }: RuleExample, language: Language): string {
  const severity = inLanguage(severityNames[rule.severity], language);
  const others = severities.filter((each) => each !== rule.severity && each !== rule.raised?.to);
  if (others.length === 0) return severity;
  const names = others.map((each) => message(severityNames[each]));
  return renderText(sometimes, language, { severity, others: joinWithOr(names) });
}

const partlyFixed: Localized = { en: '{kinds} (some problems have no fix)' };

function renderText(text: Localized, language: Language, data: MessageData): string {
  return renderMessage(message(text, data), language);
}

const inSequence: Localized = { en: '{one} {next}' };

/** Returns the profile from which a rule applies, and the one that raises its severity. */
export function profileText({ since, raised }: Rule, language: Language): string {
  const applies =
    since === undefined
      ? message(profileTexts.always)
      : message(profileTexts.since, { profile: profileNames[since] });
  if (raised === undefined) return renderMessage(applies, language);
  const { by, to, where } = raised;
  const text = where === undefined ? profileTexts.raised : profileTexts.raisedWhere;
  const data = { profile: profileNames[by], to: severityNames[to], where: where ?? '' };
  return renderMessage(joinMessagesWith(inSequence, [applies, message(text, data)]), language);
}

/**
 * Returns the kinds of fixes that a rule offers, for example `safe`, `safe, suggestion` or `none`.
 */
export function fixKindsText({ fixes }: RuleExample, language: Language): string {
  const kinds: FixKind[] = (['safe', 'suggestion'] as const).filter((kind) =>
    fixes.some((fix) => fix.kind === kind),
  );
  const shown: readonly FixKind[] = kinds.length === 0 ? ['none'] : kinds;
  return shown
    .map((kind) => inLanguage(fixNames[kind], language))
    .join(inLanguage(comma, language));
}

/** Like {@link fixKindsText}, with a note if some problems have no fix. */
export function describeFixCoverage(example: RuleExample, language: Language): string {
  const kinds = fixKindsText(example, language);
  if (example.fixes.length === 0 || !example.someUnfixed) return kinds;
  return renderText(partlyFixed, language, { kinds });
}

const fixOfKind: Localized = { en: '{fix} ({kind}): ' };

/** `Fix (safe)`, to put before the label of a fix. */
export function fixKindPrefix(kind: FixKind, language: Language): string {
  return renderText(fixOfKind, language, { fix: pageWords.fix, kind: fixNames[kind] });
}

/** Puts the kind of a fix before its label: `Fix (safe): Set the port`. */
export function labelWithFixKind(kind: FixKind, label: Message): Message {
  const start = message(fixOfKind, { fix: pageWords.fix, kind: fixNames[kind] });
  return concatInline(start, label);
}

const changed: Localized = { en: '{kind}: {change}' };

/** Formats one change: `Changed: VIP 10.0.0.100: virtual router ID: 300 → 51`. */
export function labelledChangeText(description: ChangeDescription, language: Language): string {
  const kind = changeNames[description.change];
  return renderText(changed, language, { kind, change: oneLineChangeText(description) });
}

/** Formats a threshold with its unit, if it has one: `50 ms`, `7`. */
export function thresholdText(value: number, unit: string): string {
  return unit === '' ? String(value) : `${value} ${unit}`;
}
