import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Command } from '../../design/commands/command.ts';
import type { Position } from '../../design/layout/rect.ts';
import type { Language, Localized, Message } from '../../design/model/message.ts';
import type { PropertyOwner } from '../../design/model/properties/registry.ts';
import type {
  ComponentKind,
  EndpointKind,
  LocationKind,
  Topology,
} from '../../design/model/topology.ts';
import type { Goal } from '../../advice/goal/goal.ts';
import type { Assessment } from './assessment.ts';
import type { ShownComparison } from './comparison.ts';
import type { Imported } from './imported.ts';
import { editing, isReadOnly, type Mode } from './mode.ts';
import type { OpenDialog } from './open-dialog.ts';
import { panelSizes, type PanelId } from './open-panel.ts';
import type { Simulation } from './simulation.ts';

/** What a palette entry adds to the design. */
export type PaletteItem =
  | { readonly make: 'failure-domain'; readonly kind: LocationKind }
  | { readonly make: 'host' }
  | { readonly make: 'service' }
  | { readonly make: 'component'; readonly kind: ComponentKind }
  | { readonly make: 'endpoint'; readonly kind: EndpointKind };

/**
 * Any palette entry. A note is separate, because it is not an element and is added only after its
 * text is typed.
 */
export type PaletteChoice = PaletteItem | { readonly make: 'note' };

/**
 * Asks the canvas to move its view. `request` increases, so that the same request can be repeated.
 * - `frame` zooms and moves to fit the elements.
 * - `reveal` only moves, and only if the elements are out of view.
 * - `centre` moves the elements to the middle and focuses the first one.
 */
export interface ViewRequest {
  readonly kind: 'fit' | 'zoom-in' | 'zoom-out' | 'frame' | 'reveal' | 'centre';
  /** Elements to bring into view, for `frame`, `reveal` and `centre`. */
  readonly ids: readonly string[];
  readonly request: number;
}

/** A point on the canvas, in canvas units, and the elements under it. */
export interface PointerTarget {
  readonly point: Position;
  /** The same position in the viewport, in CSS pixels. */
  readonly client: Position;
  readonly host?: string | undefined;
  readonly domain?: string | undefined;
}

/** A short message to the user, shown as a toast. */
export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'ok' | 'warning' | 'error';
  readonly message: Message;
  readonly action?: NoticeAction | undefined;
}

/** A button beside a notice. It makes an edit, and goes away with the next change of the design. */
export interface NoticeAction {
  readonly label: Message;
  readonly command: Command;
}

/** A computation that can take long, shown over the canvas. */
export interface LongTask {
  readonly text: Localized;
  /** The finished share from 0 to 1, if it is known. */
  readonly share: number | null;
  readonly stop: () => void;
}

/** State of the file on disk in which the open design is also saved. */
export interface DiskState {
  /** File name. */
  readonly file: string;
  /**
   * - `asks`: the browser needs permission again.
   * - `changed`: both file and design changed.
   * - `unreadable`: the file is missing or contains no design, perhaps only for a moment.
   * - `refused`: the edits cannot be written without a loss, for example of a comment.
   * - `gone`, `closed`: a file of `quorate open` was deleted, or the command has stopped.
   */
  readonly state:
    | 'saved'
    | 'saving'
    | 'asks'
    | 'changed'
    | 'unreadable'
    | 'refused'
    | 'gone'
    | 'closed'
    | 'failed';
  /** Why the file is unreadable, or the edits are refused. */
  readonly reason?: Message;
}

/** What the user has entered in “What must it survive?” while the design `designId` was open. */
export interface GoalAnswers {
  readonly designId: string;
  readonly goal: Goal;
  /** The text of the pasted hosts. */
  readonly hostList: string;
}

