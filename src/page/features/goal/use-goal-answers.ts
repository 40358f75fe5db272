import { useEffect, useState } from 'react';
import { goalOfDesign } from '../../../advice/goal/goal-of-design.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { dialogData } from '../../store/open-dialog.ts';
import type { GoalAnswers } from '../../store/session-store.ts';

/**
 * The answers of the dialog, and a function that changes them. They begin as the user last left them
 * for the open design, or else as the design has them.
 */
export function useGoalAnswers(): readonly [GoalAnswers, (patch: Partial<GoalAnswers>) => void] {
  const { document, session } = useWorkspace();
  const [first] = useState((): GoalAnswers => {
    const { designId, topology } = document.getState();
    const { goalAnswers: kept, dialog } = session.getState();
    const { goal, hostList } =
      kept?.designId === designId ? kept : { goal: goalOfDesign(topology), hostList: '' };
    const survive = dialogData(dialog, 'goal')?.survive ?? goal.survive;
    return { designId, goal: { ...goal, survive }, hostList };
  });
  const [answers, setAnswers] = useState(first);
  useEffect(() => {
    if (answers !== first) session.getState().set({ goalAnswers: answers });
  }, [answers, first, session]);
  return [answers, (patch) => setAnswers((now) => ({ ...now, ...patch }))];
}
