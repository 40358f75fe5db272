import { describe, expect, it, vi } from 'vitest';
import { languages } from '../../../design/model/message.ts';
import { translate } from '../../../locales/text-table.ts';
import { actionTexts } from '../../platform/react/action-texts.ts';
import { actionGroups, whyDisabled } from '../../platform/react/actions.tsx';
import { now } from '../../store/comparison.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { browserKeys, isAltCharacter } from '../../../testing/browser/browser-keys.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { formatShortcut } from '../../ui/shortcut.ts';
import { reasons } from './action-helpers.ts';
import { createActions } from './registry.ts';

const workspace = {
  document: createDocumentStore('one', topology().build()),
  session: createSessionStore(),
  preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
  openDesign: () => undefined,
};
const byId = createActions({
  workspace,
  storage: {
    listNewest: () => Promise.resolve([]),
    load: () => Promise.resolve(undefined),
    save: () => Promise.resolve(),
  } as never,
  disk: null,
  updates: null,
  saveNow: async () => true,
  versions: { list: () => Promise.resolve([]) } as never,
  language: () => 'en',
  theme: () => 'light',
});

const actions = Object.values(byId);

/** Browser shortcuts that editors usually override, each with what it does in Quorate. */
const takenAsEverywhere: Readonly<Record<string, string>> = {
  'Mod+S': 'saves the design in place of the page',
  'Mod+O': 'opens a design in place of a page',
  'Mod+P': 'prints the design in place of the page; the browser does it',
  'Mod+K': 'searches verbs and elements; the address bar searches the web',
  'Mod+D': 'duplicates what is selected, and is free while nothing is',
  'Mod+0': 'on the canvas only',
  'Mod+=': 'on the canvas only',
  'Mod++': 'on the canvas only',
  'Mod+-': 'on the canvas only',
  '/': 'finds on the canvas, as the browser does in the page; Mod+F stays',
};

describe('actions', () => {
  it.each(languages)('have unique names in %s', (language) => {
    const t = translate(actionTexts, language);
    const names = actions.map(({ id }) => t(`actions.${id}`));
    expect(new Set(names).size).toBe(names.length);
    expect(Object.keys(actionTexts.actions).toSorted()).toEqual(Object.keys(byId).toSorted());
    expect(Object.keys(actionTexts.actionGroups).toSorted()).toEqual([...actionGroups].toSorted());
  });

  it('share no shortcut', () => {
    const keys = actions.flatMap((action) => action.shortcuts ?? []);
    const written = keys.map((key) => formatShortcut(key, false).toLowerCase());
    expect(written.filter((key, at) => written.indexOf(key) !== at)).toEqual([]);
  });

  it.each(['pc', 'apple'])("do not use the browser's shortcuts on %s", (platform) => {
    const taken = new Map(
      browserKeys.flatMap(([key, where, does]) =>
        where === 'both' || where === platform ? [[formatShortcut(key, false), does]] : [],
      ),
    );
    const mine = actions.flatMap(({ id, shortcuts = [] }) =>
      shortcuts
        // `Mod+Y` is not bound on a Mac, see the next test.
        .filter((key) => platform === 'pc' || key !== 'Mod+Y')
        .map((key) => ({ id, key, does: taken.get(formatShortcut(key, false)) })),
    );
    const clashes = mine.filter(({ key, does }) => does !== undefined || isAltCharacter(key));
    expect(clashes.filter(({ key }) => takenAsEverywhere[key] === undefined)).toEqual([]);
    // Every entry of `takenAsEverywhere` must still be a shortcut in use.
    expect(Object.keys(takenAsEverywhere).toSorted()).toEqual(
      clashes.map(({ key }) => key).toSorted(),
    );
  });

  it('do not use the shortcut of the browser history for redo on a Mac', async () => {
    vi.stubGlobal('navigator', { userAgent: 'Macintosh' });
    vi.resetModules();
    const { edit } = await import('./edit.ts');
    vi.unstubAllGlobals();
    expect(edit.redo.shortcuts).toEqual(['Mod+Shift+Z']);
  });

  it('show their shortcuts in the notation of the platform', () => {
    const [first = ''] = byId['show-commands'].shortcuts ?? [];
    expect(formatShortcut(first, true)).toBe('⌘K');
    expect(formatShortcut(first, false)).toBe('Ctrl+K');
  });

  it('tell during a comparison how to leave it', () => {
    const { session } = workspace;
    const before = workspace.document.getState().topology;
    session.getState().enter({
      kind: 'compare',
      comparison: { before: { ...now, id: 'earlier', topology: before }, after: now },
    });
    expect(whyDisabled(byId['add-host'], workspace)).toBe(reasons.comparing);
    session.getState().leave('compare');
  });

  it('explain why they are disabled', () => {
    const disabled = new Map(
      actions.flatMap((action) => {
        const why = whyDisabled(action, workspace);
        return why === undefined ? [] : [[action.id, why] as const];
      }),
    );
    expect([...disabled.keys()]).toContain('undo');
    for (const [id, why] of disabled) {
      expect([id, why.en]).toEqual([id, expect.stringMatching(/\.$/)]);
    }
  });
});
