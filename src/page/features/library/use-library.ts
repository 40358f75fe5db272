import { useCallback, useEffect, useRef, useState } from 'react';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { serialiseForStorage } from '../../../design/persistence/own-text.ts';
import type { DesignStorage } from '../../platform/storage/design-storage.ts';
import { mayLeaveDesign } from '../../platform/storage/may-leave-design.ts';
import { newId } from '../../platform/storage/new-id.ts';
import { storageErrorMessage } from '../../platform/storage/storage-fault.ts';
import { useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import type { VersionStorage } from '../../platform/storage/version-storage.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { unusedCopyName } from './unused-copy-name.ts';
import { texts } from './texts.ts';
import { readListedDesigns, type ListedDesign } from '../../platform/storage/listed-design.ts';
import { isDefaultDesignName } from '../../../picture/design-title.ts';
import { withDesignName } from '../../../design/model/with-design-name.ts';
import type { Topology } from '../../../design/model/topology.ts';

const rescuedText: Localized = {
  en: 'Recovered the readable parts of “{name}”. {count} damaged {count|part is|parts are} missing. Check the design before you rely on it. The damaged original stays in the list of designs.',
};

const copyText: Localized = {
  en: 'You are editing a copy of the design.',
};

/** Result of the last action, shown below the list. `undo` reverts it. */
export interface LibraryNote {
  readonly tone: 'ok' | 'error';
  readonly text: string;
  readonly undo?: () => void;
}

export interface Library {
  /** Newest first, including the trash. Null while loading. */
  readonly designs: readonly ListedDesign[] | null;
  readonly note: LibraryNote | null;
  readonly tell: (note: LibraryNote | null) => void;
  readonly reload: () => Promise<void>;
  readonly rename: (design: ListedDesign, name: string) => void;
  /** Opens a copy, so that the next edit does not change the original. */
  readonly duplicate: (design: ListedDesign) => void;
  /** Opens the readable parts of a damaged design as a new one. The damaged one stays. */
  readonly rescue: (design: ListedDesign) => void;
  readonly trash: (design: ListedDesign) => void;
  readonly restore: (design: ListedDesign) => void;
  /** Deletes designs permanently, with their versions and last exports. */
  readonly remove: (designs: readonly ListedDesign[]) => void;
}

/** All designs in this browser, with the actions for them. */
export function useLibrary(
  storage: DesignStorage,
  versions: VersionStorage,
  onRemove: (id: string) => Promise<void>,
  onOpen: (id: string, topology: Topology) => void,
): Library {
  const t = useTexts(texts);
  const { language, say } = useText();
  const { document, session, openDesign } = useWorkspace();
  const [designs, setDesigns] = useState<readonly ListedDesign[] | null>(null);
  const [note, tell] = useState<LibraryNote | null>(null);
  const saveState = useSession((state) => state.saveState);
  const reading = useRef<Promise<readonly ListedDesign[]>>(Promise.resolve([]));
  const isCopying = useRef(false);
  // Each reading waits for the one before it, so that an older list never replaces a newer one.
  const reload = useCallback(() => {
    reading.current = reading.current
      .then(async (earlier) => readListedDesigns(await storage.list(), language, earlier))
      .catch((error: unknown) => {
        tell({ tone: 'error', text: t('unreadable', { error: say(storageErrorMessage(error)) }) });
        return [];
      });
    return reading.current.then(setDesigns);
  }, [storage, language, t, say]);
  // Reloads when `saveState` changes, because saving the open design changes the list.
  useEffect(() => void reload(), [reload, saveState]);
  useEffect(() => storage.onChange(() => void reload()), [storage, reload]);

  const runAndReport = (make: () => Promise<LibraryNote | null>): void => {
    tell(null);
    void make()
      .catch((error: unknown): LibraryNote => ({
        tone: 'error',
        text: t('unchanged', { error: say(storageErrorMessage(error)) }),
      }))
      .then((told) => {
        tell(told);
        return reload();
      });
  };
  /** A design with another name. Throws if the design cannot be read. */
  const renamedDesign = ({ topology, subtitle }: ListedDesign, name: string): Topology => {
    if (topology === null) throw new Error(subtitle);
    return withDesignName(topology, name);
  };
  const nameData = ({ title }: ListedDesign) => ({ name: title });
  const restore = (design: ListedDesign): void =>
    runAndReport(async () => {
      await storage.change(design.id, (now) => ({ ...now, trashedAt: undefined }));
      return { tone: 'ok', text: t('restored', nameData(design)) };
    });

  return {
    designs,
    note,
    tell,
    reload,
    restore,
    rename(design, name) {
      if (document.getState().designId === design.id) {
        document
          .getState()
          .dispatch({ type: 'update-settings', part: 'metadata', patch: { name } });
        return;
      }
      runAndReport(async () => {
        const text = serialiseForStorage(renamedDesign(design, name));
        // If another tab changed the design in the meantime, keep that version and its name.
        await storage.change(design.id, (now) =>
          now.text === design.text ? { ...now, name, text } : now,
        );
        return null;
      });
    },
    duplicate(design) {
      // The second click of a double click comes before the list has the first copy.
      if (isCopying.current) return;
      isCopying.current = true;
      const copy = async (): Promise<null> => {
        const taken = new Set((designs ?? []).map((other) => other.name));
        // The copy of an unnamed design stays unnamed, so that its title follows its edits.
        const name = isDefaultDesignName(design.name)
          ? design.name
          : unusedCopyName(design.name, taken, (base, number) =>
              number === 1
                ? t('copyOf', { name: base })
                : t('furtherCopyOf', { name: base, number }),
            );
        const topology = renamedDesign(design, name);
        const id = newId();
        await storage.add([{ id, name, savedAt: Date.now(), text: serialiseForStorage(topology) }]);
        onOpen(id, topology);
        session.getState().notify('info', message(copyText));
        return null;
      };
      runAndReport(() => copy().finally(() => (isCopying.current = false)));
    },
    rescue(design) {
      runAndReport(async () => {
        const { recoverDamagedDesign } =
          await import('../../../design/persistence/recover-damaged-design.ts');
        const rescued = recoverDamagedDesign(design.text);
        if (rescued === undefined)
          return { tone: 'error', text: t('notRescued', nameData(design)) };
        openDesign(rescued.topology);
        const data = { name: nameData(design).name, count: rescued.leftOut };
        session.getState().notify('warning', message(rescuedText, data));
        return null;
      });
    },
    trash(design) {
      const isOpen = document.getState().designId === design.id;
      // The trash can restore only what was saved.
      if (isOpen && !mayLeaveDesign(document, session)) return;
      runAndReport(async () => {
        if (isOpen) openBlankDesign();
        await storage.change(design.id, (now) => ({ ...now, trashedAt: Date.now() }));
        return { tone: 'ok', text: t('trashed', nameData(design)), undo: () => restore(design) };
      });
    },
    remove(gone) {
      runAndReport(async () => {
        await storage.remove(gone.map(({ id }) => id));
        for (const { id } of gone) {
          for (const version of await versions.list(id)) await versions.remove(version.id);
          await onRemove(id);
        }
        return { tone: 'ok', text: t('removed', { count: gone.length }) };
      });
    },
  };

  /** Replaces the open design with an empty one. Its last edits are saved first. */
  function openBlankDesign(): void {
    document.getState().open(newId(), blankTopology());
    session.getState().select([]);
    session.getState().requestView('fit');
  }
}
