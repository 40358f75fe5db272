import { expect, it } from 'vitest';
import { createDocumentStore } from '../../store/document-store.ts';
import { shownPanel } from '../../store/open-panel.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { panels } from './panels.ts';

const workspace = () => ({
  document: createDocumentStore('one', topology().stacked(3).build()),
  session: createSessionStore(),
  preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
  openDesign: () => undefined,
});

it('shows one panel at a time, also instead of the inspector, and closes it again', async () => {
  const page = workspace();
  const shown = () => shownPanel(page.session.getState());
  page.session.getState().select(['host-m1']);
  expect(shown()).toBe('inspector');
  await panels['show-hosts'].run(page);
  await panels['show-settings'].run(page);
  expect(shown()).toBe('settings');
  await panels['show-settings'].run(page);
  expect(shown()).toBeNull();
});
