// @vitest-environment jsdom
import { act } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { mount, type Mounted } from './testing/mount.ts';
import { Tooltip, TooltipProvider } from './tooltip.tsx';

let page: Mounted;
afterEach(() => page.unmount());

it.each([
  ['Undo', null],
  ['There is nothing to undo', expect.any(String)],
])('describes a button unless it repeats the name: %s', (content, description) => {
  page = mount(
    <TooltipProvider>
      <input aria-label="Name" />
      <Tooltip content={content}>
        <button type="button" aria-label="Undo" />
      </Tooltip>
    </TooltipProvider>,
  );
  const button = page.get('button');
  vi.spyOn(button, 'matches').mockReturnValue(true);
  page.get('input').focus();
  act(() => button.focus());
  expect(button.getAttribute('aria-describedby')).toEqual(description);
});
