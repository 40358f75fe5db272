import {
  createContext,
  useCallback,
  useContext,
  useSyncExternalStore,
  type ReactNode,
} from 'react';
import type { Localized, MessageData } from '../../../design/model/message.ts';
import type { DrawnIcon } from './drawn-icon.ts';
import { actionTexts } from './action-texts.ts';
import { useTexts } from './use-texts.ts';
import { useWorkspace, type Workspace } from './workspace.tsx';

/** Groups of actions, in display order. Their titles are in `action-texts.ts`. */
export const actionGroups = [
  'edit',
  'add',
  'change',
  'arrange',
  'select',
  'view',
  'panels',
  'design',
  'output',
  'help',
] as const;
export type ActionGroup = (typeof actionGroups)[number];

/**
 * A precondition of an action. Returns why it is not met and what to do, or undefined if it is met.
 */
export type UnmetNeed = (workspace: Workspace) => Localized | undefined;

/** An action as the tables in `app/actions` describe it. */
export interface ActionRow {
  readonly icon?: DrawnIcon;
  /** For example `Mod+Shift+Z`. `Mod` is Ctrl, or Cmd on a Mac. Each alternative is an entry. */
  readonly shortcuts?: readonly string[];
  /** Whether the shortcut also works while a text field has the focus. */
  readonly worksInText?: boolean;
  /**
   * Whether the browser handles the shortcut and sends an event (copy, cut, paste). This needs no
   * permission.
   */
  readonly byBrowser?: boolean;
  /** Conditions, most important first. The action is disabled until all are met. */
  readonly needs?: readonly UnmetNeed[];
  readonly isChecked?: (workspace: Workspace) => boolean;
  /** Values for the placeholders in the label, for example the step that will be undone. */
  readonly labelData?: (workspace: Workspace) => MessageData;
  readonly run: (workspace: Workspace) => void | Promise<void>;
}

export type ActionRows = Readonly<Record<string, ActionRow>>;

/**
 * `app/actions/registry.ts` fills this interface by declaration merging, so that features can use
 * the action ids without importing the actions.
 */
export interface ActionTables {}
export type ActionId = keyof ActionTables;

/**
 * An action that the user can run. Toolbar, menus, command palette, shortcuts and help all use the
 * same object, so they always agree. Its label is in `action-texts.ts`.
 */
export interface Action extends ActionRow {
  readonly id: ActionId;
  readonly group: ActionGroup;
}

/** Why an action is disabled, and what to do about it. Undefined if it is enabled. */
export function whyDisabled(
  { needs = [] }: Pick<ActionRow, 'needs'>,
  workspace: Workspace,
): Localized | undefined {
  for (const need of needs) {
    const reason = need(workspace);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

export type Actions = Readonly<Record<ActionId, Action>>;

const ActionsContext = createContext<Actions | null>(null);

export function ActionsProvider(props: { actions: Actions; children: ReactNode }): ReactNode {
  return <ActionsContext value={props.actions}>{props.children}</ActionsContext>;
}

export function useActions(): Actions {
  const actions = useContext(ActionsContext);
  if (actions === null) throw new Error('ActionsProvider is missing');
  return actions;
}

/** The state of an action, ready to show and run. */
export interface ActionView {
  readonly id: ActionId;
  readonly label: string;
  readonly icon: DrawnIcon | undefined;
  readonly shortcut: string | undefined;
  readonly enabled: boolean;
  readonly checked: boolean | undefined;
  readonly run: () => void;
}

/**
 * Whether a shortcut is a single character, with or without Shift. Users can turn these off,
 * because speech input and slips press them by accident (WCAG 2.1.4).
 */
export function isSingleKey(shortcut: string): boolean {
  return /^(Shift\+)?.$/.test(shortcut);
}

/** The first shortcut that the user's settings allow. Undefined if there is none. */
export function shortcutOf({ shortcuts }: Action, { preferences }: Workspace): string | undefined {
  const { singleKeys } = preferences.getState();
  return shortcuts?.find((shortcut) => singleKeys || !isSingleKey(shortcut));
}

/** Returns the current state of an action and updates with the stores. */
export function useAction(id: ActionId): ActionView {
  const action = useActions()[id];
  const workspace = useWorkspace();
  const t = useTexts(actionTexts);
  const state = (): Pick<ActionView, 'label' | 'enabled' | 'checked' | 'shortcut'> => ({
    label: t(`actions.${id}`, action.labelData?.(workspace)).trim(),
    enabled: whyDisabled(action, workspace) === undefined,
    checked: action.isChecked?.(workspace),
    shortcut: shortcutOf(action, workspace),
  });
  const follow = useCallback(
    (onChange: () => void) => {
      const { document, session, preferences } = workspace;
      const stops = [document, session, preferences].map((store) => store.subscribe(onChange));
      return () => stops.forEach((stop) => stop());
    },
    [workspace],
  );
  // Compare the shown values as text: every edit changes the stores, but rarely what is shown.
  const getSnapshot = (): string => Object.values(state()).join(' ');
  useSyncExternalStore(follow, getSnapshot, getSnapshot);
  return {
    id,
    ...state(),
    icon: action.icon,
    run: () => void action.run(workspace),
  };
}
