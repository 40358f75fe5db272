import type { ReactNode } from 'react';
import { onTestFinished, vi } from 'vitest';
import type { Topology } from '../../../design/model/topology.ts';
import { WorkspaceProvider, type Workspace } from '../../platform/react/workspace.tsx';
import { createDocumentStore, type DocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore, type SessionStore } from '../../store/session-store.ts';
import { mount, type Mounted } from '../../ui/testing/mount.ts';
import { TooltipProvider } from '../../ui/tooltip.tsx';

/** A rendered part of the page, with the design that it edits. */
export interface ShownPart extends Mounted {
  readonly document: DocumentStore;
  readonly session: SessionStore;
  /** The current design. */
  readonly now: () => Topology;
}

/** Shows a part of the page in English until the end of the test. */
export function showInWorkspace(
  design: Topology,
  part: (document: Topology) => ReactNode,
): ShownPart {
  // jsdom has no media queries.
  vi.stubGlobal('matchMedia', () => ({
    matches: false,
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
  }));
  const document = createDocumentStore('one', design);
  const workspace: Workspace = {
    document,
    session: createSessionStore(),
    preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
    openDesign: () => undefined,
  };
  const page = mount(
    <WorkspaceProvider workspace={workspace}>
      <TooltipProvider>{part(design)}</TooltipProvider>
    </WorkspaceProvider>,
  );
  onTestFinished(page.unmount);
  return { ...page, document, session: workspace.session, now: () => document.getState().topology };
}
