// @vitest-environment jsdom
import { afterEach, describe, expect, it, vi } from 'vitest';
import { emptyTopology } from '../../../design/model/topology.ts';
import type { Action } from '../../platform/react/actions.tsx';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { handleShortcut, matchesShortcut, type KeyPress } from './shortcuts.ts';

const press = (key: string, held: Partial<KeyPress> = {}): KeyPress => ({
  key,
  code: '',
  ctrlKey: false,
  metaKey: false,
  shiftKey: false,
  altKey: false,
  ...held,
});

describe('matchesShortcut', () => {
  it('uses Ctrl or Cmd for Mod, depending on the platform', () => {
    expect(matchesShortcut(press('z', { ctrlKey: true }), 'Mod+Z', false)).toBe(true);
    expect(matchesShortcut(press('z', { metaKey: true }), 'Mod+Z', true)).toBe(true);
    expect(matchesShortcut(press('z', { ctrlKey: true }), 'Mod+Z', true)).toBe(false);
    expect(matchesShortcut(press('z'), 'Mod+Z', false)).toBe(false);
  });

  it('distinguishes undo and redo by Shift', () => {
    const shifted = press('Z', { ctrlKey: true, shiftKey: true });
    expect(matchesShortcut(shifted, 'Mod+Shift+Z', false)).toBe(true);
    expect(matchesShortcut(shifted, 'Mod+Z', false)).toBe(false);
  });

  it('finds characters in any keyboard layout', () => {
    expect(matchesShortcut(press('?', { shiftKey: true }), '?', false)).toBe(true);
    expect(matchesShortcut(press('+', { ctrlKey: true, shiftKey: true }), 'Mod++', false)).toBe(
      true,
    );
    expect(matchesShortcut(press('=', { ctrlKey: true }), 'Mod+=', false)).toBe(true);
  });

  it('finds Ctrl+Z by its position only if the layout has no Latin letter there', () => {
    const held = { code: 'KeyZ', ctrlKey: true };
    expect(matchesShortcut(press('я', held), 'Mod+Z', false)).toBe(true);
    expect(matchesShortcut(press('y', held), 'Mod+Z', false)).toBe(false);
    expect(matchesShortcut(press(';', held), 'Mod+Z', false)).toBe(false);
  });

  it('compares digits by key code, because Shift changes the character', () => {
    const shifted = press('!', { code: 'Digit1', shiftKey: true });
    expect(matchesShortcut(shifted, 'Shift+1', false)).toBe(true);
    expect(matchesShortcut(shifted, '1', false)).toBe(false);
    // A French keyboard has the digits on Shift.
    expect(matchesShortcut(press('&', { code: 'Digit1' }), '1', false)).toBe(true);
  });

  it('requires the exact modifiers for a named key', () => {
    expect(matchesShortcut(press('Delete'), 'Delete', false)).toBe(true);
    expect(matchesShortcut(press('Delete', { shiftKey: true }), 'Delete', false)).toBe(false);
  });
});

const emptyWorkspace = (): Workspace => ({
  document: createDocumentStore('one', emptyTopology('one')),
  session: createSessionStore(),
  preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
  openDesign: () => undefined,
});

describe('handleShortcut', () => {
  // Clear the DOM, because test files share it.
  afterEach(() => document.body.replaceChildren());

  it("runs no action in a dialog, and blocks the browser's shortcuts", () => {
    document.body.innerHTML = '<div role="dialog"><input></div>';
    const field = document.querySelector('input');
    const run = vi.fn<Action['run']>();
    const actions = [
      { id: 'save-file', group: 'design', shortcuts: ['Mod+S'], worksInText: true, run },
    ] as const;
    const workspace = emptyWorkspace();
    const hit = (key: string): boolean => {
      const event = new KeyboardEvent('keydown', { key, ctrlKey: true, cancelable: true });
      field?.dispatchEvent(event);
      handleShortcut(event, actions, workspace, false, () => '');
      return event.defaultPrevented;
    };
    expect(hit('s')).toBe(true);
    expect(hit('a')).toBe(false);
    expect(run).not.toHaveBeenCalled();
  });

  it('runs no action while a dialog is loading', () => {
    const workspace = emptyWorkspace();
    const run = vi.fn<Action['run']>();
    const actions = [{ id: 'ungroup', group: 'arrange', shortcuts: ['L'], run }] as const;
    const hit = (): void =>
      handleShortcut(
        new KeyboardEvent('keydown', { key: 'l' }),
        actions,
        workspace,
        false,
        () => '',
      );
    workspace.session.getState().set({ dialog: { id: 'commands' } });
    hit();
    expect(run).not.toHaveBeenCalled();
    workspace.session.getState().set({ dialog: null });
    hit();
    expect(run).toHaveBeenCalledOnce();
  });
});
