// @vitest-environment jsdom
import { act, type ReactElement } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { click, mount, type Mounted } from './testing/mount.ts';
import { ToastProvider, useToasts, type Toast, type Toasts } from './toast.tsx';
import { TooltipProvider } from './tooltip.tsx';

let page: Mounted;
let toasts: Toasts;

function CaptureToasts({ take }: { take: (means: Toasts) => void }): null {
  take(useToasts());
  return null;
}

beforeEach(() => {
  vi.useFakeTimers();
  page = mount(
    <TooltipProvider>
      <ToastProvider label="Messages" dismissLabel="Dismiss">
        <CaptureToasts
          take={(means) => {
            toasts = means;
          }}
        />
      </ToastProvider>
    </TooltipProvider>,
  );
});
afterEach(() => {
  page.unmount();
  vi.useRealTimers();
});

const shownTitles = (): (string | null)[] => page.all('li p:first-child').map((p) => p.textContent);
const show = (toast: Toast): string => {
  let id = '';
  act(() => {
    id = toasts.show(toast);
  });
  return id;
};
const wait = (ms: number): void => act(() => void vi.advanceTimersByTime(ms));
/** Moves the pointer onto the toasts or away. jsdom has no layout, so the toasts are at x = 0. */
const pointAt = (what: 'toasts' | 'elsewhere'): void =>
  act(() => {
    const clientX = what === 'toasts' ? 0 : 100;
    dispatchEvent(new MouseEvent('pointermove', { clientX }));
  });

it('appears in an existing polite live region', () => {
  const region = page.get('[aria-live=polite]');
  show({ title: 'Saved', text: 'to your computer' });
  expect(region.textContent).toBe('Savedto your computer');
  expect(region.closest('section')?.getAttribute('aria-label')).toBe('Messages');
});

it('closes after a while, later with an action, or never', () => {
  show({ title: 'plain' });
  show({ title: 'undoable', action: { label: 'Undo', onSelect: () => {} } });
  show({ title: 'sticky', duration: 0 });
  wait(5999);
  expect(shownTitles()).toEqual(['plain', 'undoable', 'sticky']);
  wait(1);
  expect(shownTitles()).toEqual(['undoable', 'sticky']);
  wait(4000);
  expect(shownTitles()).toEqual(['sticky']);
  wait(3_600_000);
  expect(shownTitles()).toEqual(['sticky']);
});

it('pauses its timer while the pointer is on it', () => {
  show({ title: 'Saved' });
  wait(4000);
  pointAt('toasts');
  wait(60_000);
  expect(shownTitles()).toEqual(['Saved']);
  pointAt('elsewhere');
  wait(1999);
  expect(shownTitles()).toEqual(['Saved']);
  wait(1);
  expect(shownTitles()).toEqual([]);
});

it('restarts the timer for a new toast after one closed under the pointer', () => {
  show({ title: 'first' });
  pointAt('toasts');
  click(page.get('[aria-label=Dismiss]'));
  show({ title: 'second' });
  wait(6000);
  expect(shownTitles()).toEqual([]);
});

it('runs its action once and closes', () => {
  const onSelect = vi.fn<() => void>();
  show({ title: 'Deleted', action: { label: 'Undo', onSelect } });
  click(page.get('li button'));
  expect(onSelect).toHaveBeenCalledOnce();
  expect(shownTitles()).toEqual([]);
});

it('replaces a toast with the same id and restarts its timer', () => {
  show({ id: 'save', title: 'Saving' });
  wait(5000);
  expect(show({ id: 'save', title: 'Saved' })).toBe('save');
  wait(5000);
  expect(shownTitles()).toEqual(['Saved']);
});

it('keeps at most four', () => {
  for (const title of ['a', 'b', 'c', 'd', 'e']) show({ title });
  expect(shownTitles()).toEqual(['b', 'c', 'd', 'e']);
});

it('reports a missing provider', () => {
  const Lone = (): ReactElement => {
    useToasts();
    return <p />;
  };
  const quiet = vi.spyOn(console, 'error').mockImplementation(() => {});
  expect(() => mount(<Lone />)).toThrow('ToastProvider');
  quiet.mockRestore();
});
