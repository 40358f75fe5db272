import { useEffect, useState } from 'react';
import { isEditingText } from '../../ui/editing-target.ts';

/** Whether the space bar is down. A drag then moves the view, also if it starts on a shape. */
export function useSpaceKey(): boolean {
  const [isDown, setDown] = useState(false);
  useEffect(() => {
    const given = new AbortController();
    const options = { capture: true, signal: given.signal };
    const release = (): void => setDown(false);
    const press = (event: KeyboardEvent): void => {
      if (event.key === ' ' && !isEditingText(event)) setDown(true);
    };
    addEventListener('keydown', press, options);
    addEventListener('keyup', (event) => event.key === ' ' && release(), options);
    addEventListener('blur', release, options);
    return () => given.abort();
  }, []);
  return isDown;
}
