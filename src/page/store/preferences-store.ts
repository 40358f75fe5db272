import { textUpTo } from '../../design/model/schema/primitives.ts';
import { pictureThemes, viewIds, shownAddresses } from '../../design/model/schema/views.ts';
import { z } from '../../design/model/schema/z.ts';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { languages } from '../../design/model/message.ts';

export const themes = ['system', 'light', 'dark'] as const;

/** How many recently used actions the command palette remembers. */
export const mostRecent = 6;

/** Milliseconds between two reminders to back up. */
export const backupInterval = 30 * 24 * 3_600_000;

const preferencesSchema = z.object({
  /** `null` until the user chooses one, which means the browser's language. */
  language: z.catch(z.nullable(z.enum(languages)), null),
  theme: z.catch(z.enum(themes), 'system'),
  /** Whether a single letter, digit or sign, without a modifier, is a shortcut. */
  singleKeys: z.catch(z.boolean(), true),
  /** What the drawn picture of a design shows. */
  drawnPicture: z.catch(
    z.object({
      /** `both`: light or dark, following the viewer's system theme. */
      theme: z.catch(z.enum(pictureThemes), 'light'),
      title: z.catch(z.boolean(), true),
      legend: z.catch(z.boolean(), true),
      addresses: z.catch(z.boolean(), true),
      workers: z.catch(z.boolean(), true),
      ports: z.catch(z.boolean(), false),
      notes: z.catch(z.boolean(), true),
    }),
    {
      theme: 'light',
      title: true,
      legend: true,
      addresses: true,
      workers: true,
      ports: false,
      notes: true,
    },
  ),
  /**
   * Whether exported pictures and documents include the design, or a link with it. Do not name it
   * `carryDesign`: browsers have stored that key as true without the user's choice.
   */
  includeDesign: z.catch(z.boolean(), false),
  /** The zip that Files shows, that Hosts asks the values for, and that “Download zip” writes. */
  download: z.catch(z.enum(['configs', 'installer']), 'configs'),
  /** Ids of the actions chosen in the command palette, newest first. */
  recentActions: z.catch(z.array(textUpTo(64)).check(z.maxLength(mostRecent)), []),
  /**
   * When to remind the user that the browser may delete its storage, in milliseconds since 1970.
   * Null until something is drawn.
   */
  backupDue: z.catch(z.nullable(z.number()), null),
  /** The options of the Mermaid panel. A view without a direction has its own default. */
  mermaidComponents: z.catch(z.boolean(), false),
  /** Which addresses Mermaid diagrams show. Releases up to 0.4 stored `true` for `all`. */
  mermaidAddresses: z.catch(z.enum(shownAddresses), ({ value }) =>
    value === true ? 'all' : 'api',
  ),
  mermaidDirections: z.catch(z.partialRecord(z.enum(viewIds), z.enum(['LR', 'TD'])), {}),
  mermaidTitle: z.catch(z.boolean(), true),
  mermaidAsMarkdown: z.catch(z.boolean(), false),
});

export type Preferences = z.infer<typeof preferencesSchema>;

export interface PreferencesState extends Preferences {
  set(patch: Partial<Preferences>): void;
}

export type PreferencesStore = StoreApi<PreferencesState>;

/** Text storage that may reject values (private mode, quota). */
export interface TextStorage {
  read(): string | null;
  write(text: string): void;
}

/** Preferences of the user: stored on this device, not in a design. */
export function createPreferencesStore(storage: TextStorage): PreferencesStore {
  const store = createStore<PreferencesState>()((set) => ({
    ...readPreferences(storage),
    set: (patch) => set(patch),
  }));
  store.subscribe((state) => storage.write(JSON.stringify(preferencesSchema.parse(state))));
  return store;
}

function readPreferences(storage: TextStorage): Preferences {
  let stored: unknown = {};
  try {
    stored = JSON.parse(storage.read() ?? '{}');
  } catch {
    // A damaged preferences file must not stop the app. Fall back to the defaults.
  }
  return preferencesSchema.parse(typeof stored === 'object' && stored !== null ? stored : {});
}
