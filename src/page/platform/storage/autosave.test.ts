// @vitest-environment jsdom
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import { emptyTopology } from '../../../design/model/topology.ts';
import { writeDocument } from '../../../design/persistence/write-document.ts';
import { autosaveDelay, retryDelay } from './autosave.ts';
import { readStoredDesign } from './stored-design.ts';
import {
  closePages,
  renameIn,
  designNameIn,
  openAutosavingPage,
  Shared,
  waitForAutosave,
} from './testing/autosaving-pages.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  closePages();
  vi.useRealTimers();
});

describe('one tab', () => {
  it('saves the first edit at once, the following ones after a pause, and later ones over them', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    renameIn(page, 'first');
    await vi.advanceTimersByTimeAsync(0);
    expect(shared.names()).toEqual(['first']);
    renameIn(page, 'fir');
    await vi.advanceTimersByTimeAsync(autosaveDelay / 2);
    expect(shared.names()).toEqual(['first']);
    await waitForAutosave();
    expect(shared.names()).toEqual(['fir']);
    renameIn(page, 'second');
    // Two overlapping writes from one page must not count as a conflict.
    const first = page.autosave.flush();
    renameIn(page, 'third');
    await Promise.all([first, page.autosave.flush()]);
    expect(shared.names()).toEqual(['third']);
    expect(page.parted).toEqual([]);
    expect(page.states.at(-1)).toBe('saved');
  });

  it('reports a failure, and continues once there is space', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    shared.full = true;
    renameIn(page, 'lost?');
    await waitForAutosave();
    expect(page.states.at(-1)).toBe('failed');
    shared.full = false;
    renameIn(page, 'kept');
    await waitForAutosave();
    expect(shared.names()).toEqual(['kept']);
    expect([page.states.at(-1), page.parted]).toEqual(['saved', []]);
  });

  it('saves without another edit once there is space', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    shared.full = true;
    renameIn(page, 'waiting');
    await vi.advanceTimersByTimeAsync(3 * retryDelay);
    expect(page.states.at(-1)).toBe('failed');
    shared.full = false;
    await vi.advanceTimersByTimeAsync(retryDelay);
    expect(shared.names()).toEqual(['waiting']);
    expect([page.states.at(-1), page.autosave.losesEdits()]).toEqual(['saved', false]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('knows if closing the page would lose edits', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    const { losesEdits } = page.autosave;
    renameIn(page, 'pending');
    expect(losesEdits()).toBe(false);
    shared.full = true;
    expect(losesEdits()).toBe(true);
    await waitForAutosave();
    expect(losesEdits()).toBe(true);
    shared.full = false;
    renameIn(page, 'saved');
    await waitForAutosave();
    expect(losesEdits()).toBe(false);
  });

  it('loses nothing if a design was opened and not edited', async () => {
    const shared = new Shared();
    shared.full = true;
    const page = openAutosavingPage(shared.page());
    page.store.getState().open('two', emptyTopology('a template'));
    await waitForAutosave();
    expect([page.states.at(-1), page.autosave.losesEdits()]).toEqual(['failed', false]);
  });

  it('saves at once when the page closes, including pending edits', () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    renameIn(page, 'edited');
    void page.autosave.flush();
    renameIn(page, 'and left');
    dispatchEvent(new Event('pagehide'));
    expect(shared.names()).toEqual(['and left']);
  });

  it('stays unsaved during the next edit, and tries again when the page closes', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    shared.full = true;
    renameIn(page, 'first');
    await waitForAutosave();
    renameIn(page, 'second');
    expect(page.states.at(-1)).toBe('failed');
    await waitForAutosave();
    shared.full = false;
    dispatchEvent(new Event('pagehide'));
    expect(shared.names()).toEqual(['second']);
  });

  it('keeps an edit whose save fails after another design was opened', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    shared.full = true;
    renameIn(page, 'left');
    page.store.getState().open('two', emptyTopology('next'));
    await waitForAutosave();
    expect(page.states).toContain('left unsaved');
    shared.full = false;
    await vi.advanceTimersByTimeAsync(retryDelay);
    expect(shared.names()).toEqual(['left', 'next']);
  });

  it('saves what a field hands over only when it loses the focus', () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    const field = document.body.appendChild(document.createElement('input'));
    field.addEventListener('blur', () => renameIn(page, 'typed'));
    field.focus();
    dispatchEvent(new Event('pagehide'));
    field.remove();
    expect(shared.names()).toEqual(['typed']);
  });

  it('saves the last edit of a design before another one is opened', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    renameIn(page, 'left');
    page.store.getState().open('two', emptyTopology('next'));
    await waitForAutosave();
    expect(shared.names()).toEqual(['left', 'next']);
  });

  it('saves a new design only after its first edit', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page(), 'one', 'old');
    page.store.getState().open('new', blankTopology());
    await waitForAutosave();
    expect([shared.names(), page.states.at(-1)]).toEqual([[], 'saved']);
    page.store.getState().open('newer', blankTopology());
    dispatchEvent(new Event('pagehide'));
    expect(shared.names()).toEqual([]);
    renameIn(page, 'named');
    page.store.getState().undo();
    await waitForAutosave();
    expect(shared.names()).toEqual(['untitled']);
  });

  it('accepts a design in the format of an older version', async () => {
    const shared = new Shared();
    const text = writeDocument(emptyTopology('start'));
    const stored = { id: 'one', name: 'start', savedAt: 0, text };
    shared.records.set('one', stored);
    const reading = await readStoredDesign(stored);
    const page = openAutosavingPage(shared.page(), 'two');
    if (reading.ok) page.store.getState().open('one', reading.topology);
    renameIn(page, 'edited');
    await waitForAutosave();
    expect([shared.names(), page.parted]).toEqual([['edited'], []]);
  });

  it('continues when the browser restores the closed page', async () => {
    const shared = new Shared();
    const page = openAutosavingPage(shared.page());
    renameIn(page, 'left');
    dispatchEvent(new Event('pagehide'));
    renameIn(page, 'back');
    await waitForAutosave();
    expect([shared.names(), page.parted]).toEqual([['back'], []]);
  });
});

