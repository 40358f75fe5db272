import type { ReactElement, ReactNode } from 'react';
import type { Goal } from '../../../advice/goal/goal.ts';
import { domainKindNoun } from '../../../verdict/analysis/words.ts';
import type { ZoneKind } from '../../../design/model/requirements/survival-goal.ts';
import { useText } from '../../platform/react/workspace.tsx';
import styles from './goal.module.css';

export interface QuestionProps {
  readonly goal: Goal;
  readonly onChange: (goal: Goal) => void;
}

export function GoalQuestion(props: { title: string; children: ReactNode }): ReactElement {
  return (
    <fieldset className={styles['question']}>
      <legend>{props.title}</legend>
      {props.children}
    </fieldset>
  );
}

/** The singular and plural noun for `kind`, such as “rack” and “racks”. */
export function useZoneNouns(kind: ZoneKind): { readonly zone: string; readonly zones: string } {
  const { pick } = useText();
  return { zone: pick(domainKindNoun(kind)), zones: pick(domainKindNoun(kind, 2)) };
}
