// @vitest-environment jsdom
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { emptyTopology } from '../../../design/model/topology.ts';
import { autosaveDelay, retryDelay } from './autosave.ts';
import {
  closePages,
  renameIn,
  designNameIn,
  openAutosavingPage,
  Shared,
} from './testing/autosaving-pages.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  closePages();
  vi.useRealTimers();
});

it('stores every edit of two tabs in the end, whenever the storage is full', async () => {
  const tab = fc.constantFrom(0, 1);
  const event = fc.oneof(
    { weight: 3, arbitrary: fc.record({ edits: tab }) },
    { weight: 1, arbitrary: fc.record({ leaves: tab }) },
    { weight: 2, arbitrary: fc.record({ full: fc.boolean() }) },
    { weight: 3, arbitrary: fc.record({ waits: fc.constantFrom(0, autosaveDelay, retryDelay) }) },
  );
  await fc.assert(
    fc.asyncProperty(fc.array(event, { minLength: 4, maxLength: 16 }), async (events) => {
      const shared = new Shared();
      const tabs = [openAutosavingPage(shared.page()), openAutosavingPage(shared.page())];
      const marks: string[] = [];
      for (const [at, each] of events.entries()) {
        if ('full' in each) shared.full = each.full;
        else if ('waits' in each) await vi.advanceTimersByTimeAsync(each.waits);
        else if ('edits' in each) {
          // Each edit adds a mark to the name, so a name shows all the edits that it contains.
          marks.push(`(${at})`);
          renameIn(tabs[each.edits]!, `${designNameIn(tabs[each.edits]!)}(${at})`);
        } else if (tabs[each.leaves]!.states.at(-1) !== 'failed') {
          // While saving fails, `mayLeaveDesign` asks first.
          tabs[each.leaves]!.store.getState().open(`other ${at}`, emptyTopology('other'));
        }
      }
      shared.full = false;
      await vi.advanceTimersByTimeAsync(2 * retryDelay);
      closePages();
      expect(marks.filter((mark) => !shared.names().join().includes(mark))).toEqual([]);
    }),
    { numRuns: Math.max(300, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});
