import { renderOnPage, type Language } from '../../../design/model/message.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { severities, type Severity } from '../../../verdict/diagnostics/diagnostic.ts';
import { fullVerdictText } from '../../../verdict/statement/statement.ts';
import type { Assessment } from '../../store/assessment.ts';
import { severityOfColour } from '../react/severity-of-colour.ts';

/** All that the verdict line of an embed shows. */
export interface EmbedVerdict {
  /** Absent for a sketch. */
  readonly said?: { readonly text: string; readonly icon: Severity | 'ok' } | undefined;
  readonly counts: readonly {
    readonly kind: Severity | 'cause';
    readonly icon: Severity;
    readonly count: number;
  }[];
}

export function verdictForEmbed(
  { statement, diagnostics }: Pick<Assessment, 'statement' | 'diagnostics'>,
  language: Language,
): EmbedVerdict {
  // A problem that takes the verdict's colour counts as a cause, so that no warning is called an error.
  const kinds = groupBy(
    diagnostics.toSorted((a, b) => severities.indexOf(a.shownAs) - severities.indexOf(b.shownAs)),
    ({ severity, shownAs }): Severity | 'cause' => (severity === shownAs ? severity : 'cause'),
  );
  const counts = Array.from(kinds, ([kind, same]) => ({
    kind,
    icon: same[0].shownAs,
    count: same.length,
  }));
  if (statement.state === 'sketch') return { counts };
  const text = renderOnPage(fullVerdictText(statement), language);
  return { said: { text, icon: severityOfColour(statement.colour) }, counts };
}
