import type { ReactElement } from 'react';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { ExplainedDiagnostic } from '../../store/assessment.ts';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './print.module.css';
import { texts } from './texts.ts';

interface PrintedFindingsProps {
  readonly findings: readonly ExplainedDiagnostic[];
  readonly waived: readonly ExplainedDiagnostic[];
}

/** Problems grouped by rule, each with its reason and remedy, and the waived problems. */
export function PrintedProblems({ findings, waived }: PrintedFindingsProps): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  return (
    <section>
      <h2>{t('findings')}</h2>
      {findings.length === 0 && <p>{t('noFindings')}</p>}
      {[...byRule(findings)].map(([key, [first, ...others]]) => {
        const { title, rationale, remediation } = first.texts;
        return (
          <div key={key} className={styles['finding']}>
            <h3>
              <SeverityIcon severity={first.severity} label={t(`severity.${first.severity}`)} />
              {say(title)} <code>{first.rule}</code>
            </h3>
            <ul>
              {[first, ...others].map((finding) => (
                <li key={say(finding.texts.message)}>{say(finding.texts.message)}</li>
              ))}
            </ul>
            <p className={styles['quiet']}>{say(rationale)}</p>
            <p>{say(remediation)}</p>
          </div>
        );
      })}
      {waived.length > 0 && (
        <>
          <h3>{t('waived')}</h3>
          <ul>
            {waived.map(({ texts, rule, waiver }) => (
              <li key={`${rule} ${say(texts.message)}`}>
                {say(texts.message)} <span className={styles['quiet']}>{waiver?.reason}</span>
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

type Found = readonly [ExplainedDiagnostic, ...ExplainedDiagnostic[]];

/** In the original order, worst first. */
function byRule(findings: readonly ExplainedDiagnostic[]): ReadonlyMap<string, Found> {
  const groups = new Map<string, Found>();
  for (const finding of findings) {
    const key = `${finding.severity} ${finding.rule}`;
    const [first, ...others] = groups.get(key) ?? [finding];
    groups.set(key, groups.has(key) ? [first, ...others, finding] : [first]);
  }
  return groups;
}
