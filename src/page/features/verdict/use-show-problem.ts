import type { Stop } from '../../../verdict/conditions/stops.ts';
import { useSession } from '../../platform/react/workspace.tsx';

/** Returns a function that opens a problem in its panel. */
export function useShowProblem(): (problem: Pick<Stop, 'rule' | 'about'>) => void {
  const set = useSession((state) => state.set);
  return ({ rule, about }) => set({ panel: 'problems', askedProblem: { rule, about } });
}
