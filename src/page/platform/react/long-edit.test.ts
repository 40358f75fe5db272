import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { planReplaceWord } from '../../../design/commands/series/replace-word.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import * as client from '../jobs/client.ts';
import { planLayerChange, precomputeCommand, precomputeLayerChange } from '../jobs/edits.ts';
import { mostHostsWithoutWorker, runLongEdit } from './long-edit.ts';

// A spy also reaches the modules that an earlier test file has loaded. `vi.mock` does not.
beforeEach(() => void vi.spyOn(client, 'runJob'));
afterEach(() => void vi.restoreAllMocks());

/** Starts to replace a word in a design. The job ends with `finish`, or when it is cancelled. */
function startReplacing(workers: number) {
  const before = topology().stacked(3).workers(workers).build();
  const document = createDocumentStore('design', before);
  const session = createSessionStore();
  const { command } = planReplaceWord(indexTopology(before), { from: 'master', to: 'cp' });
  const input = { topology: before, command };
  const job = Promise.withResolvers<ReturnType<typeof precomputeCommand>>();
  vi.mocked(client.runJob).mockImplementation((_name, _input, options) => {
    options?.signal?.addEventListener('abort', () => job.reject(new Error('cancelled')));
    return job.promise as never;
  });
  const done = runLongEdit(
    { document, session },
    {
      job: 'command',
      input,
      planHere: () => command,
      apply: (planned) => void document.getState().dispatch(planned),
    },
  );
  const finish = (): Promise<void> => {
    job.resolve(structuredClone(precomputeCommand(input)));
    return done;
  };
  const notices = () => session.getState().notices.map((each) => renderMessage(each.message, 'en'));
  return { before, document, session, job, done, finish, notices };
}

it('edits a small design at once', () => {
  const { document } = startReplacing(2);
  expect(document.getState().topology.hosts[0]?.name).toBe('cp-1');
  expect(client.runJob).not.toHaveBeenCalled();
});

it('edits a large design with progress, as one undo step', async () => {
  const { before, document, session, finish } = startReplacing(mostHostsWithoutWorker);
  expect(session.getState().task).not.toBeNull();
  await finish();
  expect(session.getState().task).toBeNull();
  expect(document.getState().topology.hosts[0]?.name).toBe('cp-1');
  document.getState().undo();
  expect(document.getState().topology).toBe(before);
});

it('never applies the result for a design that has changed meanwhile', async () => {
  const { before, document, finish, notices } = startReplacing(mostHostsWithoutWorker);
  document.getState().dispatch({ type: 'rename', id: before.hosts.at(-1)!.id, name: 'other' });
  const edited = document.getState().topology;
  await finish();
  expect(document.getState().topology).toBe(edited);
  expect(notices()).toEqual([expect.stringContaining('not applied')]);
});

it('reports a failed job, but not a cancelled one', async () => {
  const cancelled = startReplacing(mostHostsWithoutWorker);
  cancelled.session.getState().task?.stop();
  await cancelled.done;
  expect(cancelled.notices()).toEqual([]);

  const failed = startReplacing(mostHostsWithoutWorker);
  failed.job.reject(new Error('no memory'));
  await failed.done;
  expect(failed.notices()).toEqual([expect.stringContaining('no memory')]);
});

it.each(['zone-like', 'more-masters', 'external-etcd'] as const)(
  'the job for %s gives the same design and undo step as the page',
  (id) => {
    const zones = { in: ['zone-a', 'zone-b', 'zone-c'] };
    const design = topology().zones(3).stacked(3, zones).loadBalancers(2, zones);
    const input = {
      topology: design.vip('10.0.0.250').workers(6, zones).build(),
      id,
      selection: [],
    };
    const [here, inWorker] = [planLayerChange, precomputeLayerChange].map((plan) => {
      const document = createDocumentStore('design', input.topology);
      expect(document.getState().dispatch(structuredClone(plan(input)!)).ok).toBe(true);
      return { after: document.getState().topology, label: document.getState().undo() };
    });
    expect(inWorker).toEqual(here);
  },
);
