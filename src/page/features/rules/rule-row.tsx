import type { ReactNode } from 'react';
import type { Rule } from '../../../verdict/diagnostics/rule.ts';
import { severityNames } from '../../../help/rule-pages/words.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Badge } from '../../ui/badge.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { VisuallyHidden } from '../../ui/visually-hidden.tsx';
import styles from './rules.module.css';
import { texts } from './texts.ts';

export interface RuleRowProps {
  readonly rule: Rule;
  /** Number of problems that the rule finds in the open design. */
  readonly count: number;
}

/** A rule in the list of all rules. */
export function RuleRow({ rule, count }: RuleRowProps): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  return (
    <>
      <SeverityIcon severity={rule.severity} label={pick(severityNames[rule.severity])} />
      <span className={styles['rowText']}>
        {pick(rule.title)}
        <span className={styles['id']}>{rule.id}</span>
      </span>
      {count > 0 && (
        <Badge tone={rule.severity}>
          <span aria-hidden>{count}</span>
          <VisuallyHidden>{t('here', { count })}</VisuallyHidden>
        </Badge>
      )}
    </>
  );
}
