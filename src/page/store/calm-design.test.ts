import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { throttledTopologyStore, typingPause } from './calm-design.ts';
import { createDocumentStore, type DocumentStore } from './document-store.ts';

let document: DocumentStore;

const rename = (name: string, mergeKey?: string): void => {
  document
    .getState()
    .dispatch(
      { type: 'update-settings', part: 'metadata', patch: { name } },
      mergeKey === undefined ? {} : { mergeKey },
    );
};
const shownName = (): string => throttledTopologyStore(document).getState().metadata.name;

beforeEach(() => {
  vi.useFakeTimers();
  document = createDocumentStore('d', topology().build());
  throttledTopologyStore(document);
});
afterEach(() => vi.useRealTimers());

it('follows typing with pauses, and all else at once', () => {
  rename('a', 'name');
  expect(shownName()).toBe('a');
  rename('ab', 'name');
  rename('abc', 'name');
  expect(shownName()).toBe('a');
  vi.advanceTimersByTime(typingPause);
  expect(shownName()).toBe('abc');
  rename('abcd', 'name');
  rename('other');
  expect(shownName()).toBe('other');
});

it('follows the first undo at once, and the next ones with pauses', () => {
  for (const name of ['a', 'b', 'c']) rename(name);
  vi.advanceTimersByTime(typingPause);
  document.getState().undo();
  expect(shownName()).toBe('b');
  document.getState().undo();
  document.getState().redo();
  document.getState().undo();
  expect(shownName()).toBe('b');
  vi.advanceTimersByTime(typingPause);
  expect(shownName()).toBe('a');
});
