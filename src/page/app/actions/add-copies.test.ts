import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import * as client from '../../platform/jobs/client.ts';
import { precomputeCommand } from '../../platform/jobs/edits.ts';
import { mostHostsWithoutWorker } from '../../platform/react/long-edit.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { createDocumentStore } from '../../store/document-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { pasteText } from '../opening/paste-text.ts';
import { duplicateSelection, selectionAsClipboardText } from './clipboard.ts';

// A spy also reaches the modules that an earlier test file has loaded. `vi.mock` does not.
beforeEach(() => void vi.spyOn(client, 'runJob'));
afterEach(() => void vi.restoreAllMocks());

function withSelectedZone(workers: number) {
  const design = topology()
    .zones(2)
    .stacked(3, { in: ['zone-a'] });
  const before = design.workers(workers, { in: ['zone-a', 'zone-b'] }).build();
  const [document, session] = [createDocumentStore('design', before), createSessionStore()];
  session.getState().select(['zone-b']);
  return { document, session } as Workspace;
}

const pasteSelection = (workspace: Workspace) =>
  pasteText(workspace, selectionAsClipboardText(workspace)!);

describe.each([
  ['Duplicate', duplicateSelection],
  ['Paste', pasteSelection],
])('%s', (_, copy) => {
  it('edits a small design at once', () => {
    const workspace = withSelectedZone(2);
    void copy(workspace);
    expect(workspace.document.getState().topology.hosts).toHaveLength(6);
    expect(client.runJob).not.toHaveBeenCalled();
  });

  it('edits a large design with progress, selects the copy and is one undo step', async () => {
    vi.mocked(client.runJob).mockImplementation(
      async (_name, input) => precomputeCommand(structuredClone(input) as never) as never,
    );
    const workspace = withSelectedZone(mostHostsWithoutWorker);
    const { document, session } = workspace;
    const before = document.getState().topology;
    const done = copy(workspace);
    expect(session.getState().task).not.toBeNull();
    await done;
    const { hosts, failureDomains } = document.getState().topology;
    expect(hosts).toHaveLength(before.hosts.length + mostHostsWithoutWorker / 2);
    expect([...session.getState().selection]).toEqual([failureDomains[2]?.id]);
    document.getState().undo();
    expect(document.getState().topology).toBe(before);
  });
});
