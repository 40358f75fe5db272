import type { ReactNode } from 'react';
import { ruleGroupOf, ruleGroups } from '../../../verdict/diagnostics/groups.ts';
import { parseReference } from '../../../verdict/diagnostics/reference.ts';
import type { Rule } from '../../../verdict/diagnostics/rule.ts';
import type { RuleExample } from '../../../help/rule-pages/example.ts';
import {
  fixKindPrefix,
  describeFixCoverage,
  thresholdText,
  pageWords,
  profileText,
  severityNames,
  severityText,
} from '../../../help/rule-pages/words.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Failure } from '../../ui/failure.tsx';
import { ReaderArticle } from '../../ui/reader-dialog.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { ExampleDesigns } from './example-designs.tsx';
import styles from './rules.module.css';
import { useRuleExample } from './use-example.ts';
import { texts } from './texts.ts';

export interface RulePageProps {
  readonly rule: Rule;
  /** Number of problems that the rule finds in the open design. */
  readonly count: number;
}

/**
 * The page of a rule: what it finds, why it matters, what to do, and an example. The docs
 * contain the same page.
 */
export function RulePage({ rule, count }: RulePageProps): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  const { example, error } = useRuleExample(ruleGroupOf(rule), rule.id);
  return (
    <ReaderArticle title={pick(rule.title)}>
      <div className={styles['here']}>{count === 0 ? t('hereNone') : t('here', { count })}</div>
      <RuleMetadata rule={rule} example={example} />
      <RuleMessages rule={rule} example={example} />
      <h4>{pick(pageWords.why)}</h4>
      <p>{pick(rule.why)}</p>
      <h4>{pick(pageWords.what)}</h4>
      <p>{pick(rule.remedy)}</p>
      {example !== null && <RuleFixList example={example} />}
      <RuleThresholdTable rule={rule} />
      {error !== null && <Failure>{t('failed', { error })}</Failure>}
      {example === null && error === null && <Spinner label={t('loading')} showLabel />}
      {example !== null && <ExampleDesigns example={example} />}
      <h4>{pick(pageWords.sources)}</h4>
      <ul>
        {rule.references.map((reference) => (
          <li key={reference}>
            <ReferenceLink reference={reference} />
          </li>
        ))}
      </ul>
    </ReaderArticle>
  );
}

interface PartProps {
  readonly rule: Rule;
  readonly example: RuleExample | null;
}

function RuleMetadata({ rule, example }: PartProps): ReactNode {
  const { language, pick } = useText();
  return (
    <dl className={styles['facts']}>
      <dt>{pick(pageWords.rule)}</dt>
      <dd>
        <code>{rule.id}</code>
      </dd>
      <dt>{pick(pageWords.severity)}</dt>
      <dd className={styles['severity']}>
        <SeverityIcon severity={rule.severity} />
        {example === null
          ? pick(severityNames[rule.severity])
          : severityText(rule, example, language)}
      </dd>
      <dt>{pick(pageWords.profile)}</dt>
      <dd>{profileText(rule, language)}</dd>
      <dt>{pick(pageWords.group)}</dt>
      <dd>{pick(ruleGroups[ruleGroupOf(rule)])}</dd>
      <dt>{pick(pageWords.fix)}</dt>
      <dd>{example === null ? '…' : describeFixCoverage(example, language)}</dd>
    </dl>
  );
}

function RuleMessages({ rule, example }: PartProps): ReactNode {
  const { pick, say } = useText();
  return (
    <>
      <h4>{pick(pageWords.says)}</h4>
      <ul>
        {Object.entries(rule.says).map(([id, text]) => {
          const data = example?.messages[id];
          return <li key={id}>{say(data === undefined ? { text } : { text, data })}</li>;
        })}
      </ul>
    </>
  );
}

function RuleFixList({ example }: { example: RuleExample }): ReactNode {
  const { language, say } = useText();
  if (example.fixes.length === 0) return null;
  return (
    <ul>
      {example.fixes.map((fix) => (
        <li key={fix.text.en}>
          <strong>{fixKindPrefix(fix.kind, language)}</strong> {say(fix)}
        </li>
      ))}
    </ul>
  );
}

function RuleThresholdTable({ rule }: { rule: Rule }): ReactNode {
  const { pick } = useText();
  const limits = Object.entries(rule.thresholds ?? {});
  if (limits.length === 0) return null;
  return (
    <>
      <h4>{pick(pageWords.limits)}</h4>
      <table className={styles['table']}>
        <thead>
          <tr>
            <th scope="col">{pick(pageWords.about)}</th>
            <th scope="col">{pick(pageWords.limit)}</th>
          </tr>
        </thead>
        <tbody>
          {limits.map(([name, { value, unit = '', about }]) => (
            <tr key={name}>
              <td>{pick(about)}</td>
              <td>{thresholdText(value, unit)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

function ReferenceLink({ reference }: { reference: string }): ReactNode {
  const { title, address } = parseReference(reference);
  if (address === undefined) return title;
  return (
    <a href={address} target="_blank" rel="noreferrer">
      {title}
    </a>
  );
}
