import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { throttledTopologyStore, heldUndoPause } from './calm-design.ts';
import { createDocumentStore, type DocumentStore } from './document-store.ts';

let document: DocumentStore;

const rename = (name: string): void => {
  document.getState().dispatch({ type: 'update-settings', part: 'metadata', patch: { name } });
};
const shownName = (): string => throttledTopologyStore(document).getState().metadata.name;

beforeEach(() => {
  vi.useFakeTimers();
  document = createDocumentStore('d', topology().build());
  throttledTopologyStore(document);
});
afterEach(() => vi.useRealTimers());

it('follows every edit at once', () => {
  rename('a');
  rename('b');
  expect(shownName()).toBe('b');
});

it('follows the first undo at once, and the next ones with pauses', () => {
  for (const name of ['a', 'b', 'c']) rename(name);
  vi.advanceTimersByTime(heldUndoPause);
  document.getState().undo();
  expect(shownName()).toBe('b');
  document.getState().undo();
  document.getState().redo();
  document.getState().undo();
  expect(shownName()).toBe('b');
  vi.advanceTimersByTime(heldUndoPause);
  expect(shownName()).toBe('a');
});
