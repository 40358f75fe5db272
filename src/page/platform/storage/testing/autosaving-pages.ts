import { vi } from 'vitest';
import type { Command } from '../../../../design/commands/command.ts';
import { emptyTopology } from '../../../../design/model/topology.ts';
import { createDocumentStore, type DocumentStore } from '../../../store/document-store.ts';
import { autosaveDelay, startAutosave, type Autosave } from '../autosave.ts';
import type { DesignStorage } from '../design-storage.ts';
import type { StoredDesign } from '../stored-design.ts';
import { recoverDesign, type UnsavedDesign } from '../unsaved-designs.ts';

/** The storage of one browser, shared by several pages. */
export class Shared {
  readonly records = new Map<string, StoredDesign>();
  readonly #pages: ((id: string) => void)[] = [];
  readonly #stash: UnsavedDesign[] = [];
  #copies = 0;
  full = false;

  page({ deaf = false } = {}): DesignStorage {
    const own: ((id: string) => void)[] = [];
    const put = (design: StoredDesign): void => {
      if (this.full) throw new DOMException('full', 'QuotaExceededError');
      this.records.set(design.id, design);
      for (const listener of this.#pages) if (!own.includes(listener)) listener(design.id);
    };
    const storage: Partial<DesignStorage> = {
      save: async (design, over) => {
        await Promise.resolve();
        const kept = this.records.get(design.id);
        if (kept !== undefined && kept.text !== design.text && !over.has(kept.text)) return kept;
        put(design);
        return undefined;
      },
      saveAtOnce: (design) => Promise.resolve(put(design)),
      canSaveAtOnce: () => !this.full,
      saveLater: (design, over) => {
        this.#stash.push({ key: `copy ${(this.#copies += 1)}`, design, over: [...over] });
        return storage.recover!();
      },
      recover: async () => {
        await Promise.resolve();
        while (this.#stash[0] !== undefined) {
          const design = recoverDesign(this.#stash[0], this.records.get(this.#stash[0].design.id));
          if (design !== undefined) put(design);
          this.#stash.shift();
        }
      },
      change: (id, make) => Promise.resolve(put(make(this.records.get(id)!))),
      remove: ([id = '']) => {
        this.records.delete(id);
        for (const listener of this.#pages) if (!own.includes(listener)) listener(id);
        return Promise.resolve();
      },
      load: (id) => Promise.resolve(this.records.get(id)),
      onChange: (listener) => {
        own.push(listener);
        if (!deaf) this.#pages.push(listener);
        return () => undefined;
      },
    };
    return storage as DesignStorage;
  }

  names(): string[] {
    return [...this.records.values()].map(({ name }) => name).toSorted();
  }
}

interface Page {
  readonly store: DocumentStore;
  readonly autosave: Autosave;
  readonly states: string[];
  readonly parted: string[];
  readonly removed: boolean[];
  followed: number;
}

const renameCommand = (name: string): Command => ({
  type: 'update-settings',
  part: 'metadata',
  patch: { name },
});
const pages: Page[] = [];

export function openAutosavingPage(storage: DesignStorage, id = 'one', name = 'start'): Page {
  const store = createDocumentStore(id, emptyTopology(name));
  const states: string[] = [];
  const parted: string[] = [];
  const removed: boolean[] = [];
  const autosave = startAutosave(
    store,
    storage,
    {
      onState: (state) => states.push(state),
      onFollowed: () => (page.followed += 1),
      onRemoved: (forGood) => removed.push(forGood),
      onLeftUnsaved: () => states.push('left unsaved'),
      onParted: ({ name: theirs }) => parted.push(theirs),
    },
    () => 1,
  );
  const page: Page = { store, autosave, states, parted, removed, followed: 0 };
  pages.push(page);
  return page;
}

export const designNameIn = ({ store }: Page): string => store.getState().topology.metadata.name;
export const renameIn = ({ store }: Page, name: string): void =>
  void store.getState().dispatch(renameCommand(name));
export const waitForAutosave = (): Promise<unknown> => vi.advanceTimersByTimeAsync(autosaveDelay);

export function closePages(): void {
  for (const { autosave } of pages.splice(0)) autosave.dispose();
}
