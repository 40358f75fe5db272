import { usePreferences, useSession } from './workspace.tsx';

/** The number of rows that Hosts shows in blue for the chosen zip. */
export function useCountToFill(): number {
  const download = usePreferences((state) => state.download);
  return useSession(({ assessment }) => assessment?.toFill[download] ?? 0);
}