/** State that lasts as long as the page. It is neither saved nor undone. */
interface SessionData {
  /** The language of the page. Set only after its translations have loaded. */
  readonly language: Language;
  readonly selection: ReadonlySet<string>;
  /** Latest request to move the view of the canvas. */
  readonly viewRequest: ViewRequest;
  /** Elements to emphasise, for example while the pointer is over their problem. */
  readonly highlighted: ReadonlySet<string>;
  readonly renaming: string | null;
  /** A note that is being written and is not yet in the design. */
  readonly newNote: { readonly on?: string | undefined; readonly at?: Position } | null;
  /** The entry being dragged out of the palette. */
  readonly draggedItem: PaletteChoice | null;
  /** The host and the location under `draggedItem`. */
  readonly draggedOver: Partial<Record<'host' | 'failureDomain', string | undefined>>;
  readonly panel: PanelId | null;
  /** Whether the inspector is open. It hides `panel`, which reappears when the inspector closes. */
  readonly inspecting: boolean;
  readonly dialog: OpenDialog | null;
  /** Outlasts its dialog, so that closing the dialog loses nothing. */
  readonly goalAnswers: GoalAnswers | null;
  readonly mode: Mode;
  /** Null unless the open design was imported since the page was loaded. */
  readonly imported: Imported | null;
  /** The problem that the Problems panel should expand, by rule and element id. */
  readonly askedProblem: { readonly rule: string; readonly about: string } | null;
  /** The property whose field in the inspector takes the focus. */
  readonly askedSetting: { readonly part: PropertyOwner | 'service'; readonly name: string } | null;
  /** The `cellKey` of the cell that the Hosts panel should focus. */
  readonly askedCell: string | null;
  /**
   * Filters the Hosts panel to these hosts, which the canvas draws as one stack of cards. Null
   * lists all.
   */
  readonly listedHosts: ReadonlySet<string> | null;
  /** The latest complete assessment. It can be older than the design. */
  readonly assessment: Assessment | null;
  readonly assessing: boolean;
  /** Why the last assessment failed, if it did. */
  readonly assessmentError: Message | null;
  /** Whether shapes glide to their new positions, for example after “Tidy up”. */
  readonly isLayoutAnimated: boolean;
  /** Whether the canvas dims everything unrelated to the selection. */
  readonly dimsUnrelated: boolean;
  /** Whether the list of elements to add at the pointer is open. */
  readonly quickAdd: boolean;
  /** Null if none is running. */
  readonly task: LongTask | null;
  readonly notices: readonly Notice[];
  readonly saveState: 'saved' | 'saving' | 'failed';
  /** The notice about a failed save. It is shown until saving works again. */
  readonly saveFailure: Message | null;
  /** Null for a design without a file on disk. */
  readonly disk: DiskState | null;
  /** The design as it was last written to a file of the user. */
  readonly inFile: Topology | null;
  /** Id of the original, if the open design is a copy made after two tabs edited it at once. */
  readonly conflictOriginal: string | null;
  /** Keys pressed for a dialog that is still loading. */
  readonly earlyKeys: readonly string[];
  /** Elements that were cut and not pasted yet, and the design before the cut. */
  readonly cut: { readonly text: string; readonly from: Topology } | null;
  /**
   * Returns the position of the pointer on the canvas, or undefined if it is elsewhere. Null while
   * there is no canvas.
   */
  readonly pointer: (() => PointerTarget | undefined) | null;
}

/** Data that only the functions of {@link SessionState} change. */
type Guarded = 'selection' | 'viewRequest' | 'mode' | 'notices';

export interface SessionState extends SessionData, SessionCommands {}

