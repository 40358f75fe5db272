import { useCallback, useMemo, useSyncExternalStore } from 'react';

/**
 * Whether a media query matches. Re-renders on a change, and memoises the `MediaQueryList`, which
 * is slow to create.
 */
export function useMedia(query: string): boolean {
  const list = useMemo(() => matchMedia(query), [query]);
  const follow = useCallback(
    (onChange: () => void) => {
      list.addEventListener('change', onChange);
      return () => list.removeEventListener('change', onChange);
    },
    [list],
  );
  const matches = (): boolean => list.matches;
  return useSyncExternalStore(follow, matches, matches);
}