describe('two tabs with the same design', () => {
  it('follow each other while only one is edited', async () => {
    const shared = new Shared();
    const [a, b] = [openAutosavingPage(shared.page()), openAutosavingPage(shared.page())];
    renameIn(a, 'by a');
    await waitForAutosave();
    expect([designNameIn(b), b.followed]).toEqual(['by a', 1]);
    renameIn(a, 'by a again');
    await waitForAutosave();
    // The other tab's changes can be undone here as one step, even after that tab was closed.
    expect(b.store.getState().history.past).toHaveLength(1);
    b.store.getState().undo();
    await waitForAutosave();
    expect([designNameIn(a), designNameIn(b)]).toEqual(['start', 'start']);
    renameIn(b, 'by b');
    await waitForAutosave();
    expect([designNameIn(a), a.followed]).toEqual(['by b', 2]);
    // A change from another tab is not saved again, or the tabs would trigger each other forever.
    await waitForAutosave();
    expect([a.followed, b.followed, shared.records.size]).toEqual([2, 2, 1]);
  });

  it('keep both states if both are edited at once', async () => {
    const shared = new Shared();
    const [a, b] = [openAutosavingPage(shared.page()), openAutosavingPage(shared.page())];
    renameIn(a, 'by a');
    renameIn(b, 'by b');
    await waitForAutosave();
    expect(shared.names()).toEqual(['by a', 'by b']);
    expect([designNameIn(a), designNameIn(b)]).toEqual(['by a', 'by b']);
    expect([a.parted, b.parted]).toEqual([[], ['by a']]);
    expect(b.store.getState().designId).not.toBe('one');
    expect(b.store.getState().history.past).toHaveLength(1);
    // From now on they are two designs.
    renameIn(a, 'a again');
    renameIn(b, 'b again');
    await waitForAutosave();
    expect(shared.names()).toEqual(['a again', 'b again']);
  });

  it('keep both states if one tab missed a change', async () => {
    const shared = new Shared();
    const [a, b] = [
      openAutosavingPage(shared.page()),
      openAutosavingPage(shared.page({ deaf: true })),
    ];
    renameIn(a, 'by a');
    await waitForAutosave();
    expect(designNameIn(b)).toBe('start');
    renameIn(b, 'by b');
    await waitForAutosave();
    expect(shared.names()).toEqual(['by a', 'by b']);
    expect(b.parted).toEqual(['by a']);
  });

  it('keep both states if neither could be saved at first', async () => {
    const shared = new Shared();
    const [a, b] = [openAutosavingPage(shared.page()), openAutosavingPage(shared.page())];
    shared.full = true;
    renameIn(a, 'by a');
    await waitForAutosave();
    renameIn(b, 'by b');
    await waitForAutosave();
    shared.full = false;
    await vi.advanceTimersByTimeAsync(retryDelay);
    expect([designNameIn(a), designNameIn(b), shared.names()]).toEqual([
      'by a',
      'by b',
      ['by a', 'by b'],
    ]);
    expect([a.parted, b.parted]).toEqual([[], ['by a']]);
  });

  it('follow each other if one could not save, but has no edits', async () => {
    const shared = new Shared();
    const [a, b] = [openAutosavingPage(shared.page()), openAutosavingPage(shared.page(), 'two')];
    shared.full = true;
    b.store.getState().open('one', emptyTopology('start'));
    await waitForAutosave();
    shared.full = false;
    renameIn(a, 'by a');
    await vi.advanceTimersByTimeAsync(retryDelay);
    expect([designNameIn(b), b.states.at(-1), shared.names()]).toEqual(['by a', 'saved', ['by a']]);
  });

  it('report a conflict only after its copy is saved', async () => {
    const shared = new Shared();
    const [a, b] = [
      openAutosavingPage(shared.page()),
      openAutosavingPage(shared.page({ deaf: true })),
    ];
    renameIn(a, 'by a');
    await waitForAutosave();
    shared.full = true;
    renameIn(b, 'by b');
    await waitForAutosave();
    expect([b.parted, b.states.at(-1)]).toEqual([[], 'failed']);
    shared.full = false;
    await vi.advanceTimersByTimeAsync(retryDelay);
    expect([b.parted, shared.names()]).toEqual([['by a'], ['by a', 'by b']]);
  });

  it('keep both states if one opens another design right after its edit', async () => {
    const shared = new Shared();
    const [a, b] = [openAutosavingPage(shared.page()), openAutosavingPage(shared.page())];
    renameIn(a, 'by a');
    renameIn(b, 'by b');
    void a.autosave.flush();
    b.store.getState().open('two', emptyTopology('next'));
    await waitForAutosave();
    expect(shared.names()).toEqual(['by a', 'by b', 'next']);
  });

  it('report a deletion in the other tab, which the next edit reverts', async () => {
    const shared = new Shared();
    const [page, other] = [openAutosavingPage(shared.page()), shared.page()];
    renameIn(page, 'mine');
    await waitForAutosave();
    await other.change('one', (design) => ({ ...design, trashedAt: 1 }));
    await waitForAutosave();
    expect([designNameIn(page), page.removed]).toEqual(['mine', [false]]);
    renameIn(page, 'back');
    await waitForAutosave();
    expect(shared.records.get('one')).not.toHaveProperty('trashedAt');
    await other.remove(['one']);
    await waitForAutosave();
    expect(page.removed).toEqual([false, true]);
    renameIn(page, 'back again');
    await waitForAutosave();
    expect([shared.names(), page.parted]).toEqual([['back again'], []]);
  });

  it('ignore the deletion of a design that is no longer open', async () => {
    const shared = new Shared();
    const [page, other] = [openAutosavingPage(shared.page()), shared.page()];
    renameIn(page, 'mine');
    await waitForAutosave();
    // The design is trashed and this page opens another one before it learns of that.
    void other.change('one', (design) => ({ ...design, trashedAt: 1 }));
    page.store.getState().open('two', emptyTopology('another'));
    await waitForAutosave();
    expect(page.removed).toEqual([]);
  });

  it('ignore each other if their designs differ', async () => {
    const shared = new Shared();
    const [a, b] = [
      openAutosavingPage(shared.page()),
      openAutosavingPage(shared.page(), 'two', 'other'),
    ];
    renameIn(a, 'by a');
    await waitForAutosave();
    expect([designNameIn(b), b.followed]).toEqual(['other', 0]);
  });
});
