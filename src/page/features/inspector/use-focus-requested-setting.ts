import { useEffect } from 'react';
import { useSession } from '../../platform/react/workspace.tsx';

/**
 * Selectors for the control to focus, in order of preference. Buttons come last, because the first
 * ones in a list field remove values.
 */
const controls = ['input, textarea, [role=switch], [role=combobox]', 'button'];

/** Focuses the field named by `session.askedSetting`. Its section is already expanded. */
export function useFocusRequestedSetting(): void {
  const asked = useSession((state) => state.askedSetting);
  const set = useSession((state) => state.set);
  useEffect(() => {
    if (asked === null) return;
    set({ askedSetting: null });
    const field = document.querySelector(`[data-property="${asked.part}.${asked.name}"]`);
    const control = controls
      .map((selector) => field?.querySelector<HTMLElement>(selector))
      .find((found) => found !== null && found !== undefined);
    // Centres the field, because the header of the form would cover it at the top edge.
    (control ?? field?.firstElementChild)?.scrollIntoView({ block: 'center' });
    control?.focus({ preventScroll: true });
    // The name of a new service is there to be typed over.
    if (asked.part === 'service' && control instanceof HTMLInputElement) control.select();
  }, [asked, set]);
}
