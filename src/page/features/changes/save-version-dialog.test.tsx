// @vitest-environment jsdom
import { act } from 'react';
import { afterEach, expect, it } from 'vitest';
import { emptyTopology } from '../../../design/model/topology.ts';
import { WorkspaceProvider } from '../../platform/react/workspace.tsx';
import type { StoredVersion, VersionStorage } from '../../platform/storage/version-storage.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { mount, type, type Mounted } from '../../ui/testing/mount.ts';
import { TooltipProvider } from '../../ui/tooltip.tsx';
import { SaveVersionDialog } from './save-version-dialog.tsx';

let page: Mounted | undefined;
afterEach(() => page?.unmount());

it('keeps a name that is being typed when the suggestion arrives', async () => {
  let answer: (versions: StoredVersion[]) => void = () => undefined;
  const listing = new Promise<StoredVersion[]>((resolve) => (answer = resolve));
  const storage: Partial<VersionStorage> = { list: () => listing };
  const workspace = {
    document: createDocumentStore('one', emptyTopology('design')),
    session: createSessionStore(),
    preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
    openDesign: () => undefined,
  };
  page = mount(
    <WorkspaceProvider workspace={workspace}>
      <TooltipProvider>
        <SaveVersionDialog versions={storage as VersionStorage} />
      </TooltipProvider>
    </WorkspaceProvider>,
  );
  const field = page.get('input') as HTMLInputElement;
  type(field, 'be');
  await act(async () => {
    answer([]);
    await listing;
  });
  expect([field.value, field.selectionStart, field.selectionEnd]).toEqual(['be', 2, 2]);
});
