import { useEffect } from 'react';
import { useSession } from '../../platform/react/workspace.tsx';
import { folds } from '../../../verdict/diagnostics/diagnostic.ts';
import { groupHeadingKey, type Listed } from './problem-groups.ts';
import { panelMemory } from './panel-memory.ts';

/** Opens the problem that a click outside the panel has asked for. */
export function useRevealRequestedProblem(all: readonly Listed[]): void {
  const asked = useSession((state) => state.askedProblem);
  const set = useSession((state) => state.set);
  useEffect(() => {
    if (asked === null) return;
    set({ askedProblem: null });
    const ofRule = all.filter(({ diagnostic }) => diagnostic.rule === asked.rule);
    const found =
      ofRule.find(({ diagnostic }) => diagnostic.targets[0].id === asked.about) ?? ofRule[0];
    if (found === undefined) return;
    panelMemory.getState().set({
      open: found.key,
      severity: 'all',
      category: 'all',
      fixableOnly: false,
      query: '',
      closed: new Set(
        folds
          .filter((id) => id !== found.diagnostic.fold)
          .map((id) => groupHeadingKey({ by: 'fold', id })),
      ),
    });
    requestAnimationFrame(() =>
      document
        .querySelector(`[data-row="${CSS.escape(found.key)}"]`)
        ?.scrollIntoView({ block: 'nearest' }),
    );
  }, [asked, all, set]);
}