export interface SessionCommands {
  notify(tone: Notice['tone'], message: Message, action?: NoticeAction): void;
  dismissNotice(id: number): void;
  /**
   * Sets the selection, and opens the inspector if no panel is open. `inspect` overrides that:
   * false after a drop, true to reopen the inspector after its element was replaced.
   */
  select(ids: Iterable<string>, options?: { readonly inspect: boolean }): void;
  requestView(kind: ViewRequest['kind'], ids?: readonly string[]): void;
  /**
   * Switches the canvas mode. `simulate` and `compare` clear the selection and close the editing
   * UI. While one of them is active, `preview` and `glance` are ignored.
   */
  enter(mode: Mode): void;
  /** Enters `compare` mode and fits the whole comparison into view. */
  compare(comparison: ShownComparison): void;
  /** Returns to editing, if the canvas is in this mode. */
  leave(kind: Mode['kind']): void;
  /** Updates the running simulation. Does nothing if there is none. */
  simulate(change: (simulation: Simulation) => Simulation): void;
  set(patch: Partial<Omit<SessionData, Guarded>>): void;
}

export type SessionStore = StoreApi<SessionState>;

export function createSessionStore(): SessionStore {
  return createStore<SessionState>()((set, get) => ({
    language: 'en',
    selection: new Set(),
    viewRequest: { kind: 'fit', ids: [], request: 0 },
    highlighted: new Set(),
    renaming: null,
    newNote: null,
    draggedItem: null,
    draggedOver: {},
    panel: null,
    inspecting: false,
    dialog: null,
    goalAnswers: null,
    earlyKeys: [],
    imported: null,
    askedProblem: null,
    askedSetting: null,
    askedCell: null,
    listedHosts: null,
    assessment: null,
    assessing: false,
    assessmentError: null,
    isLayoutAnimated: false,
    mode: editing,
    dimsUnrelated: false,
    quickAdd: false,
    task: null,
    notices: [],
    saveState: 'saved',
    saveFailure: null,
    disk: null,
    inFile: null,
    conflictOriginal: null,
    cut: null,
    pointer: null,
    notify: (tone, message, action) =>
      set(({ notices }) => ({
        notices: [...notices, { id: (notices.at(-1)?.id ?? 0) + 1, tone, message, action }],
      })),
    dismissNotice: (id) =>
      set(({ notices }) => ({ notices: notices.filter((notice) => notice.id !== id) })),
    select: (ids, options) =>
      set(({ panel, inspecting }) => {
        const selection = new Set(ids);
        // By default, the inspector does not replace an open panel, for example when a click on a
        // problem selects its element.
        const opens = inspecting || (options?.inspect ?? panel === null);
        return { selection, inspecting: selection.size > 0 && opens };
      }),
    requestView: (kind, ids = []) =>
      set(({ viewRequest }) => ({
        viewRequest: { kind, ids, request: viewRequest.request + 1 },
      })),
    enter: (mode) =>
      set((state) => {
        if (!isReadOnly({ mode })) return isReadOnly(state) ? state : { mode };
        const dialog = mode.kind === 'compare' ? null : state.dialog;
        // Close any but a slim panel, so that the canvas has room for the simulation or comparison.
        const panel =
          state.panel !== null && panelSizes[state.panel] === 'slim' ? state.panel : null;
        return {
          mode,
          dialog,
          panel,
          selection: new Set(),
          inspecting: false,
          renaming: null,
          newNote: null,
        };
      }),
    compare: (comparison) => {
      get().enter({ kind: 'compare', comparison });
      get().requestView('fit');
    },
    leave: (kind) =>
      set((state) =>
        state.mode.kind === kind
          ? { mode: editing, panel: state.panel === 'what-if' ? null : state.panel }
          : state,
      ),
    simulate: (change) =>
      set((state) =>
        state.mode.kind === 'simulate'
          ? { mode: { kind: 'simulate', simulation: change(state.mode.simulation) } }
          : state,
      ),
    set: (patch) =>
      set((state) => {
        const changes: Partial<SessionState> = {
          ...(typeof patch.panel === 'string' && { inspecting: false }),
          ...patch,
        };
        // Do not notify subscribers if nothing changed: every edit sets `saveState` again.
        const changed = Object.entries(changes).some(
          ([key, value]) => state[key as keyof SessionState] !== value,
        );
        return changed ? changes : state;
      }),
  }));
}
