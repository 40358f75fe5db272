// @vitest-environment jsdom
import { act, type ReactElement } from 'react';
import { afterEach, expect, it, vi, type Mock } from 'vitest';
import { ConfirmDialog } from './confirm-dialog.tsx';
import { Dialog } from './dialog.tsx';
import { press, mount, type Mounted } from './testing/mount.ts';
import { KEEPS_ESCAPE } from './editing-target.ts';
import { TextField } from './text-field.tsx';
import { TooltipProvider } from './tooltip.tsx';

let page: Mounted;
afterEach(() => page.unmount());

function mountDialog(keepsEscape = false): Mock<() => void> {
  const onClose = vi.fn<() => void>();
  page = mount(
    <TooltipProvider>
      <Dialog onClose={onClose} title="Rename" description="In the whole design">
        <TextField label="Name" value="" onChange={() => {}} {...(keepsEscape && KEEPS_ESCAPE)} />
      </Dialog>
    </TooltipProvider>,
  );
  return onClose;
}

it('has a name and a description, and focuses its content first', () => {
  mountDialog();
  const dialog = page.get('[role=dialog]');
  const text = (attribute: string): string | null | undefined =>
    document.getElementById(dialog.getAttribute(attribute) ?? '')?.textContent;
  expect(text('aria-labelledby')).toBe('Rename');
  expect(text('aria-describedby')).toBe('In the whole design');
  expect(document.activeElement).toBe(page.get('input'));
});

it('closes on Escape', () => {
  const onClose = mountDialog();
  press(page.get('input'), 'Escape');
  expect(onClose).toHaveBeenCalledOnce();
});

it('hands the focus on to a dialog that takes its place, and back at the end', async () => {
  const opener = document.body.appendChild(document.createElement('button'));
  opener.focus();
  const show = (title: string): ReactElement => (
    <TooltipProvider>
      {title !== '' && (
        <Dialog key={title} onClose={() => {}} title={title}>
          <TextField label={title} value="" onChange={() => {}} />
        </Dialog>
      )}
    </TooltipProvider>
  );
  const settled = (): Promise<void> => act(() => new Promise<void>((done) => setTimeout(done)));
  page = mount(show('First'));
  page.rerender(show('Second'));
  await settled();
  expect(document.activeElement).toBe(page.get('input'));
  page.rerender(show(''));
  await settled();
  expect(document.activeElement).toBe(opener);
  opener.remove();
});

it('leaves Escape to a field that has a use for it', () => {
  const onClose = mountDialog(true);
  press(page.get('input'), 'Escape');
  expect(onClose).not.toHaveBeenCalled();
});

it('stays open for a click on a toast, and closes for a click outside', async () => {
  const onClose = mountDialog();
  const messages = document.body.appendChild(document.createElement('ol'));
  messages.setAttribute('aria-live', 'polite');
  const message = messages.appendChild(document.createElement('li'));
  message.addEventListener('click', () => message.remove());
  const pressOn = (target: HTMLElement): void => {
    for (const type of ['pointerdown', 'click'])
      act(() => void target.dispatchEvent(new MouseEvent(type, { bubbles: true })));
  };
  // Retry, because the dialog starts listening for outside clicks only in the next task.
  await vi.waitFor(
    () => {
      pressOn(document.body);
      expect(onClose).toHaveBeenCalled();
    },
    { timeout: 300_000 },
  );
  onClose.mockClear();
  pressOn(message);
  expect(onClose).not.toHaveBeenCalled();
  messages.remove();
});

it('adds no style element, as a strict content security policy requires', () => {
  const before = document.querySelectorAll('style').length;
  mountDialog();
  expect(document.querySelectorAll('style')).toHaveLength(before);
});

it.each([
  [true, 'Cancel'],
  [false, 'Delete'],
])('focuses the safe button (destructive: %s)', (destructive, focused) => {
  page = mount(
    <TooltipProvider>
      <ConfirmDialog
        open
        title="Delete?"
        text="It is gone then."
        confirmLabel="Delete"
        cancelLabel="Cancel"
        destructive={destructive}
        onConfirm={() => {}}
        onCancel={() => {}}
      />
    </TooltipProvider>,
  );
  expect(document.activeElement?.textContent).toBe(focused);
});
