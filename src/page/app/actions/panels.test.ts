import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { panels } from './panels.ts';

let narrow = false;
beforeEach(() => {
  narrow = false;
  vi.stubGlobal('matchMedia', () => ({
    get matches() {
      return narrow;
    },
  }));
});
afterEach(() => vi.unstubAllGlobals());

const workspace = () => ({
  document: createDocumentStore('one', topology().stacked(3).build()),
  session: createSessionStore(),
  preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
  openDesign: () => undefined,
});

it.each([false, true])(
  'shows the settings whatever is selected, and closes them (narrow: %s)',
  (is) => {
    narrow = is;
    const page = workspace();
    const { isChecked, run } = panels['show-settings'];
    page.session.getState().select(['host-m1']);
    expect(isChecked(page)).toBe(false);
    run(page);
    expect(page.session.getState().selection.size).toBe(0);
    expect(isChecked(page)).toBe(true);
    run(page);
    expect(isChecked(page)).toBe(false);
  },
);

it('returns from the settings to the panel that was open', () => {
  const page = workspace();
  page.session.getState().set({ panel: 'analysis' });
  const { isChecked, run } = panels['show-settings'];
  run(page);
  expect(panels['show-analysis'].isChecked?.(page)).toBe(false);
  run(page);
  expect(isChecked(page)).toBe(false);
  expect(panels['show-analysis'].isChecked?.(page)).toBe(true);
});
