import { message, verbatim, type Localized, type Message } from '../../design/model/message.ts';
import type { Severity } from '../../verdict/diagnostics/diagnostic.ts';
import { countBySeverity, type Checked } from '../check/checked.ts';

const texts: Readonly<Record<Severity | 'waived', Localized>> = {
  error: { en: '{count} {count|error|errors}' },
  warning: { en: '{count} {count|warning|warnings}' },
  info: { en: '{count} {count|note|notes}' },
  waived: { en: '{count} waived' },
};

/** “0 errors, 2 warnings, 4 notes” for one or more designs. Waived problems count if there are any. */
export function problemCounts(designs: readonly Checked[]): Message {
  const counts = {
    ...countBySeverity(designs.flatMap(({ diagnostics }) => diagnostics)),
    waived: designs.flatMap(({ waived }) => waived).length,
  };
  return verbatim(
    (['error', 'warning', 'info', 'waived'] as const).flatMap((kind) =>
      kind === 'waived' && counts[kind] === 0 ? [] : message(texts[kind], { count: counts[kind] }),
    ),
  );
}
