import { useEffect } from 'react';
import { useSession } from '../../platform/react/workspace.tsx';

/** Text fields and switches come first, because a list begins with buttons that remove values. */
const controls = ['input, textarea, [role=switch], [role=combobox]', 'button'];

/** Moves the focus to the property that was asked for. Its section is open already. */
export function useAskedSetting(): void {
  const asked = useSession((state) => state.askedSetting);
  const set = useSession((state) => state.set);
  useEffect(() => {
    if (asked === null) return;
    set({ askedSetting: null });
    const field = document.querySelector(`[data-property="${asked.part}.${asked.name}"]`);
    const control = controls
      .map((selector) => field?.querySelector<HTMLElement>(selector))
      .find((found) => found !== null && found !== undefined);
    // The header of the form would cover a field at the edge.
    (control ?? field?.firstElementChild)?.scrollIntoView({ block: 'center' });
    control?.focus({ preventScroll: true });
  }, [asked, set]);
}
